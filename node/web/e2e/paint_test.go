package e2e_test

import (
	"math"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/network"
)

// The profile of a slow phone is "slow 4G" of Lighthouse: 150 ms for a round trip, 1.6 Mbit/s, and a processor that is
// four times slower than that of a desktop.
const (
	roundTrip  = 150 * time.Millisecond
	throughput = 1.6e6 / 8 // bytes a second
	slowdown   = 4
	// firstFlight is what a server may send before the browser confirms anything: ten packets, RFC 6928.
	firstFlight = 14_600
	// drawing is the time that a slow phone may need to read and draw the page.
	drawing  = 100 * time.Millisecond
	maxPaint = time.Second
)

// blocking are the files without which the browser paints nothing, by the browser's own account. A file that another
// file names comes a round trip later.
const blocking = `(() => {
	const size = ({ encodedBodySize, transferSize }) => Math.max(encodedBodySize, transferSize);
	const files = performance.getEntriesByType("resource").filter((file) => file.renderBlockingStatus === "blocking");
	return {
		page: size(performance.getEntriesByType("navigation")[0]),
		files: files.map(size),
		late: files.filter((file) => file.initiatorType !== "link" && file.initiatorType !== "script").length,
		paint: performance.getEntriesByName("first-contentful-paint")[0].startTime,
	};
})()`

// TestFirstPaintOnASlowPhone computes the time of the first paint from the round trips and the bytes before it. Both are
// the same on every machine. The time that this machine needs is only logged.
func TestFirstPaintOnASlowPhone(t *testing.T) {
	t.Parallel()
	w := mustWorld(t)
	for _, path := range []string{"/", "/kiosk", "/board"} {
		p := w.tab(t)
		call(p, network.EmulateNetworkConditionsByRule, network.EmulateNetworkConditionsByRuleParams{
			MatchedNetworkConditions: []*network.Conditions{{Latency: float64(roundTrip.Milliseconds()), DownloadThroughput: throughput, UploadThroughput: throughput}},
		})
		call(p, emulation.SetCPUThrottlingRate, emulation.SetCPUThrottlingRateParams{Rate: slowdown})
		p.open(w.node("us-east").PublicURL + path)
		p.await(`performance.getEntriesByName("first-contentful-paint").length`)
		found := js[struct {
			Page  float64
			Files []float64
			Late  int
			Paint float64
		}](p, blocking)
		if found.Page == 0 || len(found.Files) == 0 {
			t.Fatalf("%s: the browser names no page and no style before the first paint: %+v", path, found)
		}
		trips := 3 + flights(found.Page) + found.Late // to find the address, to connect, for TLS
		bytes, most := found.Page, 0
		for _, size := range found.Files { // they come side by side
			bytes, most = bytes+size, max(most, flights(size))
		}
		paint := time.Duration(trips+most)*roundTrip + time.Duration(bytes/throughput*float64(time.Second)) + drawing
		t.Logf("%s: %d round trips and %.0f bytes: first paint after %v; measured here after %.0f ms, without TLS",
			path, trips+most, bytes, paint.Round(time.Millisecond), found.Paint)
		if paint > maxPaint {
			t.Errorf("%s: the first paint comes after %v on a slow phone, want %v at most", path, paint, maxPaint)
		}
	}
}

// flights counts the round trips for a file. A server doubles what it sends with each one.
func flights(size float64) int { return int(math.Ceil(math.Log2(size/firstFlight + 1))) }
