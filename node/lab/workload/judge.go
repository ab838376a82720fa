package workload

import (
	"fmt"
	"maps"
	"net/http"
	"reflect"
	"slices"
)

// The functions in this file compare what users were told with what is stored. They do no I/O.

// judgeWrites compares a company's writes with its inventory. Sessions are left to judgeSession, and errands to judgeFact.
func judgeWrites(company string, writes []Write, stored inventory) (found []Violation) {
	unsent := maps.Clone(stored)
	for _, w := range writes {
		if w.Kind == SignIn || w.Kind == SignOut || w.leaves != nil {
			continue
		}
		it := item{w.Kind, w.Key}
		delete(unsent, it)
		detail := fmt.Sprintf("is stored %d times", stored[it])
		switch {
		case w.Outcome == Acknowledged && stored[it] != 1:
			found = append(found, w.violates(ExactlyOnce, detail))
		case w.Outcome == Refused && stored[it] > 0:
			found = append(found, w.violates(RefusedIsAbsent, detail))
		case stored[it] > 1:
			found = append(found, w.violates(AtMostOnce, detail))
		}
	}
	for it, n := range unsent {
		if n > 0 {
			found = append(found, Violation{Rule: NothingInvented, Company: company, Detail: fmt.Sprintf("nobody sent the %s %s", it.kind, it.key)})
		}
	}
	return found
}

// judgeSession compares a node's response to a token with the last write about that token.
func judgeSession(last Write, node string, got response) []Violation {
	detail := fmt.Sprintf("was %s, but %s responds to its token with %s", last.Outcome, node, got)
	refused := got.status == http.StatusUnauthorized
	switch {
	case last.Kind == SignIn && last.Outcome == Acknowledged && !got.ok():
		return []Violation{last.violates(ExactlyOnce, detail)}
	case last.Kind == SignIn && last.Outcome == Refused && !refused:
		return []Violation{last.violates(RefusedIsAbsent, detail)}
	case last.Kind == SignOut && last.Outcome == Acknowledged && !refused:
		return []Violation{last.violates(EndedStaysEnded, detail)}
	default:
		return nil
	}
}

// differentDays names the days between two dates whose last version in the feed is not the exported one.
func differentDays(feed []change, exported []object, from, to string) (names []string) {
	consumed := make(map[string]object)
	for _, ch := range feed {
		if ch.Kind == "day" && from <= ch.Date && ch.Date <= to {
			consumed[ch.Date+" "+ch.Employee] = ch.Document
		}
	}
	for _, row := range exported {
		name := fmt.Sprint(row["date"], " ", row["employee"])
		if !reflect.DeepEqual(consumed[name], row["day"]) {
			names = append(names, name)
		}
		delete(consumed, name)
	}
	return append(names, slices.Sorted(maps.Keys(consumed))...)
}

// misdelivered returns the numbers of the changes that were not delivered, or that any delivery gave another content.
func misdelivered(feed, deliveries []change) (numbers []int64) {
	bySeq := make(map[int64][]change)
	for _, d := range deliveries {
		bySeq[d.Seq] = append(bySeq[d.Seq], d)
	}
	for _, ch := range feed {
		differs := func(d change) bool { return !reflect.DeepEqual(d, ch) }
		if len(bySeq[ch.Seq]) == 0 || slices.ContainsFunc(bySeq[ch.Seq], differs) {
			numbers = append(numbers, ch.Seq)
		}
	}
	return numbers
}
