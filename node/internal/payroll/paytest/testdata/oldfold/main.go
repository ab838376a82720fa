// Command oldfold folds the timelines that the next release's TestReleasesPaidNoMore sends.
package main

import (
	"encoding/gob"
	"encoding/json"
	"log"
	"os"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/zone"
)

type request struct {
	Rules       []byte
	Zone        string
	Now         time.Time
	From, To    attendance.Date
	Employment  attendance.Employment
	Punches     []attendance.Punch
	Corrections []attendance.Correction
	Assignments []attendance.Assignment
	Absences    []attendance.Absence
	Shifts      []attendance.DatedShift
	Postings    []attendance.Posting
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func main() {
	in := gob.NewDecoder(os.Stdin)
	out := gob.NewEncoder(os.Stdout)
	for {
		var r request
		if in.Decode(&r) != nil {
			return
		}
		var set attendance.RuleSet
		check(json.Unmarshal(r.Rules, &set))
		rules, err := attendance.NewRules(set)
		check(err)
		t := attendance.Timeline{
			From: r.From, To: r.To, Rostered: true, Employment: r.Employment, Punches: r.Punches, Corrections: r.Corrections,
			Assignments: r.Assignments, Absences: r.Absences, Shifts: r.Shifts, Postings: r.Postings,
		}
		if r.Zone != "" {
			t.Location, err = zone.Load(r.Zone)
			check(err)
		}
		check(out.Encode(attendance.Fold(t, rules, r.Now)))
	}
}
