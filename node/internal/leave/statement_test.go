package leave

import (
	"cmp"
	"encoding/json/v2"
	"fmt"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
)

func TestStatements(t *testing.T) {
	date := func(text string) attendance.Date {
		d, err := attendance.ParseDate(text)
		if err != nil {
			t.Fatal(err)
		}
		return d
	}
	rules, err := attendance.NewRules(attendance.RuleSet{
		Settings:  []attendance.Settings{attendance.DefaultSettings("UTC")},
		Schedules: []attendance.Schedule{{Name: "six", CycleStart: monday, Cycle: []*attendance.Shift{{Start: 8 * 60, End: 14 * 60}}}},
	})
	if err != nil {
		t.Fatal(err)
	}
	const carries, expires = `"days":10,"carry_over":{}`, `"days":10,"carry_over":{"days":5,"expires":"03-31"}`
	const ownRule = `"Personal":{"rules":[{"kind":"leave","from_year":2027,`
	const partTime = ownRule + `"from":"2027-07-01","days":24}]}`
	const opens = `"Entries":[{"kind":"leave","type":"opening","date":`
	asks := func(id int, from, to string) string {
		return fmt.Sprintf(`{"id":"01900000-0000-7000-8000-%012d","kind":"leave","part":"full","from":"2027-%s","to":"2027-%s"}`, id, from, to)
	}
	// The allowance is 20 days until the rule begins in 2026. A day has six hours, and the year is 2027 unless stated.
	for _, c := range []struct{ name, rule, account, taken, spelled, joins, leaves, want string }{
		{name: "before the rule", rule: carries, account: `"Year":2025`, want: "allowance 20 = 20 of 20"},
		{name: "the rule's first year", rule: carries, account: `"Year":2026`, want: "allowance 10 = 10 of 10"},
		{name: "carried over", rule: carries, taken: "2026-12-31 2027-01-01", want: "carry_over 9 allowance 10 use -1 = 18 of 19"},
		{name: "after a year to come", rule: carries, account: `"Year":2029`, want: "allowance 10 = 10 of 10"},
		{name: "about to expire", rule: expires, account: `"Today":"2027-03-31"`, taken: "2027-03-31 2027-04-01",
			want: "carry_over 10 cap -5 allowance 10 use -1 use -1 = 13 of 15, 4 expiring"},
		{name: "expired", rule: expires, taken: "2027-03-31 2027-04-01", want: "carry_over 10 cap -5 allowance 10 use -1 expiry -4 use -1 = 9 of 11"},
		{name: "expired before the next year", rule: expires, account: `"Year":2028,"Today":"2027-01-01"`, want: "carry_over 10 cap -5 allowance 10 = 15 of 15, 5 expiring"},
		{name: "a debt", rule: expires, account: `"Entries":[{"kind":"leave","type":"payout","date":"2026-05-05","days":17}]`, want: "carry_over -7 allowance 10 = 3 of 3"},
		{name: "a joiner", rule: carries, joins: "2027-10-20", want: "allowance 10 = 10 of 10"},
		{name: "a joiner's share", rule: `"days":10,"accrual":"prorated"`, joins: "2027-10-20", want: "allowance 10 share -8 = 2 of 2"},
		{name: "a leaver's months", rule: `"days":24,"accrual":"monthly"`, leaves: "2027-02-14", want: "accrual 2 accrual 1 = 3 of 3"},
		{name: "twelfths add up", rule: `"days":25,"accrual":"monthly"`, joins: "2027-10-01", want: "accrual 2.08 accrual 2.09 accrual 2.08 = 6.25 of 6.25"},
		{name: "hours worked", rule: `"hours":3,"accrual":"worked","percent":20`, account: `"Worked":{"2027-01-05":36000,"2027-02-05":36000,"2027-03-05":36000}`,
			want: "accrual 2 accrual 1 = 0.5 of 0.5"},
		{name: "from days to hours", rule: carries, account: ownRule + `"hours":30}]}`, taken: "2027-06-01", want: "carry_over 60 allowance 30 use -6 = 14 of 15"},
		{name: "an own allowance", rule: carries, account: `"Personal":{"allowances":[{"kind":"leave","days":3}]}`, want: "carry_over 3 allowance 3 = 6 of 6"},
		{name: "a closed year", rule: carries, account: `"KeptFrom":"2026-02-01","Closing":{"year":2026,"left":{"leave":{"days":2}}}`, want: "carry_over 2 allowance 10 = 12 of 12"},
		{name: "expiry does not cover June", rule: `"days":1,"carry_over":{"expires":"03-31"}`, account: `"Today":"2026-12-31"`, taken: "2027-06-01 2027-06-02",
			want: "carry_over 1 allowance 1 expiry -1 use -1 use -1 = -1 of 1"},
		{name: "requests on their own dates", rule: expires, account: `"Today":"2027-01-01","Pending":[` + asks(1, "03-01", "03-03") + "," + asks(2, "06-01", "06-11") + "]",
			want: "carry_over 10 cap -5 allowance 10 expiry -5 = 10 of 10, asks 3 short 0 unearned 0, asks 11 short 1 unearned 0"},
		{name: "a request ahead of the accrual", rule: `"days":12,"accrual":"monthly"`, joins: "2027-10-01", account: `"Pending":[` + asks(1, "11-01", "11-03") + "]",
			want: "accrual 1 accrual 1 accrual 1 = 3 of 3, asks 3 short 0 unearned 2"},
		{name: "a leaver keeps carried days", rule: expires, leaves: "2027-02-28", want: "carry_over 10 cap -5 allowance 10 = 15 of 15"},
		{name: "a leaver's rest is not capped", rule: expires, leaves: "2026-12-31", want: "carry_over 10 allowance 10 share -10 = 10 of 10"},
		{name: "a payout for last year", rule: expires, account: `"Entries":[{"kind":"leave","type":"payout","date":"2027-01-04","year":2026,"days":5}]`,
			want: "carry_over 5 allowance 10 expiry -5 = 10 of 10"},
		{name: "a year from April", rule: `"days":10,"carry_over":{"expires":"01-31"}`, account: `"Today":"2028-02-01","Company":{"year_starts":4}`,
			taken: "2027-03-31 2027-04-01 2028-03-31", want: "carry_over 9 allowance 10 use -1 expiry -8 use -1 = 9 of 11"},
		{name: "part-time from July", rule: `"days":30`, account: partTime, want: "allowance 30 change -3 = 27 of 27"},
		{name: "part-time by month", rule: `"days":30,"accrual":"monthly"`, account: partTime, joins: "2027-06-01", leaves: "2027-07-31", want: "accrual 2.5 accrual 2 = 4.5 of 4.5"},
		{name: "part-time from joining", rule: `"days":30,"accrual":"prorated"`, account: partTime, joins: "2027-10-20", want: "allowance 24 share -19.2 = 4.8 of 4.8"},
		{name: "a highest balance", rule: `"days":24,"accrual":"monthly","max_balance":{"days":3}`, joins: "2027-10-01", taken: "2027-12-01",
			want: "accrual 2 accrual 2 max_balance -1 use -1 accrual 2 max_balance -1 = 3 of 4"},
		{name: "part-time under a highest balance", rule: `"days":30,"max_balance":{"days":25}`, account: partTime,
			want: "allowance 30 max_balance -5 change -3 max_balance 3 = 25 of 25"},
		{name: "a joiner below the highest balance", rule: `"days":10,"accrual":"prorated","max_balance":{"days":3}`, joins: "2027-10-20", want: "allowance 10 share -8 = 2 of 2"},
		{name: "opened last year", rule: expires, account: opens + `"2026-12-31","days":3}]`, taken: "2026-05-05", want: "carry_over 3 allowance 10 expiry -3 = 10 of 10"},
		{name: "opened with carried days", rule: expires, account: opens + `"2027-02-01","days":12,"carried":3}]`, taken: "2027-01-31 2027-02-01",
			want: "opening 12 use -1 expiry -2 = 9 of 11"},
		{name: "opened before part-time", rule: `"days":30`, account: partTime + "," + opens + `"2027-01-01","days":0}]`, want: "opening 0 change -3 = -3 of -3"},
		{name: "opened before leaving", rule: `"days":10,"accrual":"prorated"`, account: opens + `"2027-02-01","days":7}]`, leaves: "2027-10-19", want: "opening 7 share -2 = 5 of 5"},
		{name: "a lost year", rule: carries, account: `"KeptFrom":"2026-02-01"`, want: "allowance 10 = 10 of 10"},
		{name: "stored under another spelling", rule: carries, taken: "2027-01-01", spelled: "Leave\u00a0", want: "carry_over 10 allowance 10 use -1 = 19 of 20"},
		{name: "a type of its own", rule: carries, account: `"Personal":{"allowances":[{"kind":"Leave"}]}`, taken: "2027-01-01", spelled: "Leave", want: "carry_over 10 allowance 10 = 20 of 20"},
	} {
		a := Account{Year: 2027, Today: date("2027-04-01"), Employed: map[attendance.Date]bool{}}
		policy := `{"allowances":[{"kind":"leave","days":20}],"rules":[{"kind":"leave","from_year":2026,` + c.rule + `}]}`
		if err := cmp.Or(json.Unmarshal([]byte(policy), &a.Company), a.Company.Validate(), json.Unmarshal([]byte("{"+c.account+"}"), &a)); err != nil {
			t.Fatal(c.name, err)
		}
		for text := range strings.FieldsSeq(c.taken) {
			a.Absences = append(a.Absences, attendance.Absence{Date: date(text), Kind: cmp.Or(c.spelled, "leave"), Part: attendance.Full})
		}
		from, _ := a.Reach()
		for d := date(cmp.Or(c.joins, from.String())); d <= date(cmp.Or(c.leaves, "2029-12-31")); d++ {
			a.Employed[d] = true
		}
		a.Calendar = NewCalendar(attendance.Timeline{From: from, To: a.years().Last(a.Year), Rostered: true, Assignments: []attendance.Assignment{{Schedule: "six"}}}, rules)
		b := a.Balances()[0]
		var got strings.Builder
		for _, l := range b.Statement.Entries {
			fmt.Fprintf(&got, "%s %v ", l.Type, l.Amount)
		}
		if fmt.Fprintf(&got, "= %v of %v", *b.Remaining, *b.Allowance); b.Statement.Expiring != 0 {
			fmt.Fprintf(&got, ", %v expiring", b.Statement.Expiring)
		}
		for _, check := range b.Statement.Requests {
			fmt.Fprintf(&got, ", asks %v short %v unearned %v", check.Amount, check.Short, check.Unearned)
		}
		if got.String() != c.want {
			t.Errorf("%s: got %s, want %s", c.name, &got, c.want)
		}
	}
}
