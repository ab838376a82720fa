package node

import (
	"log/slog"
	"net/netip"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	miekg "github.com/miekg/dns"
	"go.opentelemetry.io/otel/metric/noop"

	"github.com/punchclock/punchclock/node/internal/config"
	"github.com/punchclock/punchclock/region"
	"github.com/punchclock/punchclock/region/dns"
)

// lines receives the lines of a log.
type lines chan string

func (l lines) Write(b []byte) (int, error) {
	l <- string(b)
	return len(b), nil
}

// TestDNSFilesAreReadAgain changes the files of a name server that answers. A file with a mistake changes nothing.
func TestDNSFilesAreReadAgain(t *testing.T) {
	networks, records := filepath.Join(t.TempDir(), "networks"), filepath.Join(t.TempDir(), "records")
	write := func(path, text string) {
		t.Helper()
		if err := os.WriteFile(path+".new", []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		if err := os.Rename(path+".new", path); err != nil {
			t.Fatal(err)
		}
	}
	write(networks, "")
	write(records, "")
	logged := make(lines, 1)
	files := dnsFiles{log: slog.New(slog.NewTextHandler(logged, nil)), settings: config.DNS{
		Addr: "127.0.0.1:0", Zone: "test", TTL: 10 * time.Second, Regions: []string{"us-east"}, NameServers: []string{"ns.test"},
		NetworkFile: networks, RecordFile: records,
	}}
	var cluster region.Cluster
	cluster.Set(region.NewView("a", []region.Member{
		{Node: "a", Region: "us-east", State: region.Ready, PublicAddrs: []netip.Addr{netip.MustParseAddr("192.0.2.1")}},
		{Node: "b", Region: "eu-west", State: region.Ready, PublicAddrs: []netip.Addr{netip.MustParseAddr("192.0.2.2")}},
	}))
	cfg, err := files.config()
	if err != nil {
		t.Fatal(err)
	}
	server, err := dns.New(cfg, dns.Deps{Cluster: &cluster, Log: files.log, Meter: noop.MeterProvider{}})
	if err != nil {
		t.Fatal(err)
	}
	if err := server.Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	var following sync.WaitGroup
	following.Go(func() { files.follow(t.Context(), server, time.Millisecond) })
	t.Cleanup(func() { // the context of the test has ended
		following.Wait()
		if err := server.Close(); err != nil {
			t.Error(err)
		}
	})

	await := func(name string, qtype uint16, want string) {
		t.Helper()
		deadline := time.Now().Add(time.Minute)
		for {
			reply, _, err := new(miekg.Client).ExchangeContext(t.Context(), new(miekg.Msg).SetQuestion(name, qtype), server.Addr().String())
			if err == nil && len(reply.Answer) == 1 && miekg.Field(reply.Answer[0], 1) == want {
				return
			}
			if time.Now().After(deadline) {
				t.Fatalf("%s is answered with\n%s\n%v, want %s", name, reply, err, want)
			}
			time.Sleep(time.Millisecond) // poll
		}
	}
	await("clock.test.", miekg.TypeA, "192.0.2.1")
	write(networks, "127.0.0.0/8 eu-west\n")
	write(records, "_acme-challenge TXT one\n")
	await("clock.test.", miekg.TypeA, "192.0.2.2")
	await("_acme-challenge.clock.test.", miekg.TypeTXT, "one")
	write(records, "one mistake\n")
	<-logged
	write(networks, "127.0.0.0/8 us-east\n")
	write(records, "another mistake\n")
	<-logged // the files were read after both changes
	await("clock.test.", miekg.TypeA, "192.0.2.2")
	write(records, "_acme-challenge TXT three\n")
	await("_acme-challenge.clock.test.", miekg.TypeTXT, "three")
	await("clock.test.", miekg.TypeA, "192.0.2.1")
}
