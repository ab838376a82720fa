package employment

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
)

// FormatPostings returns the form in which postings are stored and exported: "2026-01-05/soho/bar,serving 2026-06-01/venice/".
func FormatPostings(list []attendance.Posting) string {
	texts := make([]string, len(list))
	for i, p := range list {
		texts[i] = p.From.String() + "/" + p.Site + "/" + strings.Join(p.Jobs, ",")
	}
	return strings.Join(texts, " ")
}

// ParsePostings reads what FormatPostings has returned.
func ParsePostings(text string) (list []attendance.Posting, err error) {
	for entry := range strings.FieldsSeq(text) {
		parts := strings.Split(entry, "/")
		from, err := attendance.ParseDate(parts[0])
		if err != nil || len(parts) != 3 || (len(list) > 0 && from <= list[len(list)-1].From) {
			return nil, fmt.Errorf("%.80q must be a date, a site and jobs, such as 2026-01-05/soho/bar,serving, and follow the date before it", entry)
		}
		p := attendance.Posting{From: from, Site: parts[1]}
		if parts[2] != "" {
			p.Jobs = strings.Split(parts[2], ",")
		}
		list = append(list, p)
	}
	return list, nil
}

// LastMove describes the last change of site in postings that are ordered by date: the new site, the former site and the
// date of the change. As long as at most one change lies in the future, these three values give the person's site on any
// date from today on.
func LastMove(list []attendance.Posting) (site, former string, since attendance.Date) {
	for _, p := range list {
		if p.Site != site {
			former = site
			site = p.Site
			since = p.From
		}
	}
	return site, former, since
}

// Repost returns a copy of list in which edit has been applied to every posting from a date on. If no posting begins on
// that date, it inserts one first.
func Repost(list []attendance.Posting, from attendance.Date, edit func(*attendance.Posting)) []attendance.Posting {
	i, found := slices.BinarySearchFunc(list, from, func(p attendance.Posting, d attendance.Date) int { return cmp.Compare(p.From, d) })
	list = slices.Clone(list)
	if !found {
		p := attendance.PostingOn(list, from)
		p.From = from
		list = slices.Insert(list, i, p)
	}
	for ; i < len(list); i++ {
		edit(&list[i])
	}
	return CompactPostings(list)
}

// CompactPostings leaves out the postings that change nothing.
func CompactPostings(list []attendance.Posting) (kept []attendance.Posting) {
	var last attendance.Posting
	for _, p := range list {
		if !samePost(p, last) {
			kept = append(kept, p)
			last = p
		}
	}
	return kept
}

// FirstDifference returns the first date on which two lists give another site or other jobs.
func FirstDifference(a, b []attendance.Posting) (first attendance.Date, found bool) {
	for _, p := range slices.Concat(a, b) {
		if (!found || p.From < first) && !samePost(attendance.PostingOn(a, p.From), attendance.PostingOn(b, p.From)) {
			first = p.From
			found = true
		}
	}
	return first, found
}

func samePost(a, b attendance.Posting) bool { return a.Site == b.Site && slices.Equal(a.Jobs, b.Jobs) }
