package httpapi

import (
	"cmp"
	"slices"

	"github.com/go-json-experiment/json"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/internal/files/undo"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/node/roster"
	"github.com/punchclock/punchclock/node/terminal"
	"github.com/punchclock/punchclock/node/timesheet"
	"github.com/punchclock/punchclock/region"
)

const (
	// maxCompared bounds the stored punches, corrections and badges that are held to compare a file with. A file of one
	// day is compared with five.
	maxCompared = 10 * maxFilePunches
	// comparedPage is how many corrections or badges are read at once.
	comparedPage = 5000
	// maxDetails keeps a response within what the Go client reads.
	maxDetails = 10_000
	// maxDetailDays is the range of the list of receipts too.
	maxDetailDays = 62
)

// wireEarlier says what earlier imports mean for a file.
type wireEarlier struct {
	Overlaps    []undo.Overlap    `json:"overlaps,omitempty"`
	Corrections []undo.Correction `json:"corrections,omitempty"`
	Counting    int               `json:"counting,omitzero"`
	Undecided   int               `json:"undecided,omitzero"`
	Unlabelled  int               `json:"unlabelled,omitzero"`
	BesideLive  []int             `json:"beside_live,omitempty"`
}

func (w *wireEarlier) add(step undo.Step) {
	w.Corrections = append(w.Corrections, step.Corrections...)
	if step.Waits {
		w.Undecided++
	}
}

// punchDetails answers GET /v1/employees/{employee}/punch-details.
func (a *API) punchDetails(c *call) (reply, error) {
	employee, err := a.authorizeRead(c)
	if err != nil {
		return reply{}, err
	}
	p := c.parameters("from", "to")
	from, hasFrom := p.date("from")
	to, hasTo := p.date("to")
	if p.err != nil {
		return reply{}, p.err
	}
	if !hasFrom || !hasTo || to < from || to-from >= maxDetailDays {
		return reply{}, punch.InvalidField("to", "from and to must be the first and the last of 1 to %d dates", maxDetailDays)
	}
	days := make(map[string][]attendance.Date)
	for day := from; day <= to; day++ {
		days[employee] = append(days[employee], day)
	}
	stored, err := a.storedPunches(c, days, maxDetails)
	if err != nil {
		return reply{}, err
	}
	slices.SortFunc(stored[employee], func(a, b undo.Stored) int { return slices.Compare(a.ID[:], b.ID[:]) })
	return c.answerDerived(map[string][]undo.Stored{"punches": stored[employee]}, 0)
}

func (a *API) storedPunches(c *call, days map[string][]attendance.Date, limit int) (map[string][]undo.Stored, error) {
	var list []punch.Request
	err := a.store.AtHome(c.ctx, c.caller.Company, func(home string) (err error) {
		list, err = a.store.PunchDetails(c.ctx, home, c.caller.Company, days, limit)
		return err
	})
	stored := make(map[string][]undo.Stored)
	for i := range list {
		p := &list[i]
		stored[p.Employee] = append(stored[p.Employee], undo.Stored{ID: attendance.ID(p.ID), Kind: p.Kind, At: p.At.UTC(), Source: p.Source, Job: p.Job})
	}
	return stored, err
}

// compareFile compares a file with earlier imports, and gives its punches the ids under which they are to be sent.
func (a *API) compareFile(c *call, f *punchFile, dropped []terminal.Punch, mode undo.Mode) (w wireEarlier, err error) {
	days := make(map[string][]attendance.Date)
	dates := timesheet.CorrectionQuery{From: attendance.MaxDate, To: attendance.MinDate, Limit: comparedPage}
	for _, p := range slices.Concat(f.punches, dropped) {
		from, to := undo.Around(p.At, p.At)
		dates.From = min(dates.From, from)
		dates.To = max(dates.To, to)
		for day := from; day <= to; day++ {
			days[p.Employee] = append(days[p.Employee], day)
		}
	}
	stored, err := a.storedPunches(c, days, maxCompared)
	if err != nil || len(stored) == 0 {
		return w, err
	}
	if err := a.store.require(withTimesheet | withRoster); err != nil {
		return w, err
	}
	var voids *undo.Voids
	err = a.store.AtHome(c.ctx, c.caller.Company, func(home string) error {
		voids = undo.New(f.cfg)
		if err := a.loadVoids(c, home, dates, voids); err != nil {
			return err
		}
		return a.loadHolders(c, home, voids)
	})
	if err != nil {
		return w, err
	}

	byEmployee := groupPunches(f.punches)
	droppedOf := groupPunches(dropped)
	for employee := range days {
		punches := byEmployee[employee]
		if f.isTimecard() {
			w.addComparison(voids, voids.Compare(punches, droppedOf[employee], stored[employee], mode))
		}
		w.revisit(voids, punches, stored[employee], mode)
	}
	for i, p := range f.punches {
		f.punches[i] = byEmployee[p.Employee][0]
		byEmployee[p.Employee] = byEmployee[p.Employee][1:]
	}
	slices.SortStableFunc(w.Overlaps, func(a, b undo.Overlap) int { return cmp.Compare(a.Line, b.Line) })
	slices.Sort(w.BesideLive)
	return w, nil
}

func groupPunches(punches []terminal.Punch) map[string][]terminal.Punch {
	byEmployee := make(map[string][]terminal.Punch)
	for _, p := range punches {
		byEmployee[p.Employee] = append(byEmployee[p.Employee], p)
	}
	return byEmployee
}

func (w *wireEarlier) addComparison(voids *undo.Voids, found undo.Comparison) {
	w.Overlaps = append(w.Overlaps, found.Overlaps...)
	w.BesideLive = append(w.BesideLive, found.BesideLive...)
	w.Unlabelled += found.Unlabelled
	for i := range found.Stale {
		w.add(voids.Supersede(&found.Stale[i]))
	}
}

// revisit takes back or restores those of an employee's punches that are already recorded.
func (w *wireEarlier) revisit(voids *undo.Voids, punches []terminal.Punch, stored []undo.Stored, mode undo.Mode) {
	recorded := undo.ByID(stored)
	for i := range punches {
		p := &punches[i]
		if !recorded[p.ID].Same(p) {
			continue
		}
		if !voids.Voided(p) {
			w.Counting++
		}
		if mode == undo.Undo {
			w.add(voids.TakeBack(p))
		} else {
			w.add(voids.Restore(p))
		}
	}
}

func (a *API) loadVoids(c *call, home string, q timesheet.CorrectionQuery, voids *undo.Voids) error {
	for range maxCompared / comparedPage {
		list, err := a.store.Corrections(c.ctx, region.Name(home), c.caller.Company, q)
		voids.AddCorrections(list)
		if err != nil || len(list) < q.Limit {
			return err
		}
		q.After = list[len(list)-1].ID
	}
	return punch.Errorf(punch.TooLarge, "the file's dates have more than %d corrections; split it, or use punchclock punches import", maxCompared)
}

func (a *API) loadHolders(c *call, home string, voids *undo.Voids) error {
	q := roster.Query{Company: c.caller.Company, Kind: roster.Badges, Limit: comparedPage}
	for range maxCompared / comparedPage {
		page, _, err := a.store.RosterPage(c.ctx, home, q, board.Look{Fresh: true})
		if err != nil {
			return err
		}
		for _, entry := range page.Entries {
			var badge undo.Badge
			if err := json.Unmarshal(entry, &badge); err != nil {
				return err
			}
			voids.AddBadges(badge)
		}
		if q.After = page.Next; len(q.After) == 0 {
			return nil
		}
	}
	return punch.Errorf(punch.TooLarge, "the company has more than %d badges; use punchclock punches import", maxCompared)
}
