package webhooks

import (
	"net/netip"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

const site = "https://hr.example.com/"

func adding(url string, kinds ...string) *Request {
	return &Request{Op: Add, Name: "hr", Target: Target{URL: url, Kinds: kinds}}
}

func TestWrongTargetsAreRefused(t *testing.T) {
	requests := []*Request{adding(site), adding(site, "day", "day"), adding(site, "day", "shift"), adding(site, TestKind)}
	for _, url := range []string{
		"", "https://", "https://:443", "http://hr.example.com", "https://me:word@hr.example.com", site + "a b", site + "#\x00", site + "\u202e",
		"https://10.0.0.1", "https://[::1]:8443", "https://LOCALHOST", site + strings.Repeat("a", MaxURL+1-len(site)),
	} {
		requests = append(requests, adding(url, "day"))
	}
	for _, r := range requests {
		if _, err := r.Decide(nil); punch.CodeOf(err) != punch.Invalid {
			t.Errorf("%.60q for %v: got %v, want it refused as invalid", r.Target.URL, r.Target.Kinds, err)
		}
	}
}

func FuzzAnAcceptedURLHasHTTPSAndAHost(f *testing.F) {
	f.Add(site + "in?key=1")
	f.Fuzz(func(t *testing.T, url string) {
		w, err := adding(url, "day").Decide(nil)
		if err == nil && (w.Host() == "" || !strings.HasPrefix(strings.ToLower(url), "https://")) {
			t.Errorf("%q was accepted with the host %q", url, w.Host())
		}
	})
}

func TestAZoneOrAnOldNotationMakesNoAddressPublic(t *testing.T) {
	for _, text := range []string{"64:ff9b::a00:1%eth0", "fec0::1%1", "::10.0.0.1"} {
		if Public(netip.MustParseAddr(text)) {
			t.Errorf("%s counts as public", text)
		}
	}
}

func TestWhoeverChangesTheURLBecomesTheMaker(t *testing.T) {
	all := []Webhook{{Name: "hr", URL: site, MadeBy: "olga"}}
	for url, want := range map[string]string{site: "olga", site + "mine": "omar"} {
		r := Request{Op: Change, Name: "hr", Target: Target{URL: url, Kinds: Kinds}, By: "omar"}
		if got, err := r.Decide(all); err != nil || got.MadeBy != want {
			t.Errorf("after a change to %s the maker is %q, %v; want %s", url, got.MadeBy, err, want)
		}
	}
}

func TestTheLatestResultsKeepTheTestAndSurviveARepeat(t *testing.T) {
	test := Result{At: time.Unix(0, 0), Kind: TestKind}
	kept := []Result{test}
	for seq := 1; seq < 3*MaxResults; seq++ {
		added := []Result{{At: time.Unix(int64(seq/2), 0), Seq: int64(seq), Kind: "day"}}
		kept = Latest(kept, added)
		if len(kept) != min(seq+1, MaxResults) || kept[0] != added[0] || kept[len(kept)-1] != test {
			t.Fatalf("after change %d: got %v, want it first and the test last", seq, kept)
		}
		if again := Latest(kept, added); !slices.Equal(again, kept) {
			t.Fatalf("saving change %d twice gives %v, want %v", seq, again, kept)
		}
	}
}
