package timesheet

import (
	"cmp"
	"context"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

// lateDates is how many dates one query of the lateScan covers, unless a query has failed.
const lateDates = 7

// lateScan finds unfolded punches that were recorded recently, but whose dates are too old for the missedScan. They come
// from imports and from devices that were offline, and they often belong to a pay period that is about to be paid.
//
// No index orders punches by the time of their recording, so the scan reads all punches of the last fillBack dates. That
// is too expensive for a routine check. It therefore runs only for companies whose queued folds may have been lost: when
// the cluster's membership has changed, when a company has arrived, and when this node's queue has dropped a company.
//
// For a company that was inherited with the note of a pass, the scan replaces the first pass. It then covers the current
// dates too, and all punches that were recorded since the note.
type lateScan struct {
	waiting   map[string]time.Time // when the company's noted pass began, or zero
	companies []string             // those that are being scanned
	since     time.Time            // the earliest of their noted passes, or zero
	to, dates attendance.Date      // the last date of their next query, and the number of its dates
	began     time.Time            // when their scan began
	pause     time.Time            // no query runs before this time
}

func (l *lateScan) add(company string) { l.addSince(company, l.waiting[company]) }

func (l *lateScan) addSince(company string, noted time.Time) {
	if l.waiting == nil {
		l.waiting = make(map[string]time.Time)
	}
	l.waiting[company] = noted
}

func (l *lateScan) busy() bool { return len(l.waiting) > 0 || len(l.companies) > 0 }

// begin starts the scan of the next companies. Without a note, it begins with the date before those of the missedScan.
func (l *lateScan) begin(today attendance.Date) {
	l.to = today - missedDatesBack - 1
	l.dates = lateDates
	l.since = time.Time{}
	for company, noted := range l.waiting {
		if len(l.companies) == missedGroup {
			break
		}
		l.companies = append(l.companies, company)
		delete(l.waiting, company)
		if !noted.IsZero() && (l.since.IsZero() || noted.Before(l.since)) {
			l.since = noted
			l.to = today + ahead
			l.dates = ahead + recentBack + 1
		}
	}
}

// lateStep runs at most one query of the scan. Whatever exceeds maxMissed is left to the passes over all dates.
func (s *sweeper) lateStep(ctx context.Context, now time.Time) (worked bool, err error) {
	l := &s.late
	today := attendance.DateOf(now.UTC())
	if len(l.companies) == 0 {
		l.begin(today)
		l.began = now
	}
	backlog, _ := s.w.queue.backlog(now)
	if len(l.companies) == 0 || now.Before(l.pause) || backlog > s.w.f.cfg.MaxChunk {
		return false, nil
	}

	began := time.Now()
	punches := Recorded{From: l.to - l.dates + 1, To: l.to, After: cmp.Or(l.since, now).Add(-missedBack), Until: now}
	if !l.since.IsZero() && l.to < today-recentBack {
		// A pass at midnight does not cover these dates, so it may have overlooked punches that a stuck node had queued.
		punches.After = l.since.Add(-24 * time.Hour)
	}
	found, err := s.queueUnfolded(ctx, l.companies, punches, now)
	if !l.since.IsZero() && (err != nil || found == maxMissed) {
		// The scan cannot vouch for these companies, so they get the pass that their notes would have saved.
		for _, name := range l.companies {
			if s.owns(name) {
				s.startOver(s.companies[name], now)
			}
		}
		l.companies = nil
		return true, err
	}
	if err != nil {
		if l.dates == 1 && time.Since(began) > s.w.f.cfg.PollEvery {
			l.pause = now.Add(time.Since(began) + routinePause) // so that repeated timeouts leave the sweep time for its other work
		}
		l.dates = max(1, l.dates/2) // the query may have timed out
		if now.Sub(l.began) > missedBack {
			l.companies = nil // the punches that the scan was looking for no longer count as recent
		}
		return true, err
	}
	l.to -= l.dates
	if l.to < today-fillBack {
		l.companies = nil
	}
	return true, nil
}
