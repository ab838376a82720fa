package report

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"
)

// change is one line of the report. By is an id, because its person's name may come later in the file.
type change struct {
	What string `json:",omitempty"`
	By   string `json:",omitempty"`
	Rest string `json:",omitempty"`
}

// fact is a punch or a correction. Its Key differs between two versions if the fact does, whatever their time zones.
type fact struct {
	Key   string
	Lines []change
}

// version is one statement in words.
type version struct {
	Hours       string
	Unchecked   bool
	Days        map[string]string // the hours by date
	Punches     []fact
	Corrections []fact
	Requests    []fact            // the corrections without their decisions, which may follow in a later version
	Plan, Rules string            // digests
	Sites       map[string]string // the digest of each version of a site
	Details     []change
}

// notIn returns the lines of the facts that others lacks, each behind a prefix.
func notIn(facts, others []fact, prefix string) (list []change) {
	known := make(map[string]bool, len(others))
	for _, f := range others {
		known[f.Key] = true
	}
	for _, f := range facts {
		if known[f.Key] {
			continue
		}
		for _, c := range f.Lines {
			c.What = prefix + c.What
			list = append(list, c)
		}
	}
	return list
}

// hasOtherRules compares only the sites that both versions list.
func (v *version) hasOtherRules(before *version) bool {
	for name, was := range before.Sites {
		if is, listed := v.Sites[name]; listed && is != was {
			return true
		}
	}
	return v.Rules != before.Rules
}

// since lists what has changed since the version before. It returns nothing for a statement that a second closing repeats.
func (v *version) since(before *version, sealedAt time.Time) []change {
	var list []change
	dates := maps.Clone(v.Days)
	maps.Copy(dates, before.Days)
	for _, date := range slices.Sorted(maps.Keys(dates)) {
		was := cmp.Or(before.Days[date], noHours)
		if is := cmp.Or(v.Days[date], noHours); is != was {
			list = append(list, change{What: fmt.Sprintf("  %s: now %s (before: %s)", date, is, was)})
		}
	}
	list = slices.Concat(list,
		notIn(before.Punches, v.Punches, "  No longer in the record: "), notIn(v.Punches, before.Punches, "  New in the record: "),
		notIn(before.Requests, v.Requests, "  No longer in the record: "), notIn(v.Corrections, before.Corrections, "  "))
	if v.Plan != before.Plan {
		list = append(list, change{What: "  The planned work, time off or employment changed; the file does not say by whom"})
	}
	if v.hasOtherRules(before) {
		list = append(list, change{What: "  The pay rules, work patterns or holidays changed; the file does not say by whom"})
	}
	if len(list) == 0 {
		return nil
	}
	hours := "still " + v.Hours
	if v.Hours != before.Hours {
		hours = fmt.Sprintf("now %s (before: %s)", v.Hours, before.Hours)
	}
	return slices.Insert(list, 0, change{What: "Changed after closing, sealed on " + moment(sealedAt) + ": " + hours})
}
