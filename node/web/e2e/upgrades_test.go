package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/punchclock/punchclock/node/internal/api/apitest"
)

const upgradeNotice = "Punchclock was upgraded. The new version calculates your hours from"

// ownerOpens signs in an owner in a new browser, and opens Today.
func (s *shop) ownerOpens(employee string, scripts ...string) *tab {
	s.t.Helper()
	p := s.tab(s.t)
	p.do(chromedp.EmulateViewport(1280, 800))
	for _, script := range scripts {
		p.beforeEachPage(script)
	}
	p.accept(s.URL() + "/board#code=" + s.OwnerCode(employee))
	p.await(`document.querySelector("#people th")`)
	return p
}

func TestEachOwnerIsToldWhatAnUpgradeHasChanged(t *testing.T) {
	t.Parallel()
	w := mustWorld(t)
	old := apitest.NewShop(t, apitest.StartUpgrading(t), "anna", "olga")
	s := &shop{w, old, t, old.Company, old.Token, old.Now}
	s.RaiseVersion()

	p := s.ownerOpens("olga")
	p.seesOnRefresh(upgradeNotice)
	p.sees("Closed pay runs and earlier hours stay as they are.")
	p.sound()
	p.hit("Got it")
	p.await(`!document.body.innerText.includes("Punchclock was upgraded")`)

	p.open(s.URL() + "/board/settings/rules")
	p.sees("Changes by upgrades")
	p.sees(upgradeNotice)
	p.sound()
	p.open(s.URL() + "/board")
	p.await(`performance.getEntriesByName(location.origin + "/v1/company/upgrades").length && document.querySelector("#people th")`)
	p.sound()
	if js[bool](p, `document.body.innerText.includes("Punchclock was upgraded")`) {
		t.Error("the dismissed notice is back after a reload")
	}

	p.accept(s.URL() + "/board/people#code=" + s.OwnerCode("anna"))
	p.hit("Today")
	p.sees(upgradeNotice)
}

func TestAnUnknownCorrectionGetsAGeneralNoticeForNinetyDays(t *testing.T) {
	t.Parallel()
	s := newShop(t, "olga")
	p := s.ownerOpens("olga", `{
		const send = fetch;
		const notice = (correction, from, days) => ({ correction, from, made_at: new Date(Date.now() - days * 86400e3) });
		const notices = [notice("rules_6", "2026-01-01", 91), notice("of_a_later_release", "2026-02-01", 89)];
		window.fetch = async (url, init) => String(url).endsWith("/v1/company/upgrades") ? Response.json({ notices }) : send(url, init);
	}`)
	p.sees("has changed how it calculates hours from February 1, 2026 on")
	if js[bool](p, `document.body.innerText.includes("January 1, 2026")`) {
		t.Error("Today shows a notice that is 91 days old")
	}
	p.open(s.URL() + "/board/settings/rules")
	p.sees(upgradeNotice + " January 1, 2026 on")
}
