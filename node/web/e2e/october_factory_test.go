package e2e_test

import (
	"fmt"
	"strings"
	"testing"
)

type factory struct{ *octoberCompany }

func TestAFactoryWithThreeCrewsClosesOctober(t *testing.T) {
	t.Parallel()
	f := factory{newOctoberCompany(t, "factory", "Europe/Amsterdam", "en-US")}
	f.setUp()
	f.setPayRules()
	f.rotateCrews()
	f.goTo("/rota?week=" + october(17))
	f.manager.planStandby("Bea", october(17))
	f.bringTaps(f.importTaps)
	f.readChecklist()
	f.decideAboutStayingOn()
	f.correctDoubleShift()
	f.correctLoneTap()
	f.approveCallOut()
	f.signOffCrews()
	f.closeMonth()
	f.export()
}

func (f factory) setUp() {
	p := f.manager
	p.enter("Company name", "Maas Castings")
	p.enter("Time zone", f.zone.String())
	p.hit("Next")
	p.enter("Country", "NL")
	p.answerTheGuide("paid", "paid")
	p.hit("Next")
	p.hit("Import a spreadsheet")
	p.dropFile(`Employee ID,Name,Team,Hired
ada,Ada Smit,Red,2026-10-01
arie,Arie Bos,Red,2026-10-01
anouk,Anouk Vos,Red,2026-10-01
bas,Bas Mulder,Green,2026-10-01
bea,Bea Dekker,Green,2026-10-01
bram,Bram Kok,Green,2026-10-01
cas,Cas Visser,Blue,2026-10-01
cleo,Cleo Bakker,Blue,2026-10-01
cor,Cor Jansen,Blue,2026-10-01
tess,Tess Nowak,Agency,2026-10-01
tom,Tom Pop,Agency,2026-10-01
`)
	p.submit("Import 11 rows")
	p.hit("Finish setup")
	p.sees("You’re ready")
}

// setPayRules makes every minute beyond the shift overtime, so that the early badges would show in the export if they counted.
func (f factory) setPayRules() {
	p := f.manager
	f.goTo("/settings")
	p.addPremiums(october(1))
	p.hit("Add overtime rule")
	p.enter("Type", "target")
	p.unfold("Time outside the shift")
	p.hit("Pay it only after")
	p.savePast("Save changes", "Save and recalculate")
}

// rotateCrews takes the suggested weeks of early, late and night shifts, and adds Saturday to the nights.
func (f factory) rotateCrews() {
	p := f.manager
	f.goTo("/settings/patterns")
	p.hit("Add rotation")
	p.enter("Name", "Foundry")
	p.enter("Applies from", october(1))
	p.enter("First day of the cycle", "2026-09-28")
	p.click(`[aria-label="Week 3"] .pattern-day:nth-child(6) [type=checkbox]`)
	p.savePast("Save", "Save and recalculate")
	p.assignTeam("Foundry A", "Red", october(1))
	p.assignTeam("Foundry A", "Agency", october(1))
	p.assignTeam("Foundry B", "Green", october(1))
	p.assignTeam("Foundry C", "Blue", october(1))
}

func (f factory) importTaps(taps []badgeTap) {
	p := f.manager
	var file strings.Builder
	file.WriteString("Employee ID,Date,Time\n")
	for _, tap := range taps {
		file.WriteString(tap.employee + tap.at.Format(",2006-01-02,15:04\n"))
	}
	p.hit("Timesheets")
	p.hit("Import punches")
	p.dropFile(file.String())
	p.hit(fmt.Sprintf("Import %d punches", len(taps)))
	p.sees(fmt.Sprintf("%d new", len(taps)))
}

// readChecklist expects the five days that need a manager, and none for the few minutes around every other shift.
func (f factory) readChecklist() {
	p := f.manager
	f.goTo("/payrun/" + october(1))
	p.seesOnRefresh("2 days are missing a clock-in or clock-out Bas Mulder · Tue, Oct 13 Cleo Bakker · Sat, Oct 24")
	p.seesOnRefresh("3 days have time that awaits approval Ada Smit · Tue, Oct 6 Arie Bos · Wed, Oct 7 Bea Dekker · Sat, Oct 17")
}

func (f factory) decideAboutStayingOn() {
	p := f.manager
	f.openDay("ada", 6)
	p.explains("8:00")
	p.decideOutside("10:00 PM to 11:30 PM", "Approve")
	p.explains("9:30")

	f.openDay("arie", 7)
	p.decideOutside("10:00 PM to 11:00 PM", "Decline")
	p.enter("Reason", "Waited for a lift home")
	p.hit("Decline")
	p.dayShows("Declined −1:00")
	p.explains("8:00")
}

// decideOutside presses a button beside one of the open day's stretches outside the shift.
func (p *tab) decideOutside(times, button string) {
	p.Helper()
	p.await(fmt.Sprintf(`((e) => e && (e.click(), true))([...document.querySelectorAll("dialog[open] .notice button")].find((e) =>
		e.textContent === %q && e.closest(".notice").textContent.replace(/\s+/g, " ").includes(%q)))`, button, times))
}

func (f factory) correctDoubleShift() {
	p := f.manager
	f.openDay("bas", 13)
	p.hit("Worked through until")
	p.decideOutside("2:00 PM to 10:02 PM", "Approve")
	p.explains("16:02")
}

// correctLoneTap completes the night in which the clocks go back, which has nine hours.
func (f factory) correctLoneTap() {
	p := f.manager
	f.openDay("cleo", 24)
	p.sees("looks like a clock-out")
	p.hit("Clocked in at the start of the shift")
	p.explains("9:00")
}

func (f factory) approveCallOut() {
	p := f.manager
	f.openDay("bea", 17)
	p.dayShows("On standby from 6:00 PM")
	p.decideOutside("3:00 AM", "Approve")
	p.explains("2:30")
}

// signOffCrews has each team's supervisor sign off on a device of her own.
func (f factory) signOffCrews() {
	f.goTo("")
	f.manager.turnOnSignOff()
	f.settle()
	for team, people := range map[string]int{"Red": 3, "Green": 3, "Blue": 3, "Agency": 2} {
		p := f.open("/board", f.TeamManager("lead-"+team, team))
		p.hit("Timesheets")
		p.reviewForSignOff(october(1), "")
		p.signOff(people)
	}
}

func (f factory) closeMonth() {
	p := f.manager
	f.settle()
	f.goTo("/payrun/" + october(1))
	p.seesOnRefresh("No missing clock-ins or clock-outs")
	p.seesOnRefresh("2 days look implausible Bas Mulder") // the double shift, and the short rest after it
	p.unfold("Unpaid time outside shifts")
	p.seesOnRefresh("Anouk Vos Not decided 4:11") // 7 early shifts with 11 minutes, 10 late ones with 12, and 6 nights with 9
	p.seesOnRefresh("Everyone is signed off")
	p.closePayRun("Close anyway")
}

func (f factory) export() {
	p := f.manager
	f.wantPay(p.download("Download CSV"))
	p.hit("Options for downloads")
	p.enter("People to export", "only")
	for _, team := range []string{"Red", "Green", "Blue"} {
		p.hit(team)
	}
	p.sees("People with hours 9")
	f.wantPay(p.download("Download CSV"), "tess", "tom")
}
