package fold

import (
	"fmt"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

var epoch = time.Date(2026, 11, 28, 9, 0, 0, 0, time.UTC)

// testQueue is a queue that counts the companies that it has lost.
func testQueue(bound int) (q *queue, lost *int) {
	lost = new(int)
	return newQueue(bound, func() { *lost++ }), lost
}

func on(company, employee string, date attendance.Date) touch {
	return touch{company: company, employee: employee, from: date, to: date, at: epoch}
}

func TestQueueMergesTheDatesOfAnEmployee(t *testing.T) {
	q, _ := testQueue(10)
	monday := attendance.Date(7 * 100)
	late := on("acme", "anna", monday+2)
	late.at = epoch.Add(time.Second)
	for _, one := range []touch{late, on("acme", "anna", monday), on("acme", "anna", monday+1), on("acme", "ben", monday)} {
		q.put(epoch, one)
	}
	got, next := q.take(epoch, 10)
	if len(got) != 2 || !next.IsZero() {
		t.Fatalf("took %+v, next %s, want one entry for each of two employees", got, next)
	}
	for _, e := range got {
		if e.employee == "anna" && (e.from != monday || e.to != monday+2 || !e.at.Equal(epoch)) {
			t.Errorf("anna has %s to %s since %s, want all three dates since the oldest punch", e.from, e.to, e.at)
		}
	}
}

func TestQueueKeepsAWrongClockApart(t *testing.T) {
	q, _ := testQueue(10)
	q.put(epoch, on("acme", "anna", 0)) // 1970
	q.put(epoch, on("acme", "anna", 20_000))
	got, _ := q.take(epoch, 10)
	if len(got) != 2 || got[0].to != got[0].from || got[1].to != got[1].from {
		t.Fatalf("took %+v, want two entries of one date", got)
	}
}

func TestQueueWaitsUntilACompanyIsDue(t *testing.T) {
	q, _ := testQueue(10)
	q.put(epoch, on("acme", "anna", 1))
	q.put(epoch.Add(time.Second), on("acme", "anna", 1)) // does not prolong the wait
	if got, next := q.take(epoch.Add(-1), 10); len(got) != 0 || !next.Equal(epoch) {
		t.Fatalf("took %v, next %s, want nothing before %s", got, next, epoch)
	}
	q.put(epoch.Add(time.Second), on("bolt", "ben", 1))
	if got, _ := q.take(epoch, 10); len(got) != 2 {
		t.Fatalf("took %v, want the entry that is due and the other one with it", got)
	}
}

func TestALockedCompanyIsNoBacklog(t *testing.T) {
	q, _ := testQueue(10)
	now := epoch.Add(time.Hour)
	q.putOff(epoch, []touch{on("acme", "anna", 1)})
	q.put(now.Add(-time.Second), on("bolt", "ben", 1))
	if n, age := q.backlog(now); n != 1 || age != time.Second {
		t.Errorf("the backlog has %d entries of age %s, want only the one of the company that is not locked", n, age)
	}
	if n, age := q.length(now); n != 2 || age != time.Hour {
		t.Errorf("the metrics show %d entries of age %s, want both", n, age)
	}
}

func TestFullQueueRemembersTheCompany(t *testing.T) {
	q, lost := testQueue(2)
	for i := range 5 {
		q.put(epoch, on("acme", fmt.Sprint(i), 1))
	}
	q.put(epoch, on("bolt", "x", 1))
	q.put(epoch, on("acme", "0", 2)) // merges, so it needs no room
	if n, _ := q.length(epoch); n != 2 {
		t.Errorf("%d entries, want 2", n)
	}
	companies, all := q.takeLost()
	if len(companies) != 2 || all || *lost != 2 {
		t.Errorf("lost %v, all %t, counted %d; want acme and bolt, counted once each", companies, all, *lost)
	}
	if again, _ := q.takeLost(); len(again) != 0 {
		t.Errorf("lost %v again", again)
	}
}

func TestQueueForgetsNoCompanyWhenVeryManyAreLost(t *testing.T) {
	q, _ := testQueue(1)
	for i := range maxLost + 2 {
		q.put(epoch, on(fmt.Sprint(i), "x", 1))
	}
	if companies, all := q.takeLost(); len(companies) != maxLost || !all {
		t.Fatalf("%d companies, all %t; want %d and all", len(companies), all, maxLost)
	}
}

func TestCompaniesTakeTurns(t *testing.T) {
	q, _ := testQueue(100)
	for i := range 20 {
		q.put(epoch, on("large", fmt.Sprint(i), 1))
	}
	q.put(epoch, on("small", "x", 1))
	first, _ := q.take(epoch, 5)
	second, _ := q.take(epoch, 5)
	if len(first) != 5 || second[0].company != "small" {
		t.Fatalf("took %v, then %v; want the small company in the second batch", first, second)
	}
}

func TestPuttingAgainAllocatesNothing(t *testing.T) {
	q, _ := testQueue(10)
	one := on("acme", "anna", 1)
	q.put(epoch, one)
	if n := testing.AllocsPerRun(100, func() { q.put(epoch, one); q.signal() }); n != 0 {
		t.Fatalf("%v allocations for a punch of an employee who waits, want 0", n)
	}
}
