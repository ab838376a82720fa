package storedrules

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/internal/people/names"
)

// maxPlaces bounds the places that are listed for one company and feature, because a rota can use a feature on thousands
// of dates.
const maxPlaces = 10

// EveryCompany takes the place of a company's id for a feature that concerns the whole database.
const EveryCompany = ""

// Report has the uses of each feature by company.
type Report map[*Feature]map[string]*uses

type uses struct {
	places []string
	more   int
}

// Add notes one use. place says where in the company it is, and may be empty.
func (r Report) Add(f *Feature, company, place string) {
	if r[f] == nil {
		r[f] = make(map[string]*uses)
	}
	if r[f][company] == nil {
		r[f][company] = new(uses)
	}
	switch u := r[f][company]; {
	case place == "" || slices.Contains(u.places, place):
	case len(u.places) < maxPlaces:
		u.places = append(u.places, place)
	default:
		u.more++
	}
}

// Merge adds a report about other companies.
func (r Report) Merge(other Report) {
	for f, companies := range other {
		if r[f] == nil {
			r[f] = make(map[string]*uses)
		}
		maps.Copy(r[f], companies)
	}
}

// UnknownTo returns the part of the report that a release does not understand.
func (r Report) UnknownTo(release Release) Report {
	unknown := Report{}
	for f, companies := range r {
		if f.Version > release.Rules {
			unknown[f] = companies
		}
	}
	return unknown
}

// Companies counts the companies that use a feature with the given effect.
func (r Report) Companies(e Effect) int {
	found := make(map[string]*uses)
	for f, companies := range r {
		if f.Effect == e {
			maps.Copy(found, companies)
		}
	}
	return len(found)
}

// Adjusted returns, in order, the companies whose past hours can change if the advice is followed.
func (r Report) Adjusted() []string {
	found := make(map[string]*uses)
	for f, companies := range r {
		if strings.HasSuffix(f.Advice, adjusts) {
			maps.Copy(found, companies)
		}
	}
	return slices.Sorted(maps.Keys(found))
}

// PrintMiscounts says which days a release pays differently in any company. It prints nothing if there are none.
func (to Release) PrintMiscounts(out io.Writer) {
	var miscounts []string
	for _, release := range Releases[:slices.Index(Releases, to)+1] {
		if release.Miscounts != "" {
			miscounts = append(miscounts, release.Miscounts)
		}
	}
	if len(miscounts) == 0 {
		return
	}
	fmt.Fprintf(out, "%s computes these days differently (CHANGELOG.md):\n", to.Name)
	for _, days := range miscounts {
		fmt.Fprintln(out, " ", days)
	}
	fmt.Fprintf(out, " %s\n\n", refolded)
}

// Print explains each feature in use once, and gives each of its companies a line.
func (r Report) Print(out io.Writer) {
	for _, f := range all() {
		if len(r[f]) == 0 {
			continue
		}
		fmt.Fprintf(out, "%s: %s\n  Effect: %s\n  To do:  %s\n", f.Effect, f.What, f.Consequence, f.Advice)
		for _, company := range slices.Sorted(maps.Keys(r[f])) {
			line := "company " + company
			if company == EveryCompany {
				line = "every company"
			}
			u := r[f][company]
			if len(u.places) > 0 {
				line += ": " + strings.Join(u.places, ", ")
			}
			if u.more > 0 {
				line += fmt.Sprintf(" and %d more", u.more)
			}
			fmt.Fprintln(out, "  "+names.Printable(line))
		}
		fmt.Fprintln(out)
	}
}

// Verdict returns why a rollback is unsafe, or prints what remains to be done on the nodes.
func (r Report) Verdict(out io.Writer, to Release, allowIgnored bool) error {
	if n := r.Companies(Unreadable); n > 0 {
		return fmt.Errorf("a rollback is unsafe: %s cannot read the rules of %s; repair them with this release and check again", to.Name, count(n))
	}
	if n := r.Companies(Ignored); n > 0 && !allowIgnored {
		return fmt.Errorf("a rollback is unsafe: %s would ignore records of %s; follow the advice, then add --allow-ignored", to.Name, count(n))
	}
	fmt.Fprintf(out, "%[1]s can read the rules of every company. It computes hours without this release's corrections, and does not start with\n"+
		"node settings that are newer than it: run the `doctor` of %[1]s with each node's settings first.\n", to.Name)
	return nil
}

func count(companies int) string {
	if companies == 1 {
		return "1 company"
	}
	return fmt.Sprintf("%d companies", companies)
}
