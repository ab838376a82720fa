// Package board defines the views of attendance that people read: the board of a date, days and timesheets. It also works
// out up to which time they are complete. It does no I/O and derives no days: package store reads the rows, package api serves
// the requests, and attendance derives the days.
package board

import (
	"fmt"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

// Scope says whose attendance is read. An empty field does not restrict it.
type Scope struct {
	Company  string
	Among    Selection
	Employee string
}

// Look says how fresh the data of a read must be, and where it may come from.
type Look struct {
	// Fresh asks for the present rows instead of rows that are some seconds old.
	Fresh bool
	// Nearby lets a local standby serve a Fresh read once it has caught up with the primary. The rows are the same.
	Nearby bool
}

// Query asks for a page of the board of one date, in the order of the employees' ids.
type Query struct {
	Scope
	Date    attendance.Date
	Status  attendance.Status // empty: every status
	Late    bool              // only employees who came late, whatever their status
	Unknown bool              // only employees who are not in the roster
	Search  string            // part of a name or of an id, in any case; empty: everyone
	After   string            // the last employee of the page before
	Limit   int

	Exceptions bool // only employees whose day has an exception
}

// CacheKey returns a text that differs for any two queries that may have different results.
func (q Query) CacheKey() string { return fmt.Sprintf("%#v", q) }

// Row is an employee on the board. Employees that have punched and are not in the roster have no name.
type Row struct {
	Employee string
	Name     string
	Team     string
	Rostered bool
	Day      *attendance.Day // nil while the date has not been folded
	Revision int64
}

// Page is a page of the board.
type Page struct {
	Rows []Row
	More bool
}

// Counts are the numbers of employees on a date.
type Counts struct {
	ByStatus map[attendance.Status]int
	Late     int // came late, whatever their status
	// NotFolded counts employees of the roster whose day has not been derived yet. Their status is not known.
	NotFolded int
}

// Span asks for the days of employees from one date to another, in the order of their ids and dates.
type Span struct {
	Scope
	From, To attendance.Date
	After    string // the last employee of the page before
	Limit    int    // of employees
}

// StoredDay is a day with its revision number.
type StoredDay struct {
	attendance.Day
	Revision int64
}

// Person is an employee with the days of a span.
type Person struct {
	Employee    string
	Name        string
	Team        string
	Days        []StoredDay
	Adjustments []Adjustment
	Zone        string // as in Member, on the last date; read only when the span names the employee
	Site        string // on the last date; read only for timesheets
}

// Adjustment is a later change to a day of a closed period, which is paid in an open period.
type Adjustment struct {
	Period   string // the period that pays it
	WorkDate attendance.Date
	Document []byte // JSON
	MadeAt   time.Time
}

// Source is a terminal or a program that records punches.
type Source struct {
	Name        string
	LastContact time.Time
	ReportedAt  time.Time // when it last reported its waiting punches; zero if it never has
	Waiting     int
	Oldest      time.Time // the time of the oldest waiting punch
	ClockOffset *time.Duration
}

// CompleteUntil returns the time up to which all punches of the source have arrived.
func (s *Source) CompleteUntil() time.Time {
	if s.Waiting > 0 && s.Oldest.Before(s.LastContact) {
		return s.Oldest
	}
	return s.LastContact
}

// MayHold returns the names of the sources that have reported waiting punches from before a time, or that have been silent since
// before it. A source that was heard within the last hour and has reported nothing is taken to be up to date.
func MayHold(sources []Source, before, now time.Time) (names []string) {
	for i := range sources {
		s := &sources[i]
		silent := s.Expected(now) && now.Sub(s.LastContact) > time.Hour
		if (s.Waiting > 0 || silent) && s.CompleteUntil().Before(before) {
			names = append(names, s.Name)
		}
	}
	return names
}

// forgetAfter is how long readers wait for a silent source that has reported no waiting punches. Without a limit, a
// terminal that was taken away would keep every date incomplete forever. The limit covers a month and the following month
// in which it is paid, because a terminal without a network cannot report that it holds punches. A source that is known
// to hold punches is never forgotten.
const forgetAfter = 62 * 24 * time.Hour

// RestoreSource is the name of the artificial source that stands for the punches lost by restoring a backup.
//
// After a restore, each company gets a source of this name that has been silent since the backup. Everything that waits
// for silent terminals therefore waits for the lost punches too. Phones do not report when they have resent their punches, so
// only a person can end the wait, by retiring the source. Like any silent source it is forgotten after two months.
// Its LastContact is the time of the backup, and its ReportedAt that of the restore.
const RestoreSource = "restored-backup"

// MoveSource is the name of the artificial source that a company has while it moves to another region. It is not stored. No day
// is folded during a move, so everything that waits for silent terminals must wait for the move too.
const MoveSource = "company-move"

// Expected reports whether readers wait for the source at a time.
func (s *Source) Expected(at time.Time) bool {
	return s.Waiting > 0 || s.Name == MoveSource || at.Sub(s.LastContact) < forgetAfter || (s.Name == RestoreSource && at.Sub(s.ReportedAt) < forgetAfter)
}

// Completeness says up to which time a range of dates is complete, and which sources are still outstanding.
type Completeness struct {
	// Until is the time up to which every source has reported, at most the end of the dates. Without a source it is the present.
	Until time.Time
	// Complete says that nothing of the dates is outstanding: they are over, and every source has reported since.
	Complete bool
	// Apart is the time up to which all sources but the outstanding ones have reported.
	Apart time.Time
	// Outstanding lists the sources that hold the dates back, the longest silence first.
	Outstanding []Source
}

// Contact is what a node has heard from a source since it last wrote that source to the database.
type Contact struct {
	Company, Source string
	LastContact     time.Time
	// ReportedAt is zero if the contact includes no report of waiting punches. Waiting, Oldest and ClockOffset come from
	// that report.
	ReportedAt  time.Time
	Waiting     int
	Oldest      time.Time
	ClockOffset *time.Duration
	// Reporter is the credential that made the contact. A source is bound to its first reporter, and contacts from other
	// reporters are ignored. A contact with the zero Reporter is accepted for any source and does not bind it.
	Reporter Actor
}

// Company holds the data that every response about a company's attendance needs.
type Company struct {
	Settings []attendance.Settings // in the order of their dates, at least one
	Upgrades []attendance.Upgrade
	Sources  []Source
}

// On returns the settings in force on a date.
func (c *Company) On(d attendance.Date) attendance.Settings {
	current := c.Settings[0]
	for _, s := range c.Settings[1:] {
		if s.EffectiveFrom <= d {
			current = s
		}
	}
	return current
}

// Member is what the roster says of an employee.
type Member struct {
	Team string
	Zone string // the employee's own, or else the site's; empty: the company's
	// Site is today's, and NextSite the one to which the employee is about to move.
	Site, NextSite string
}
