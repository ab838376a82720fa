package e2e_test

import (
	"fmt"
	"testing"
)

// slowOrDown makes the page's own node need ten seconds for a request, and every other node refuse connections. No time
// really passes: a request that would not wait for so long times out at once.
const slowOrDown = `{
	const direct = fetch;
	AbortSignal.timeout = (limit) => Object.assign(new AbortController().signal, { limit });
	window.fetch = async (url, options) => {
		if (new URL(url, location).origin !== location.origin) throw new TypeError("Failed to fetch");
		if (options?.signal?.limit < 10000) throw new DOMException("signal timed out", "TimeoutError");
		return direct(url, options);
	};
}`

func TestASlowRegionServesWhileTheOthersAreDown(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	endpoints := fmt.Sprintf(`localStorage.setItem("punchclock.endpoints", '[%q, %q]')`, s.node("us-east").PublicURL, s.node("eu-west").PublicURL)
	p := s.open("/board/timesheets", s.token, endpoints, productionTimers, slowOrDown)
	p.await(`document.querySelector("[data-person=anna]")`)
}
