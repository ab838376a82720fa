package timesheet

import (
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
type lateScan struct {
	waiting   map[string]bool
	companies []string        // those that are being scanned
	to, dates attendance.Date // the last date of their next query, and the number of its dates
	began     time.Time       // when their scan began
	pause     time.Time       // no query runs before this time
}

func (l *lateScan) add(company string) {
	if l.waiting == nil {
		l.waiting = make(map[string]bool)
	}
	l.waiting[company] = true
}

// begin starts the scan of the next companies, with the date before those of the missedScan.
func (l *lateScan) begin(today attendance.Date) {
	for company := range l.waiting {
		if len(l.companies) == missedGroup {
			break
		}
		l.companies = append(l.companies, company)
		delete(l.waiting, company)
	}
	l.to = today - missedDatesBack - 1
	l.dates = lateDates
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
	_, err = s.queueUnfolded(ctx, l.companies, Recorded{From: l.to - l.dates + 1, To: l.to, After: now.Add(-missedBack), Until: now}, now)
	l.pause = now.Add(s.pauseUnderPressure(began))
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
