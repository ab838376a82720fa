package change

import (
	"fmt"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/table"
)

// SlotIDs are the ids under which absences without an id of their own are stored. An employee needs up to four on one
// date, because the date can have either a full day or one absence of each other part.
//
// Earlier releases stored an absence of any part under the empty id. A slot therefore does not imply a part, and an
// imported entry is compared with the contents of all slots. An entry cannot name the ids that consist of spaces, because
// imports trim their fields.
var SlotIDs = [4]string{"", " ", "  ", "   "}

// slots holds the absences without an id that one employee has on one date. A free slot has the zero value.
type slots [len(SlotIDs)]attendance.Absence

// Absences imports absences. An absence with an id replaces the absence that has the same id and date. An absence without
// an id replaces the absences without an id that it overlaps, and unless it is already stored, it also replaces approved
// leave of another kind. Sickness always replaces approved leave, but leaves out the time that an unpaid absence covers.
type Absences []roster.Absence

func (list Absences) needs() (n Needs, _ error) {
	for i := range list {
		n.Absences = append(n.Absences, fold.Span{Employee: list[i].Employee, From: list[i].Date, To: list[i].Date})
		n.Entries = append(n.Entries, list[i].Employee)
	}
	n.People = n.Entries
	n.Documents = []DocumentKey{{Name: AllowancesDocument}}
	return n, nil
}

func (list Absences) decide(d *decision) error {
	policy, err := d.stored.policy("")
	if err != nil {
		return err
	}
	index := d.stored.entryIndex()
	unpaid := d.unpaidLeave()
	for i := range list {
		a := &list[i]
		d.entry(a.Employee, func() roster.Outcome {
			if !a.Remove && !d.next.hasAbsence(a.Employee, a.ID, a.Absence) {
				if err := d.checkAccount(&policy, a.Employee, a.Absence); err != nil {
					return roster.Outcome{Err: err}
				}
			}
			o := d.putBesideUnpaid(*a, unpaid)
			if opening := d.recentOpening(a, index); opening != nil && o.State == roster.Created {
				o.Remark(table.AfterOpening, "is deducted from the opening balance of %s; if that balance has deducted it already, raise the balance first", opening.Date)
			}
			return o
		})
	}
	return d.recountLeave()
}

// movingInDays is how long after the date of an opening balance a company is taken to be moving in. Leave that it imports in
// that time may have been booked before, and then the other program's balance may have deducted it.
const movingInDays = 62

// recentOpening returns the opening balance of a company that is moving in, if an absence is deducted from it.
func (d *decision) recentOpening(a *roster.Absence, index entryIndex) *ledger.Entry {
	for _, e := range d.stored.entriesOf(a.Employee, index) {
		recent := e.Type == ledger.Opening && d.today-movingInDays <= e.Date
		if recent && e.Date <= a.Date && a.Date < e.Date+daysInYear && ledger.TypeOf(a.Kind, []string{e.Kind}) == e.Kind {
			return &e
		}
	}
	return nil
}

func (d *decision) putBesideUnpaid(a roster.Absence, unpaid *unpaidLeave) roster.Outcome {
	const note = "falls into unpaid leave, which stays unpaid; to pay the sickness, remove that leave first"
	if a.Remove {
		return d.putAbsence(&a)
	}
	entered := a.Absence
	a.Absence = unpaid.beside(a.Employee, a.ID, entered)
	if a.Kind == "" {
		return roster.Outcome{State: roster.Unchanged, Findings: []table.Finding{table.Found("date", "is left out, because it "+note)}}
	}
	o := d.putAbsence(&a)
	if a.Absence != entered {
		o.Remark("date", "partly "+note)
	}
	ids := SlotIDs[:]
	if a.ID != "" {
		ids = []string{a.ID}
	}
	for _, id := range ids {
		unpaid.note(DayKey{a.Employee, a.Date, id})
	}
	return o
}

func (d *decision) putAbsence(a *roster.Absence) (o roster.Outcome) {
	if a.ID != "" {
		key := DayKey{a.Employee, a.Date, a.ID}
		next := a.Absence
		next.Standard = d.next.Absences[key].Standard // files have no such column, so the stored value stays
		o = set(d.next.Absences, key, next, a.Remove, nil)
	} else {
		var s slots
		for n, id := range SlotIDs {
			s[n] = d.next.Absences[DayKey{a.Employee, a.Date, id}]
		}
		o = s.apply(a)
		for n, id := range SlotIDs {
			set(d.next.Absences, DayKey{a.Employee, a.Date, id}, s[n], s[n].Kind == "", nil)
		}
	}
	if !a.Remove && ((a.ID == "" && o.State != roster.Unchanged) || a.Kind == leave.Sick) && d.replaceLeave(a.Employee, a.Absence) {
		o.State = roster.Changed
		o.Remark(replacing(a), "replaces approved leave")
	}
	return o
}

// apply frees the slots that the entry overlaps, and then stores the entry unless it is a removal. The outcome's finding
// names each different absence that is lost as a result. A removal of the full day does not remove a partial absence of
// another kind, because a line that merely leaves out the part also means the full day.
func (s *slots) apply(a *roster.Absence) roster.Outcome {
	outcome := roster.Outcome{State: roster.Created}
	free := len(s) - 1
	verb := "replaces"
	if a.Remove {
		outcome.State = roster.Unchanged
		verb = "removes"
	}
	var notes []string
	for n, held := range s {
		switch {
		case held.Kind == "":
		case !held.Part.Overlaps(a.Part):
			continue
		case held == a.Absence && !a.Remove && outcome.State == roster.Created:
			outcome.State = roster.Unchanged
			free = n
		case a.Remove && a.Part == attendance.Full && held.Part != a.Part && held.Kind != a.Kind:
			notes = append(notes, fmt.Sprintf("does not remove %q (%s)", held.Kind, held.Part))
			continue
		default:
			outcome.State = roster.Changed
			if held != a.Absence {
				notes = append(notes, fmt.Sprintf("%s %q (%s)", verb, held.Kind, held.Part))
			}
		}
		s[n] = attendance.Absence{}
		free = min(free, n)
	}
	if !a.Remove {
		s[free] = a.Absence
	}
	if notes != nil {
		outcome.Remark(replacing(a), "%s", strings.Join(notes, " and "))
	}
	return outcome
}

// replacing returns the code for an entry that takes another absence away. For a removal that is its purpose, and for sickness it is the rule.
func replacing(a *roster.Absence) table.Code {
	if a.Remove || a.Kind == leave.Sick {
		return "date"
	}
	return table.ReplacesLeave
}
