package costs

import (
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/lab/visit"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// rushSize people arrive, one every rushGap, which makes about 300 a second. The last press is committed before the
	// first fold is due, so presses and folds can be counted apart.
	rushSize = 240
	// The gap is a prime number of microseconds, so that no request arrives at the very moment at which a batch begins.
	rushGap = 3301 * time.Microsecond
	// foldsDone is long enough for the folder to have emptied its queue.
	foldsDone = 2 * time.Second
)

// countRush counts the morning of rushSize people: the reads of their visits, their presses, and the folds of their days.
// The managers come first and are not counted, so that the node has prepared its statements and knows all rules.
func countRush(t *testing.T, m *meter, n *node) {
	managers, staff := arrivals()
	n.awaitPolls()
	arrive(n, visitsOf(t, managers))
	arrive(n, pressesOf(t, managers))

	n.awaitPolls()
	visits := visitsOf(t, staff)
	m.measure(t, "visits", func() { arrive(n, visits) })
	for i, e := range visits {
		checkVisit(t, e, staff[i])
	}

	presses := pressesOf(t, staff)
	m.measure(t, "presses", func() { arrive(n, presses) })
	for _, e := range presses {
		e.body(t, http.StatusCreated)
	}
	expectWorking(t, m, "before the folds", len(managers))

	m.measure(t, "folds", func() { time.Sleep(foldsDone) })
	expectWorking(t, m, "after the folds", len(managers)+len(staff))
}

// arrivals returns all managers, and rushSize other people in a fixed random order.
func arrivals() (managers, staff []int) {
	for company := range companies {
		managers = append(managers, managerOf(company))
	}
	staff = rand.New(rand.NewPCG(1, 0)).Perm(people)
	staff = slices.DeleteFunc(staff, func(person int) bool { return slices.Contains(managers, person) })
	return managers, staff[:rushSize]
}

// arrive sends requests at the pace of the rush, and waits for their responses. The product's own batchers decide which
// of them share a statement.
func arrive(n *node, requests []exchange) {
	var running sync.WaitGroup
	for _, e := range requests {
		running.Go(func() { e.sendTo(n) })
		time.Sleep(rushGap)
	}
	running.Wait()
	synctest.Wait()
}

func visitsOf(t *testing.T, persons []int) (list []exchange) {
	for _, person := range persons {
		list = append(list, newExchange(t, person, http.MethodGet, visit.Read(person, morning), ""))
	}
	return list
}

func pressesOf(t *testing.T, persons []int) (list []exchange) {
	for _, person := range persons {
		id := punch.IDAt(time.Now())
		binary.BigEndian.PutUint64(id[8:], 1<<63|uint64(person)) // instead of random bits; 1<<63 is the UUID's variant
		binary.BigEndian.PutUint16(id[6:], 0x7000)               // the UUID's version
		body := fmt.Sprintf(`{"id": %q, "employee": %q, "kind": "in"}`, id, employeeID(person))
		list = append(list, newExchange(t, person, http.MethodPost, visit.Press, body))
	}
	return list
}

func checkVisit(t *testing.T, e exchange, person int) {
	var got struct {
		Name string `json:"name"`
		Days []struct {
			Sessions []struct{} `json:"sessions"`
		} `json:"days"`
		Latest []struct{} `json:"latest_punches"`
	}
	e.decode(t, &got)
	expect(t, e, "the name", got.Name, "Employee "+employeeID(person))
	expect(t, e, "the days that the phone lacks", len(got.Days), 2)
	workedYesterday := len(got.Days) > 0 && len(got.Days[0].Sessions) > 0
	expect(t, e, "whether it has punches", len(got.Latest) > 0, workedYesterday)
}

func expectWorking(t *testing.T, m *meter, when string, want int) {
	got := queryValue[int](t, m.admin, `SELECT count(*) FROM days WHERE work_date = $1 AND status = $2`, today.Time(), attendance.Working)
	if got != want {
		t.Errorf("%s, the stored days show %d people at work, want %d", when, got, want)
	}
}
