package forward

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"net"
	"net/http"
	"net/url"
	"sync"
	"sync/atomic"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/region"
)

const (
	// probeEvery is how often a new or failed peer is asked whether it takes requests.
	probeEvery = time.Second
	// reprobeAfter is how often a healthy peer is asked, which also keeps its connection from going idle.
	reprobeAfter = 20 * time.Second
	// probeTimeout allows for a TLS connection between the farthest regions.
	probeTimeout = 3 * time.Second
	// maxOpen bounds the requests under way to one peer, most of which are event streams.
	maxOpen = 4096
	// window is the HTTP/2 receive window, and so bounds how much of a response this node buffers for a slow client. It
	// allows 2.7 MB/s at a round trip of 190 ms.
	window = 512 << 10
)

// link holds the connections to one peer. It is a circuit breaker that sends its own probes instead of trying users'
// requests: one failure takes the peer out of use, and only a successful probe brings it back. So no request waits for a
// handshake or for a peer that is known to be dead, and a node of another release never gets a request.
type link struct {
	peer      region.Member
	url       *url.URL
	transport *http.Transport

	up, probing atomic.Bool
	probed      time.Time // Run alone uses it
	open        atomic.Int32
}

func (f *Forwarder) newLink(peer *region.Member) *link {
	l := &link{peer: *peer, url: &url.URL{Scheme: "http", Host: peer.PeerAddr, Path: prefix}, transport: &http.Transport{
		Protocols: new(http.Protocols), DisableCompression: true, IdleConnTimeout: 3 * reprobeAfter,
		DialContext: (&net.Dialer{Timeout: time.Second}).DialContext, TLSHandshakeTimeout: 2 * time.Second,
		// As on the connections for punches, pings detect a frozen peer within two seconds without cutting off a slow
		// query.
		HTTP2: &http.HTTP2Config{
			SendPingTimeout: time.Second, PingTimeout: time.Second, WriteByteTimeout: 2 * time.Second, MaxReceiveBufferPerStream: window,
		},
	}}
	if f.deps.TLS == nil {
		l.transport.Protocols.SetUnencryptedHTTP2(true)
		return l
	}
	l.transport.Protocols.SetHTTP2(true)
	l.url.Scheme = "https"
	l.transport.TLSClientConfig = f.deps.TLS(string(peer.Region))
	return l
}

func (l *link) probe(ctx context.Context, release string) {
	defer l.probing.Store(false)
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	res, err := l.transport.RoundTrip((&http.Request{Method: http.MethodGet, URL: l.url, Header: http.Header{}}).WithContext(ctx))
	if err == nil {
		err = res.Body.Close()
	}
	l.up.Store(err == nil && res.StatusCode == http.StatusNoContent && res.Header.Get(releaseHeader) == release)
}

// Run keeps a link to each peer that requests may go to, until ctx ends.
func (f *Forwarder) Run(ctx context.Context) {
	defer f.relink(nil)
	var probes sync.WaitGroup
	defer probes.Wait()
	for range routine.NowAndTicks(ctx, probeEvery) {
		for _, l := range f.relink(f.deps.Placement.AllPeers()) {
			if (!l.up.Load() || time.Since(l.probed) >= reprobeAfter) && l.probing.CompareAndSwap(false, true) {
				l.probed = time.Now()
				probes.Go(func() { l.probe(ctx, f.deps.Release) })
			}
		}
	}
}

// relink replaces the set of links by links to the given peers, keeping those that exist. Requests under way finish on
// their old links.
func (f *Forwarder) relink(peers []region.Member) map[string]*link {
	// Reading f.links needs no lock here, because no other goroutine writes it.
	old := f.links
	links := make(map[string]*link)
	for i := range peers {
		if m := &peers[i]; m.PeerAddr != "" {
			if links[m.Node] = old[m.Node]; links[m.Node] == nil {
				links[m.Node] = f.newLink(m)
			}
		}
	}

	f.mu.Lock()
	f.links = links
	f.mu.Unlock()
	for node, l := range old {
		if links[node] == nil {
			l.transport.CloseIdleConnections()
		}
	}
	return links
}

// linked reports whether there is any peer to forward to, for any home.
func (f *Forwarder) linked() bool {
	f.mu.RLock()
	defer f.mu.RUnlock()
	return len(f.links) > 0
}

// choose returns the link to the caller's peer, chosen by rendezvous hashing, or nil if no peer is usable. It skips peers
// that are shedding load or degraded, because they need their CPU for punches.
func (f *Forwarder) choose(peers []region.Member, caller string) (best *link) {
	f.mu.RLock()
	defer f.mu.RUnlock()
	var most uint64
	for i := range peers {
		m := &peers[i]
		l := f.links[peers[i].Node]
		if l == nil || !l.up.Load() || l.open.Load() >= maxOpen ||
			m.State != region.Ready || m.Load.Refuses || m.Load.Level > 0 || m.Load.DatabaseAway {
			continue
		}
		sum := sha256.Sum256([]byte(m.Node + "\x00" + caller))
		if weight := binary.BigEndian.Uint64(sum[:]); weight >= most {
			best = l
			most = weight
		}
	}
	return best
}
