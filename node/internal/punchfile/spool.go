package punchfile

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"iter"
	"os"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/punchfile/terminal"
	"github.com/punchclock/punchclock/node/punch"
)

// spoolMemory is how many bytes a spool holds before it writes them out. That is about 50,000 punches, so usual files
// need no temporary folder.
const spoolMemory = 4 << 20

// Spool keeps the punches of a file on disk. An import passes over them several times, because it must have checked the
// last row before it sends the first. Memory holds only 12 bytes for each punch, by which it is found in the file's order
// or among those of its employee. The zero value is empty.
type Spool struct {
	err error

	file      *os.File
	written   int64
	tail      []byte  // the records that are not written yet
	ends      []int64 // of each record
	employees []string
	places    map[string][]int32 // in ends, by employee
	zones     []*time.Location
}

// A record has an id, an instant, the index of its zone and a line, and then its texts, with the note last because it may
// have line breaks.
const recordHead = 16 + 8 + 4 + 4

// Err returns the first failure of the temporary file. Iterations end at once after it, so callers check it after each pass.
func (s *Spool) Err() error { return s.err }

func (s *Spool) has(employee string) bool { return len(s.places[employee]) > 0 }

// Count returns the number of punches.
func (s *Spool) Count() int { return len(s.ends) }

// Add appends a punch.
func (s *Spool) Add(p *terminal.Punch) {
	if s.places == nil {
		s.places = make(map[string][]int32)
	}
	employee := strings.Clone(p.Employee) // the original would keep the file's whole text alive
	if s.places[employee] == nil {
		s.employees = append(s.employees, employee)
	}
	s.places[employee] = append(s.places[employee], int32(s.Count()))

	s.tail = append(s.tail, p.ID[:]...)
	s.tail = binary.BigEndian.AppendUint64(s.tail, uint64(p.At.UnixMicro()))
	s.tail = binary.BigEndian.AppendUint32(s.tail, uint32(s.indexOf(p.At)))
	s.tail = binary.BigEndian.AppendUint32(s.tail, uint32(p.Line))
	s.tail = append(s.tail, strings.Join([]string{p.Employee, string(p.Kind), p.Source, p.Job, p.Note}, "\n")...)
	s.ends = append(s.ends, s.written+int64(len(s.tail)))
	if len(s.tail) >= spoolMemory {
		s.fail(s.flush())
	}
}

// indexOf returns the place of a time's zone in zones. Each time that was written with an offset has a zone of its own without a
// name, so those are compared by their offsets.
func (s *Spool) indexOf(at time.Time) int {
	_, offset := at.Zone()
	for i, zone := range s.zones {
		if _, other := at.In(zone).Zone(); zone.String() == at.Location().String() && other == offset {
			return i
		}
	}
	s.zones = append(s.zones, at.Location())
	return len(s.zones) - 1
}

func (s *Spool) flush() (err error) {
	if s.file == nil {
		if s.file, err = os.CreateTemp("", "punchclock-import-"); err != nil {
			return err
		}
		// Without a name, the file disappears even if the process is killed. Windows refuses this, so Close tries again.
		_ = os.Remove(s.file.Name())
	}
	_, err = s.file.Write(s.tail)
	s.written += int64(len(s.tail))
	s.tail = s.tail[:0]
	return err
}

func (s *Spool) fail(err error) {
	if err != nil && s.err == nil {
		s.err = fmt.Errorf("a file of this size needs a temporary file; set TMPDIR to a folder with free space: %w", err)
	}
}

// Close removes the temporary file.
func (s *Spool) Close() {
	if s.file != nil {
		_ = s.file.Close() // its content is no longer needed
		_ = os.Remove(s.file.Name())
	}
}

func (s *Spool) at(i int) terminal.Punch {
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
	zone := s.zones[binary.BigEndian.Uint32(record[24:])]
	texts := bytes.SplitN(record[recordHead:], []byte("\n"), 5)
	return terminal.Punch{
		ID: punch.ID(record), At: time.UnixMicro(int64(binary.BigEndian.Uint64(record[16:]))).In(zone), Line: int(binary.BigEndian.Uint32(record[28:])),
		Employee: string(texts[0]), Kind: punch.Kind(texts[1]), Source: string(texts[2]), Job: string(texts[3]), Note: string(texts[4]),
	}
}

// All yields the punches in the file's order.
func (s *Spool) All() iter.Seq2[int, terminal.Punch] {
	return func(yield func(int, terminal.Punch) bool) {
		for i := range s.ends {
			p := s.at(i)
			if s.err != nil || !yield(i, p) {
				return
			}
		}
	}
}

// Of returns the punches of an employee in the file's order, or none after a failure.
func (s *Spool) Of(employee string) []terminal.Punch {
	punches := make([]terminal.Punch, len(s.places[employee]))
	for n, i := range s.places[employee] {
		punches[n] = s.at(int(i))
	}
	if s.err != nil {
		return nil
	}
	return punches
}

// setIDs stores the ids of the punches that Of has returned.
func (s *Spool) setIDs(punches []terminal.Punch) {
	if len(punches) == 0 {
		return
	}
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
}
