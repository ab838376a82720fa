package payroll

import (
	"bytes"
	"compress/gzip"
	"encoding/gob"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/internal/text/names"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// maxSpool bounds the compressed bytes in a spool. Only the spool and the sums of payouts grow with the size of an export.
	maxSpool = 32 << 20
	// maxAmounts bounds the columns, because kinds of absence are free text.
	maxAmounts = 1000
	// maxSorted bounds the people and exceptions that are sorted by name, because sorting holds them uncompressed.
	maxSorted = 50_000
)

// spool buffers each person's totals until all people have been read. It keeps them in memory, gob-encoded and compressed,
// because a node may have no writable disk. An export that outgrows maxSpool fails with TooLarge.
type spool struct {
	data             bytes.Buffer
	compressor       *gzip.Writer
	encoder          *gob.Encoder
	people, openDays int
	exceptions       int
	amounts          amountSet // the amounts that are not zero for at least one person
}

func newSpool() *spool {
	s := &spool{amounts: amountSet{}}
	s.compressor = gzip.NewWriter(&s.data)
	s.encoder = gob.NewEncoder(s.compressor)
	return s
}

func (s *spool) add(p *person) error {
	s.people++
	s.exceptions += len(p.Exceptions)
	s.openDays += p.OpenDays
	s.amounts.include(&p.Hours)
	switch {
	case len(s.amounts) > maxAmounts:
		return punch.Errorf(punch.TooLarge, "absences, overtime, premiums and payouts need more than %d columns; export fewer dates", maxAmounts)
	case s.data.Len() > maxSpool:
		return punch.Errorf(punch.TooLarge, "the totals and exceptions need more than %d MiB; export fewer dates", maxSpool>>20)
	}
	return s.encoder.Encode(p)
}

func (s *spool) each(visit func(*person) error) error {
	r, err := gzip.NewReader(bytes.NewReader(s.data.Bytes()))
	if err != nil {
		return err
	}
	decoder := gob.NewDecoder(r)
	for range s.people {
		var p person
		if err := decoder.Decode(&p); err != nil {
			return err
		}
		if err := visit(&p); err != nil {
			return err
		}
	}
	return nil
}

// byName returns a spool with the same people in the order of their names, or s itself if it exceeds maxSorted.
func (s *spool) byName() (*spool, error) {
	if s.people+s.exceptions > maxSorted {
		return s, nil
	}
	var people []*person
	keys := make(map[*person]string, s.people)
	err := s.each(func(p *person) error {
		people = append(people, p)
		keys[p] = names.SortKey(p.Name)
		return nil
	})
	if err != nil {
		return nil, err
	}
	slices.SortStableFunc(people, func(a, b *person) int { return strings.Compare(keys[a], keys[b]) })
	sorted := newSpool()
	for _, p := range people {
		if err := sorted.add(p); err != nil {
			return nil, err
		}
	}
	return sorted, sorted.compressor.Close()
}
