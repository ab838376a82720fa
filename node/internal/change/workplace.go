package change

import (
	"cmp"
	"encoding/json/v2"
	"fmt"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/text/names"
	"github.com/punchclock/punchclock/node/punch"
)

// workplaceFrom returns the sites and jobs that a record may name if it takes effect on a date. For a past date these are
// today's sites and jobs, so that a company can divide its past hours among sites that it has only just entered.
func (d *decision) workplaceFrom(date attendance.Date) *attendance.Workplace {
	date = max(date, d.today)
	w, known := d.workplaces[date]
	if !known {
		w = d.stored.settingsOn(date).Workplace
		d.workplaces[date] = w
	}
	return w
}

// catalog lists either the sites or the jobs of a workplace, so that the same code can look up both.
type catalog struct {
	kind    string
	entries []catalogEntry
}

type catalogEntry struct {
	id, name string
	retired  bool
}

func sitesOf(w *attendance.Workplace) catalog {
	c := catalog{kind: "site"}
	for i := 0; w != nil && i < len(w.Sites); i++ {
		c.entries = append(c.entries, catalogEntry{w.Sites[i].ID, w.Sites[i].Name, w.Sites[i].Retired})
	}
	return c
}

func jobsOf(w *attendance.Workplace) catalog {
	c := catalog{kind: "job"}
	for i := 0; w != nil && i < len(w.Jobs); i++ {
		c.entries = append(c.entries, catalogEntry{w.Jobs[i].ID, w.Jobs[i].Name, w.Jobs[i].Retired})
	}
	return c
}

func (c catalog) index(id string) int {
	return slices.IndexFunc(c.entries, func(e catalogEntry) bool { return e.id == id })
}

// exist refuses ids that are not in the catalog. It ignores empty ids, which mean that there is no site or job.
func (c catalog) exist(field string, ids ...string) error {
	for _, id := range ids {
		if id != "" && c.index(id) < 0 {
			return c.unknown(field, id)
		}
	}
	return nil
}

func (c catalog) unknown(field, text string) error {
	var known []string
	for _, e := range c.entries {
		known = append(known, e.id, e.name)
	}
	if near := names.Suggest(text, known); near != "" {
		return punch.InvalidField(field, "there is no %s %.64q; did you mean %q?", c.kind, text, near)
	}
	return punch.InvalidField(field, "there is no %s %.64q; add it under Settings first", c.kind, text)
}

// matches returns the entry whose id is text. If there is none, it returns the entries whose name differs from text only
// in case, accents and spacing, or whose id differs only in case. Retired entries are among these only if no others
// match.
func (c catalog) matches(text string) []catalogEntry {
	if i := c.index(text); i >= 0 {
		return c.entries[i : i+1]
	}
	fold := func(name string) string { return strings.Join(strings.Fields(names.Fold(name)), " ") }
	folded := fold(text)
	all := slices.DeleteFunc(slices.Clone(c.entries), func(e catalogEntry) bool {
		return fold(e.name) != folded && !strings.EqualFold(e.id, text)
	})
	if used := slices.DeleteFunc(slices.Clone(all), func(e catalogEntry) bool { return e.retired }); len(used) > 0 {
		return used
	}
	return all
}

// find returns the id of the entry that text names by id or by name. held lists the ids that the person already has,
// which she may keep even if they have been retired or removed.
func (c catalog) find(field, text string, held ...string) (string, error) {
	if text == "" || slices.Contains(held, text) {
		return text, nil
	}
	switch found := c.matches(text); {
	case len(found) == 0:
		return "", c.unknown(field, text)
	case len(found) > 1:
		return "", punch.InvalidField(field, "%.64q could be the %s %s or %s; write its id", text, c.kind, found[0].id, found[1].id)
	case found[0].retired && !slices.Contains(held, found[0].id):
		return "", punch.InvalidField(field, "the %s %.64q is retired; choose another, or bring it back under Settings", c.kind, text)
	default:
		return found[0].id, nil
	}
}

// findAll returns the ids for a list such as "Bar, Serving". A name may itself contain a separator, so the text is split
// at one group of separators after another, and a part that matches an entry is not split any further.
func (c catalog) findAll(field, text string, held []string) (ids []string, _ error) {
	parts := []string{text}
	for _, separators := range []string{";|", ",،", "/+&"} {
		var finer []string
		for _, part := range parts {
			if part = strings.TrimSpace(part); len(c.matches(part)) > 0 {
				finer = append(finer, part)
			} else {
				finer = append(finer, strings.FieldsFunc(part, func(r rune) bool { return strings.ContainsRune(separators, r) })...)
			}
		}
		if parts = finer; len(parts) > maxOwnJobs {
			return nil, punch.InvalidField(field, "a person may have at most %d jobs", maxOwnJobs)
		}
	}
	for _, part := range parts {
		id, err := c.find(field, strings.TrimSpace(part), held...)
		if err != nil {
			return nil, err
		}
		if id != "" && !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	return ids, nil
}

// missingFrom describes the first entry that the other catalog lacks, or returns "" if it lacks none.
func (c catalog) missingFrom(other catalog) string {
	for _, e := range c.entries {
		if other.index(e.id) < 0 {
			return "the " + c.kind + " " + e.id
		}
	}
	return ""
}

// dropped describes a site or job that before has and after lacks, or returns "" if there is none.
func dropped(before, after *attendance.Workplace) string {
	if site := sitesOf(before).missingFrom(sitesOf(after)); site != "" {
		return site
	}
	return jobsOf(before).missingFrom(jobsOf(after))
}

// checkWorkplace validates the sites and jobs of a new version of the settings against the stored version in effect on
// its date. Once the company has punches, a site or job cannot be removed, because hours may refer to it. A rebuild may
// still remove the whole workplace, which is how a company stops using sites and jobs.
func (d *decision) checkWorkplace(s *attendance.Settings) error {
	before := d.stored.settingsOn(s.EffectiveFrom).Workplace
	gone := dropped(before, s.Workplace)
	if gone != "" && d.stored.FirstPunch != attendance.MaxDate && (s.Workplace != nil || !d.lifts(usedWorkplace)) {
		return refuse(punch.Conflict, "workplace", "hours may have been recorded for %s, so it cannot be removed; set retired to true instead", gone)
	}
	if s.Workplace == nil {
		return nil
	}
	// An encoding error can be ignored here, because the store reports it when it writes the settings.
	if text, _ := json.Marshal(s); len(text) > attendance.MaxRulesText {
		return refuse(punch.TooLarge, "workplace", "the settings may have %d bytes with all sites and jobs, and would have %d",
			attendance.MaxRulesText, len(text))
	}
	return s.Validate()
}

// warnOfLaterVersions adds a warning to each imported version that has a site or job which the next version lacks,
// because that site or job would disappear when the next version takes effect.
func (d *decision) warnOfLaterVersions(list Settings) {
	versions := inOrder(d.next.Settings, cmp.Compare)
	outcomes := d.plan.Outcomes[len(d.plan.Outcomes)-len(list):]
	for n := range list {
		i := slices.IndexFunc(versions, func(s attendance.Settings) bool { return s.EffectiveFrom > list[n].EffectiveFrom })
		if i < 0 || outcomes[n].Err != nil {
			continue
		}
		if gone := dropped(list[n].Workplace, versions[i].Workplace); gone != "" {
			outcomes[n].Remark("workplace", "has %s, which the settings from %s lack; add it there too", gone, versions[i].EffectiveFrom)
		}
	}
}

// checkCycle refuses a work pattern whose shifts name an unknown site or job.
func (d *decision) checkCycle(s *attendance.Schedule) error {
	w := d.workplaceFrom(s.EffectiveFrom)
	sites := sitesOf(w)
	jobs := jobsOf(w)
	for i, shift := range s.Cycle {
		for field := fmt.Sprintf("cycle[%d].", i); shift != nil; shift, field = shift.Next, field+"next." {
			if err := sites.exist(field+"site", shift.Site); err != nil {
				return err
			}
			if err := jobs.exist(field+"job", shift.Job); err != nil {
				return err
			}
		}
	}
	return nil
}
