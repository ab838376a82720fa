package bank_test

import (
	"encoding/json/v2"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/people"
)

// hoursAt is some overtime of a day. With a ratio it is banked.
type hoursAt struct {
	hours             int64
	multiplier, ratio float64
}

func dayWith(regular int64, overtime ...hoursAt) attendance.Day {
	day := attendance.Day{Date: firstDate, Inputs: attendance.Inputs{FoldVersion: attendance.FoldVersion}}
	day.Totals.Worked = regular * 3600
	for _, o := range overtime {
		seconds := o.hours * 3600
		day.Totals.Worked += seconds
		if o.ratio == 0 {
			day.Totals.OvertimeDailyRounded += seconds
			day.OvertimeRates = append(day.OvertimeRates, attendance.OvertimeRate{Multiplier: o.multiplier, RoundedSeconds: seconds})
			continue
		}
		day.Totals.BankedRounded += seconds
		day.Banked = append(day.Banked, attendance.Banked{
			Multiplier: o.multiplier, Ratio: o.ratio, Months: 6, Seconds: seconds, RoundedSeconds: seconds, TimeOffSeconds: int64(float64(seconds) * o.ratio),
		})
	}
	return day
}

// paidWithOffsets returns the hours that some days pay by multiplier, and the balance.
func paidWithOffsets(pay summary.Summary, account *bank.Account) string {
	for _, offset := range account.Offsets(attendance.MinDate, attendance.MaxDate) {
		pay.Add(offset.Pay())
	}
	var got []string
	for _, share := range pay.PaidShares() {
		got = append(got, fmt.Sprint(share.Multiplier, "=", share.RoundedSeconds/3600))
	}
	return fmt.Sprint(strings.Join(got, " "), " balance=", account.Statement(firstDate, firstDate+5).Balance/3600)
}

func TestSettledHoursAreCompensatedOnce(t *testing.T) {
	banked := dayWith(8, hoursAt{4, 2, 1})
	for name, c := range map[string]struct {
		taken    int64 // hours of time off before the first change
		versions []attendance.Day
		want     string // the hours that the day then pays by multiplier, and the balance
	}{
		"nothing was used":           {0, []attendance.Day{banked, dayWith(8, hoursAt{4, 2, 0})}, "0=8 2=4 balance=0"},
		"a part was used":            {3, []attendance.Day{banked, dayWith(8, hoursAt{4, 2, 0})}, "0=8 2=1 balance=0"},
		"the multiplier rises":       {3, []attendance.Day{banked, dayWith(0, hoursAt{12, 3, 0})}, "2=-3 3=12 balance=0"},
		"the multiplier falls":       {3, []attendance.Day{banked, dayWith(8, hoursAt{4, 1.5, 0})}, "0=8 1.5=1 balance=0"},
		"the hours become regular":   {4, []attendance.Day{banked, dayWith(12)}, "0=8 balance=0"},
		"they stay banked at more":   {3, []attendance.Day{banked, dayWith(8, hoursAt{4, 3, 2})}, "0=8 2=-3 3=3 balance=2"},
		"the ratio falls":            {6, []attendance.Day{dayWith(8, hoursAt{4, 2, 1.5}), banked}, "0=8 balance=0"},
		"the work is removed":        {4, []attendance.Day{banked, dayWith(8)}, "0=8 balance=-4"},
		"half is removed, half paid": {4, []attendance.Day{banked, dayWith(8, hoursAt{2, 2, 0})}, "0=8 balance=-2"},
		"removed, and entered again": {4, []attendance.Day{banked, dayWith(0), dayWith(8, hoursAt{4, 2, 0})}, "0=8 balance=0"},
		"removed, regained by a rule, and paid": {4, []attendance.Day{
			banked, dayWith(8, hoursAt{1, 2, 1}), dayWith(6, hoursAt{3, 2, 1}), dayWith(5, hoursAt{4, 3, 0}),
		}, "0=5 2=-3 3=4 balance=-1"},
		"paid from a later hour, and shortened": {2, []attendance.Day{dayWith(3, hoursAt{3, 2, 1}), dayWith(4, hoursAt{2, 2, 0}), dayWith(4)}, "0=3 balance=-1"},
		"paid, and banked again":                {3, []attendance.Day{banked, dayWith(8, hoursAt{4, 2, 0}), banked}, "0=8 balance=1"},
		"changed twice":                         {3, []attendance.Day{banked, dayWith(8, hoursAt{4, 3, 1}), dayWith(8, hoursAt{4, 2, 0})}, "0=8 2=1 balance=0"},
		"paid overtime is not offset":           {2, []attendance.Day{dayWith(8, hoursAt{2, 2, 0}, hoursAt{2, 2, 1}), dayWith(8, hoursAt{2, 2, 0})}, "0=8 2=2 balance=-2"},
		"each tier finds its own rate":          {3, []attendance.Day{dayWith(8, hoursAt{2, 1.5, 1}, hoursAt{2, 2, 1}), dayWith(8, hoursAt{2, 1.5, 0}, hoursAt{2, 2, 0})}, "0=8 2=1 balance=0"},
	} {
		account := &bank.Account{LastDays: []attendance.Date{attendance.MaxDate}}
		document, err := json.Marshal(c.versions[0])
		if err != nil || account.AddDay(firstDate, document) != nil {
			t.Fatal(err)
		}
		account = account.With([]bank.Use{{Date: firstDate + 1, Seconds: c.taken * 3600}})
		pay := summary.OfDay(&c.versions[0])
		for i := range c.versions[1:] {
			next := summary.OfDay(&c.versions[i+1])
			account = account.Changed(bank.Changes{firstDate: {Before: pay, After: next}})
			pay = next
		}
		if got := paidWithOffsets(pay, account); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}

		var folds [][]attendance.Day
		for _, day := range c.versions {
			folds = append(folds, []attendance.Day{day})
		}
		if got := settledAfterwards(t, c.taken, nil, folds...); got != c.want {
			t.Errorf("%s, settled afterwards: got %s, want %s", name, got, c.want)
		}
	}
}

// settledAfterwards is paidWithOffsets for an account whose days some folds have stored without settling any hours.
func settledAfterwards(t *testing.T, taken int64, closed []ledger.Dates, folds ...[]attendance.Day) string {
	t.Helper()
	history := bank.NewHistory()
	latest := make(map[attendance.Date]attendance.Day)
	for i, days := range folds {
		for _, day := range days {
			change := bank.ChangeOf(new(latest[day.Date]), &day)
			history.Stored = append(history.Stored, bank.Stored{Change: change, Date: day.Date, PaidOn: day.Date, At: time.Unix(int64(i), 0)})
			latest[day.Date] = day
		}
	}
	account := &bank.Account{LastDays: []attendance.Date{attendance.MaxDate}, Closed: closed}
	var pay summary.Summary
	for date, day := range latest {
		document, err := json.Marshal(day)
		if err != nil || account.AddDay(date, document) != nil {
			t.Fatal(err)
		}
		account.AddVersion(&day, date)
		pay.Add(summary.OfDay(&day))
	}
	account = account.With([]bank.Use{{Date: firstDate + 2, Seconds: taken * 3600}})
	account.Settled = account.SettleStored(history)
	return paidWithOffsets(pay, account)
}

func TestHoursThatAreSettledAfterwardsFollowOvertimeThatWasFoldedApart(t *testing.T) {
	second := func(day attendance.Day) attendance.Day {
		day.Date++
		return day
	}
	weekly := []attendance.Day{dayWith(10), second(dayWith(6, hoursAt{4, 2, 1}))}
	daily := []attendance.Day{dayWith(8, hoursAt{2, 2, 0}), second(dayWith(8, hoursAt{2, 2, 0}))}
	for name, folds := range map[string][][]attendance.Day{
		"together":       {weekly, daily},
		"the gain first": {weekly, daily[:1], daily[1:]},
		"the loss first": {weekly, daily[1:], daily[:1]},
	} {
		if got, want := settledAfterwards(t, 4, nil, folds...), "0=16 balance=0"; got != want {
			t.Errorf("%s: got %s, want %s", name, got, want)
		}
	}
}

func TestLaterWorkDoesNotHideThatACorrectionHasRemovedHours(t *testing.T) {
	on := func(days attendance.Date, day attendance.Day) attendance.Day {
		day.Date += days
		return day
	}
	got := settledAfterwards(t, 4, nil,
		[]attendance.Day{dayWith(10), on(1, dayWith(6, hoursAt{4, 2, 1}))},
		[]attendance.Day{dayWith(6), on(1, dayWith(10))},
		[]attendance.Day{on(4, dayWith(8))})
	if want := "0=24 balance=-4"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

// A closed run has paid the hours before they were banked, and the adjustments of an open run have banked them and paid them again.
func TestHoursThatWerePaidBeforeTheyWereBankedAreSettledAfterwards(t *testing.T) {
	paid, banked := dayWith(8, hoursAt{4, 2, 0}), dayWith(8, hoursAt{4, 2, 1})
	history := bank.NewHistory()
	history.Stored = []bank.Stored{
		{Change: bank.ChangeOf(new(attendance.Day), &paid), Date: firstDate, PaidOn: firstDate, At: time.Unix(1, 0)},
		{Change: bank.ChangeOf(&paid, &banked), Date: firstDate, PaidOn: firstDate + 1, At: time.Unix(2, 0)},
		{Change: bank.ChangeOf(&banked, &paid), Date: firstDate, PaidOn: firstDate + 1, At: time.Unix(3, 0)},
	}
	account := &bank.Account{LastDays: []attendance.Date{attendance.MaxDate}, Closed: []ledger.Dates{{From: firstDate, To: firstDate}}}
	records := account.With([]bank.Use{{Date: firstDate + 2, Seconds: 3 * 3600}}).SettleStored(history)
	if len(records) != 1 || records[0].Hours[0].RoundedSeconds != 3*3600 {
		t.Errorf("got the records %+v, want one of three hours", records)
	}
}

func TestHoursThatAClosedRunHasPaidAgainStayADebt(t *testing.T) {
	closed := []ledger.Dates{{From: firstDate, To: firstDate}}
	got := settledAfterwards(t, 4, closed, []attendance.Day{dayWith(8, hoursAt{4, 2, 1})}, []attendance.Day{dayWith(8, hoursAt{4, 2, 0})})
	if want := "0=8 2=4 balance=-4"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestAnAccountFollowsItsHolder(t *testing.T) {
	version := func(from attendance.Date, siteBanks bool) attendance.Settings {
		s := attendance.DefaultSettings("UTC")
		s.EffectiveFrom = from
		if siteBanks {
			pay := &attendance.PayRules{OvertimeBank: &attendance.OvertimeBank{Months: 1}}
			s.Workplace = &attendance.Workplace{Sites: []attendance.Site{{ID: "banks", Pay: pay}}}
		}
		return s
	}
	versions := []attendance.Settings{version(firstDate+10, true), version(firstDate, false)}
	renewed := []attendance.Employment{{To: (firstDate + 30).Time()}, {From: (firstDate + 30).Time(), To: (firstDate + 50).Time()}, {From: (firstDate + 51).Time()}}
	corrected := func(from attendance.Date) []attendance.Upgrade {
		return []attendance.Upgrade{{RulesVersion: 6, From: from}}
	}
	for name, c := range map[string]struct {
		moves    attendance.Date // to the site with the bank
		upgrades []attendance.Upgrade
		first    attendance.Date
		leavings int
	}{
		"at the site from the start":      {firstDate, corrected(firstDate), firstDate + 10, 1},
		"moves there later":               {firstDate + 20, corrected(firstDate), firstDate + 20, 1},
		"renewed before the upgrade":      {firstDate, corrected(firstDate + 40), firstDate + 10, 2},
		"beside nodes of the old version": {firstDate, nil, 0, 2},
	} {
		var a bank.Account
		holder := people.Person{Periods: renewed, Postings: []attendance.Posting{{From: c.moves, Site: "banks"}}}
		if err := a.SetHolder(&holder, versions, c.upgrades, firstDate+60); err != nil || a.First != c.first || len(a.LastDays)-1 != c.leavings {
			t.Errorf("%s: the first date is %s and the last days are %v (%v), want %s and %d leavings", name, a.First, a.LastDays, err, c.first, c.leavings)
		}
	}
}

func TestOvertimeThatAWeekLosesIsADebt(t *testing.T) {
	friday := dayWith(6, hoursAt{2, 1.5, 1})
	for name, c := range map[string]struct {
		monday  attendance.Day
		offsets int
		balance int64
	}{
		"Monday loses two hours":        {dayWith(8), 0, -2},
		"Monday becomes a paid holiday": {dayWith(0, hoursAt{10, 3, 0}), 1, 0},
	} {
		account := &bank.Account{LastDays: []attendance.Date{attendance.MaxDate}}
		document, err := json.Marshal(friday)
		if err != nil || account.AddDay(firstDate, document) != nil {
			t.Fatal(err)
		}
		account = account.With([]bank.Use{{Date: firstDate + 3, Seconds: 2 * 3600}}).Changed(bank.Changes{
			firstDate - 4: {Before: summary.Of(dayWith(10)), After: summary.Of(c.monday)},
			firstDate:     {Before: summary.Of(friday), After: summary.Of(dayWith(8))},
		})
		offsets := account.Offsets(firstDate-4, firstDate)
		if balance := account.Statement(firstDate, firstDate+5).Balance; len(offsets) != c.offsets || balance != c.balance*3600 {
			t.Errorf("%s: the offsets are %v and the balance is %d seconds, want %d offsets and %d hours", name, offsets, balance, c.offsets, c.balance)
		}
	}
}

func TestSettledHoursFollowOvertimeToOtherDatesOfItsWeek(t *testing.T) {
	weekly := [2]attendance.Day{dayWith(10), dayWith(6, hoursAt{4, 1.5, 1})}
	daily := func(multiplier, ratio float64) [2]attendance.Day {
		return [2]attendance.Day{dayWith(8, hoursAt{2, multiplier, ratio}), dayWith(8, hoursAt{2, multiplier, ratio})}
	}
	for name, c := range map[string]struct {
		versions [][2]attendance.Day // of Monday and Friday
		want     string
	}{
		"a daily rule banks them":      {[][2]attendance.Day{weekly, daily(1.5, 1)}, "0=16"},
		"a daily rule pays them":       {[][2]attendance.Day{weekly, daily(1.5, 0)}, "0=16"},
		"a daily rule pays more":       {[][2]attendance.Day{weekly, daily(2, 0)}, "0=16 1.5=-4 2=4"},
		"it banks, and then pays them": {[][2]attendance.Day{weekly, daily(1.5, 1), daily(1.5, 0)}, "0=16"},
		"the weekly rule returns":      {[][2]attendance.Day{weekly, daily(1.5, 0), weekly}, "0=16"},
		"no overtime is left":          {[][2]attendance.Day{weekly, daily(1.5, 0), {dayWith(10), dayWith(10)}}, "0=16"},
	} {
		account := &bank.Account{LastDays: []attendance.Date{attendance.MaxDate}}
		document, err := json.Marshal(weekly[1])
		if err != nil || account.AddDay(firstDate, document) != nil {
			t.Fatal(err)
		}
		account = account.With([]bank.Use{{Date: firstDate + 3, Seconds: 4 * 3600}})
		for i, next := range c.versions[1:] {
			account = account.Changed(bank.Changes{
				firstDate - 4: {Before: summary.Of(c.versions[i][0]), After: summary.Of(next[0])},
				firstDate:     {Before: summary.Of(c.versions[i][1]), After: summary.Of(next[1])},
			})
		}
		pay := summary.Of(c.versions[len(c.versions)-1][:]...)
		if got := paidWithOffsets(pay, account); got != c.want+" balance=0" {
			t.Errorf("%s: got %s, want %s and no balance", name, got, c.want)
		}
	}
}

func TestTimeOffThatOneFoldRestoresHasUsedItsHours(t *testing.T) {
	banked := dayWith(8, hoursAt{4, 2, 1})
	paid := summary.Of(dayWith(8, hoursAt{4, 2, 0}))
	var away summary.Summary
	away.AbsenceTotals = []attendance.AbsenceTotal{{Kind: attendance.BankedOvertime, Seconds: 3 * 3600}}
	account := &bank.Account{LastDays: []attendance.Date{attendance.MaxDate}}
	document, err := json.Marshal(banked)
	if err != nil || account.AddDay(firstDate, document) != nil {
		t.Fatal(err)
	}
	// A holiday moves from the date of the time off to that of the work.
	records := account.Settle(bank.Changes{firstDate: {Before: summary.Of(banked), After: paid}, firstDate + 1: {After: away}})
	if len(records) != 1 || records[0].Hours[0].RoundedSeconds != 3*3600 {
		t.Errorf("got the records %+v, want one with three hours", records)
	}
}
