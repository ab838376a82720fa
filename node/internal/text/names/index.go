package names

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// The errors of Find, which read well after the text that was looked for.
var (
	ErrUnknown   = errors.New("is neither the id nor the name of anyone in the roster")
	ErrAmbiguous = errors.New("is the name of several people")
)

// Index is a roster in memory. The zero value is empty.
type Index struct {
	ids   map[string]string // the nameKey of each person
	names map[string][]string
	loose map[string][]string // the ids by their looseKey
}

// Add adds a person.
func (p *Index) Add(id, name string) {
	if p.ids == nil {
		p.ids = make(map[string]string)
		p.names = make(map[string][]string)
		p.loose = make(map[string][]string)
	}
	if p.Has(id) {
		return
	}
	key := nameKey(name)
	p.ids[id] = key
	p.loose[looseKey(id)] = append(p.loose[looseKey(id)], id)
	if key != "" {
		p.names[key] = append(p.names[key], id)
	}
}

// Has reports whether someone has exactly this id.
func (p *Index) Has(id string) bool {
	_, known := p.ids[id]
	return known
}

// IsEmpty reports whether the roster has nobody.
func (p *Index) IsEmpty() bool { return len(p.ids) == 0 }

// Nearly returns the only id that differs from a text in letter case or leading zeros. It returns "" if there is none, or if someone
// has exactly that text as an id.
func (p *Index) Nearly(text string) string {
	if ids := p.loose[looseKey(text)]; len(ids) == 1 && text != "" && !p.Has(text) && !p.Has(Whole(text)) {
		return ids[0]
	}
	return ""
}

func looseKey(id string) string { return strings.TrimLeft(strings.ToLower(Whole(id)), "0") }

// SharesName reports whether a name has all the words of a person's name, or only some of them and no others.
func (p *Index) SharesName(id, name string) bool {
	own := strings.Fields(p.ids[id])
	other := strings.Fields(nameKey(name))
	if len(other) < len(own) {
		own, other = other, own
	}
	return len(own) > 0 && !slices.ContainsFunc(own, func(word string) bool { return !slices.Contains(other, word) })
}

// CheckName returns an error if a name that stands beside someone's id is another person's. A name that nobody has proves
// nothing, because other programs keep nicknames, former names and other scripts. The error reads well after the name.
func (p *Index) CheckName(id, name string) error {
	own, known := p.ids[id]
	key := nameKey(name)
	if !known || own == key || len(p.names[key]) == 0 {
		return nil
	}
	for word := range strings.FieldsSeq(key) {
		if !slices.Contains(strings.Fields(own), word) {
			return fmt.Errorf("has the id %s in the roster, but the row has the id %s", p.names[key][0], id)
		}
	}
	return nil // "Kim" may be short for Kim Roth, even if a colleague is called just that
}

// Find returns the id of the person whom a text means: an id, an id written as 1042.0, or a name that only one person has.
func (p *Index) Find(text string) (string, error) {
	for _, id := range []string{text, Whole(text)} {
		if p.Has(id) {
			return id, nil
		}
	}
	const listed = 5
	switch ids := p.names[nameKey(text)]; len(ids) {
	case 0:
		return "", ErrUnknown
	case 1:
		return ids[0], nil
	default:
		some := slices.Sorted(slices.Values(ids[:min(len(ids), listed)]))
		return "", fmt.Errorf("%w, such as %s; write the id instead", ErrAmbiguous, strings.Join(some, ", "))
	}
}

// decimal matches a whole number with one or two zeros after the decimal mark. It does not match three zeros, because 1.000
// may mean one thousand.
var decimal = regexp.MustCompile(`^(\d+)[.,]00?$`)

// Whole turns 1042.0 into 1042, because some programs write an id that way when they take it for a number. Any other text
// is returned unchanged.
func Whole(text string) string {
	if m := decimal.FindStringSubmatch(text); m != nil {
		return m[1]
	}
	return text
}

// nameKey makes "BERG, Anna-Lena" equal "Anna Lena Berg".
func nameKey(name string) string {
	last, first, _ := strings.Cut(strings.ReplaceAll(Fold(name), "'", ""), ",")
	return strings.Join(strings.FieldsFunc(first+" "+last, func(r rune) bool { return !unicode.In(r, unicode.L, unicode.M, unicode.N) }), " ")
}
