package payroll

import (
	"bytes"
	"compress/gzip"
	"encoding/gob"

	"github.com/punchclock/punchclock/node/punch"
)

const (
	// maxSpool bounds the compressed bytes in a spool. Only the spool and the sums of payouts grow with the size of an export.
	maxSpool = 32 << 20
	// maxAmounts bounds the columns, because kinds of absence are free text.
	maxAmounts = 1000
)

// spool buffers each person's totals until all people have been read. It keeps them in memory, gob-encoded and compressed,
// because a node may have no writable disk. An export that outgrows maxSpool fails with TooLarge.
type spool struct {
	data             bytes.Buffer
	compressor       *gzip.Writer
	encoder          *gob.Encoder
	people, openDays int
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
