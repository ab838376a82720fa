package rota

import (
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
)

func TestStandbyInTheRota(t *testing.T) {
	monday, _ := attendance.ParseDate("2026-10-05")
	night := &attendance.Shift{Start: 16 * 60, End: 8 * 60, Standby: true}
	office := &attendance.Shift{Start: 8 * 60, End: 16 * 60}
	member := func(shifts ...*attendance.Shift) *Member {
		m := &Member{From: monday, To: monday + 1, Rostered: true, Limits: &Limits{DayMinutes: 480, Latest: 20 * 60}}
		for i, s := range shifts {
			m.Shifts = append(m.Shifts, attendance.DatedShift{Date: monday + attendance.Date(i), Shift: s})
		}
		return m
	}
	page := Page{Rules: attendance.RuleSet{Settings: []attendance.Settings{attendance.DefaultSettings("Asia/Shanghai")}}}
	page.Rules.Settings[0].Limits.RestMinutes = 11 * 60
	rules, err := attendance.NewRules(page.Rules)
	if err != nil {
		t.Fatal(err)
	}

	offer, err := member(night).Offer(OfferRef{monday, "a"}, night.Start, rules)
	if err != nil || offer.Zone != "Asia/Shanghai" {
		t.Fatalf("the offer is %+v, %v", offer, err)
	}
	both, err := member(office, office).With(&offer, rules)
	if got := Describe(both, nil); err != nil || got != "08:00–16:00, 16:00–08:00 (standby)" {
		t.Fatalf("the claim gives %q, %v; want the standby after the shift", got, err)
	}
	if kept, err := member(both).Without(&offer, rules); err != nil || version(kept) != version(office) {
		t.Errorf("after handing over the standby, %+v remains, %v; want the shift", kept, err)
	}
	if _, err := member(office, &attendance.Shift{Start: 6 * 60, End: 14 * 60}).With(&offer, rules); err == nil {
		t.Error("standby that overlaps the next morning's shift can be claimed")
	}
	if version(night) == version(&attendance.Shift{Start: night.Start, End: night.End}) {
		t.Error("turning a shift into standby would be no change")
	}

	page.Members = []Member{*member(both, office)}
	if day := page.days(&page.Members[0], rules, monday.Time())[0]; len(day.Standby) != 1 || len(day.Warnings)+len(day.Exceeds) > 0 {
		t.Errorf("the day is %+v, want standby that counts as rest", day)
	}
	calendar, err := page.Calendar("zh", monday.Time())
	if want := "DTSTART:20261005T080000Z\r\nDTEND:20261006T000000Z\r\nSUMMARY:待命"; err != nil || !strings.Contains(calendar, want) {
		t.Errorf("the calendar lacks %q: %s, %v", want, calendar, err)
	}
}
