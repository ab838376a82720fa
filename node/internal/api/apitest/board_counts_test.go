package apitest

import (
	"fmt"
	"maps"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
)

// boardCounts is the part of a board that may come from stored counts.
type boardCounts struct {
	Counts    map[string]int `json:"counts"`
	Late      int            `json:"late"`
	NotFolded int            `json:"not_folded"`
}

// countsAndRows returns the counts of a board, and what the rows of all its pages add up to.
func (s *Shop) countsAndRows(date string) (counts, rows boardCounts) {
	s.T.Helper()
	rows.Counts = make(map[string]int)
	for cursor := ""; ; {
		page := Call[struct {
			Next      string `json:"next"`
			Employees []struct {
				Status string `json:"status"`
				Folded bool   `json:"folded"`
				Late   int    `json:"late_seconds"`
			} `json:"employees"`
		}](s, s.Token, "GET /v1/days?fresh=1&limit=500&date="+date+cursor, nil, 200)
		for _, row := range page.Employees {
			if row.Folded {
				rows.Counts[row.Status]++
			} else {
				rows.NotFolded++
			}
			if row.Late > 0 {
				rows.Late++
			}
		}
		if page.Next == "" {
			return Call[boardCounts](s, s.Token, "GET /v1/days?fresh=1&limit=1&date="+date, nil, 200), rows
		}
		cursor = "&cursor=" + page.Next
	}
}

// awaitBoard waits until the folds have brought a board's rows into a state and its counts are stored, and then compares the
// counts with the rows.
func (s *Shop) awaitBoard(what, date string, done func(rows boardCounts) bool) {
	s.T.Helper()
	conn, err := pgx.Connect(s.T.Context(), s.Env.DatabaseURL(home))
	s.must(err)
	defer func() { s.must(conn.Close(s.T.Context())) }()
	state := func() (nextSeq int64, ready bool) {
		s.must(conn.QueryRow(s.T.Context(), `SELECT next_seq, strpos(coalesce(baseline, ''), $2) > 0 FROM timesheets WHERE company_id = $1`,
			s.Company, date).Scan(&nextSeq, &ready))
		return nextSeq, ready
	}
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(100 * time.Millisecond) {
		before, stored := state()
		counts, rows := s.countsAndRows(date)
		after, _ := state()
		agree := maps.Equal(counts.Counts, rows.Counts) && counts.Late == rows.Late && counts.NotFolded == rows.NotFolded
		if before == after && !agree {
			s.T.Fatalf("%s: the counts of %s are %+v, and the rows add up to %+v", what, date, counts, rows)
		}
		if before == after && stored && done(rows) {
			return
		}
		if time.Now().After(deadline) {
			s.T.Fatalf("%s: the rows of %s add up to %+v, and it is %t that their counts are stored", what, date, rows, stored)
		}
	}
}

// TestTheCountsOfALargeBoardAgreeWithItsRows has a person whose date differs from the company's for most of the day.
func TestTheCountsOfALargeBoardAgreeWithItsRows(t *testing.T) {
	t.Parallel()
	s := newFarShop(t)
	const people = 500
	today := s.DateIn(0)
	beginsTomorrow := func(id string) object { return object{"employee": id, "name": "New", "active_from": s.DateIn(1)} }
	s.Post("/v1/roster/employees", listOf(people, func(i int) object { return beginsTomorrow(fmt.Sprint("new-", i)) }))
	s.awaitBoard("at first", today, func(rows boardCounts) bool { return rows.NotFolded == people })

	s.Punch(s.Token, "ben", "in", s.At(1, 30))
	s.awaitBoard("after a late arrival", today, func(rows boardCounts) bool { return rows.Late == 1 })

	s.Post("/v1/roster/employees", beginsTomorrow("zoe"))
	s.awaitBoard("after a change that folds nothing", today, func(rows boardCounts) bool { return rows.NotFolded == people+1 })

	ahead := -11
	if _, offset := s.Now.Zone(); offset < 0 {
		ahead = 11
	}
	s.Post("/v1/roster/employees", object{"employee": "kai", "name": "Kai", "zone": fmt.Sprintf("Etc/GMT%+d", -ahead)})
	now := time.Now()
	kaisDate := now.In(time.FixedZone("", ahead*3600)).Format(time.DateOnly)
	s.awaitBoard("before the punch in another zone", kaisDate, func(boardCounts) bool { return true })
	s.Punch(s.Token, "kai", "in", now)
	s.awaitBoard("after the punch in another zone", kaisDate, func(rows boardCounts) bool { return rows.Counts["working"] > 0 })
	s.awaitBoard("at last", today, func(rows boardCounts) bool { return rows.Late == 1 })
}
