package main

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"iter"
	"os"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/node/terminal"
)

// spoolMemory is how many bytes a spool holds before it writes them out. That is about 50,000 punches, so usual files
// need no temporary folder.
const spoolMemory = 4 << 20

// spool keeps the punches of a file on disk. An import passes over them several times, because it must have checked the
// last row before it sends the first. Memory holds only 12 bytes for each punch, by which it is found in the file's order
// or among those of its employee. The zero value is empty.
type spool struct {
	// err is the first failure of the temporary file. Iterations end at once while it is set, so callers check it after
	// each pass.
	err error

	file      *os.File
	written   int64
	tail      []byte  // the records that are not written yet
	ends      []int64 // of each record
	employees []string
	places    map[string][]int32 // in ends, by employee
}

// A record has an id, an instant, an offset from UTC and a line, and then its texts, with the note last because it may
// have line breaks.
const recordHead = 16 + 8 + 4 + 4

func (s *spool) count() int { return len(s.ends) }

func (s *spool) add(p *terminal.Punch) {
	if s.places == nil {
		s.places = make(map[string][]int32)
	}
	employee := strings.Clone(p.Employee) // the original would keep the file's whole text alive
	if s.places[employee] == nil {
		s.employees = append(s.employees, employee)
	}
	s.places[employee] = append(s.places[employee], int32(s.count()))

	_, offset := p.At.Zone()
	s.tail = append(s.tail, p.ID[:]...)
	s.tail = binary.BigEndian.AppendUint64(s.tail, uint64(p.At.UnixMicro()))
	s.tail = binary.BigEndian.AppendUint32(s.tail, uint32(offset))
	s.tail = binary.BigEndian.AppendUint32(s.tail, uint32(p.Line))
	s.tail = append(s.tail, strings.Join([]string{p.Employee, string(p.Kind), p.Source, p.Job, p.Note}, "\n")...)
	s.ends = append(s.ends, s.written+int64(len(s.tail)))
	if len(s.tail) >= spoolMemory {
		s.fail(s.flush())
	}
}

func (s *spool) flush() (err error) {
	if s.file == nil {
		if s.file, err = os.CreateTemp("", "punchclock-import-"); err != nil {
			return err
		}
		// Without a name, the file disappears even if the process is killed. Windows refuses this, so close tries again.
		_ = os.Remove(s.file.Name())
	}
	_, err = s.file.Write(s.tail)
	s.written += int64(len(s.tail))
	s.tail = s.tail[:0]
	return err
}

func (s *spool) fail(err error) {
	if err != nil && s.err == nil {
		s.err = fmt.Errorf("a file of this size needs a temporary file; set TMPDIR to a folder with free space: %w", err)
	}
}

func (s *spool) close() {
	if s.file != nil {
		_ = s.file.Close() // its content is no longer needed
		_ = os.Remove(s.file.Name())
	}
}

func (s *spool) at(i int) terminal.Punch {
	var start int64
	if i > 0 {
		start = s.ends[i-1]
	}
	record := make([]byte, s.ends[i]-start)
	if start >= s.written {
		copy(record, s.tail[start-s.written:])
	} else if _, err := s.file.ReadAt(record, start); err != nil {
		s.fail(err)
		return terminal.Punch{}
	}
	zone := time.FixedZone("", int(int32(binary.BigEndian.Uint32(record[24:]))))
	texts := bytes.SplitN(record[recordHead:], []byte("\n"), 5)
	return terminal.Punch{
		ID: punch.ID(record), At: time.UnixMicro(int64(binary.BigEndian.Uint64(record[16:]))).In(zone), Line: int(binary.BigEndian.Uint32(record[28:])),
		Employee: string(texts[0]), Kind: punch.Kind(texts[1]), Source: string(texts[2]), Job: string(texts[3]), Note: string(texts[4]),
	}
}

// all yields the punches in the file's order.
func (s *spool) all() iter.Seq2[int, terminal.Punch] {
	return func(yield func(int, terminal.Punch) bool) {
		for i := range s.ends {
			p := s.at(i)
			if s.err != nil || !yield(i, p) {
				return
			}
		}
	}
}

// of returns the punches of an employee in the file's order.
func (s *spool) of(employee string) ([]terminal.Punch, error) {
	punches := make([]terminal.Punch, len(s.places[employee]))
	for n, i := range s.places[employee] {
		punches[n] = s.at(int(i))
	}
	return punches, s.err
}

// eachEmployee visits the punches of one employee at a time, until visit returns an error.
func (s *spool) eachEmployee(visit func(punches []terminal.Punch) error) error {
	for _, employee := range s.employees {
		punches, err := s.of(employee)
		if err == nil {
			err = visit(punches)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// setIDs stores the ids of the punches that of has returned.
func (s *spool) setIDs(punches []terminal.Punch) error {
	for n, i := range s.places[punches[0].Employee] {
		var start int64
		if i > 0 {
			start = s.ends[i-1]
		}
		if start >= s.written {
			copy(s.tail[start-s.written:], punches[n].ID[:])
		} else if _, err := s.file.WriteAt(punches[n].ID[:], start); err != nil {
			s.fail(err)
		}
	}
	return s.err
}
