package terminal

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/punchclock/punchclock/node/internal/table"
)

// USBColumns is the order in which terminals write ATTLOG files to a USB stick. The skipped column is the terminal's number.
var USBColumns = []string{"user", "time", "skip", "state", "verify", "work"}

// ErrAmbiguous means that an ATTLOG file does not show which of its columns is the state.
var ErrAmbiguous = errors.New("the file does not show which column is the state")

// DetectColumns reads a whole ATTLOG file and returns DefaultColumns or USBColumns, or else ErrAmbiguous with an example
// line. Unreadable lines are no evidence either way; a Reader refuses them later. DESIGN.md explains the rules.
func DetectColumns(file io.Reader) ([]string, error) {
	var s survey
	lines := NewLines(file)
	for {
		text, err := lines.Next()
		switch {
		case err == nil:
			s.add(lines.Number(), text)
		case errors.Is(err, table.ErrLongLine):
		case !errors.Is(err, io.EOF):
			return nil, fmt.Errorf("read the file after line %d: %w", lines.Number(), err)
		case s.isUSB():
			return USBColumns, nil
		case s.isPush():
			return DefaultColumns, nil
		default:
			return nil, fmt.Errorf("%w: %s", ErrAmbiguous, s.example)
		}
	}
}

const (
	usbWidth = 4   // fields after the time in a USB file
	noKey    = 255 // the state of a terminal without keys
)

var (
	knownStates = []int{0, 1, 2, 3, 4, 5, noKey}
	// verifyModes are fingerprint, cards, face and palm. The mode 0, a password, looks like a missing work code.
	verifyModes = []int{1, 2, 3, 4, 15, 16, 25}
)

// column counts how often each number occurs in a column.
type column map[int]int

func (c column) count(values ...int) (n int) {
	for _, v := range values {
		n += c[v]
	}
	return n
}

// survey summarises the three columns that follow the time. In the push layout, which terminals send over the network,
// these are the state, the verify mode and the work code. In the USB layout they are the terminal's number, the state and
// the verify mode.
type survey struct {
	after   [3]column
	lines   int
	wide    int // lines with exactly usbWidth fields after the time
	padded  int // lines whose user is right-aligned with spaces, as on a USB stick
	differ  int // lines whose state depends on the layout
	usbIns  int // lines that read as a verified clock-in under USB, but as a password and a work code under push
	example string
}

func (s *survey) add(number int, text string) {
	fields := splitFields(text)
	if len(fields) < 3 {
		return
	}
	shown, rest := joinTime(fields[1], fields[2:])
	_, err := parseClock(shown)
	for len(rest) > 0 && rest[len(rest)-1] == "" {
		rest = rest[:len(rest)-1]
	}
	if err != nil || len(rest) == 0 {
		return
	}
	values := [3]int{-1, -1, -1}
	for i, field := range rest[:min(len(rest), len(values))] {
		if n, err := strconv.ParseUint(field, 10, 16); err == nil {
			if s.after[i] == nil {
				s.after[i] = make(column)
			}
			values[i] = int(n)
			s.after[i][values[i]]++
		}
	}
	s.lines++
	if len(rest) == usbWidth {
		s.wide++
		if values[0] > 0 && (values[1] == 0 || values[1] == noKey) && slices.Contains(verifyModes, values[2]) {
			s.usbIns++
		}
	}
	if strings.HasPrefix(text, " ") {
		s.padded++
	}
	if values[1] >= 0 && values[0] != values[1] {
		s.differ++
	}
	if s.example == "" {
		s.example = fmt.Sprintf("line %d has %q after the time", number, clip(strings.Join(rest, " ")))
	}
}

func (s *survey) most(n int) bool { return 2*n > s.lines }

// stateMayBeThird reports whether only the third column changes, between 0 and 1, which fits neither layout.
func (s *survey) stateMayBeThird() bool {
	third := s.after[2]
	return len(s.after[0]) == 1 && s.after[0].count(0, noKey) == 0 && s.after[1].count(0, noKey) == 0 && third[0] > 0 && third[1] > 0
}

// isUSB reports whether the file has the USB layout. That takes a constant terminal number followed by states, and one
// more sign that the constant is not simply the state of a terminal that records only clock-outs.
func (s *survey) isUSB() bool {
	first := s.after[0]
	second := s.after[1]
	if len(first) != 1 || first.count(0, noKey) > 0 || !s.most(s.wide) || !s.most(second.count(knownStates...)) || s.stateMayBeThird() {
		return false
	}
	verified := s.most(s.after[2].count(verifyModes...))
	return (s.most(s.padded) && (verified || second.count(0, noKey) > 0)) || (verified && s.usbIns > 0) || first.count(knownStates...) == 0
}

// isPush reports whether the file has the push layout. The first column must be plausible as the state, and no later
// column may be more plausible.
func (s *survey) isPush() bool {
	first := s.after[0]
	second := s.after[1]
	verified := s.most(s.after[2].count(verifyModes...)) && s.most(s.wide)
	switch {
	case s.stateMayBeThird(), s.usbIns > 0: // the latter also catches two layouts joined in one file
		return false
	case s.differ == 0:
		return true
	case first.count(0, noKey) > 0:
		// Terminals are numbered from 1, so 0 or 255 indicates a state. A constant column that is followed by changing
		// states is still suspect.
		return len(first) > 1 || !verified || second[0] == 0
	case s.most(s.padded), !s.most(first.count(knownStates...)), second[noKey] > 0:
		return false
	case second[0] > 0:
		// A 0 in the second column could be a clock-out by password (push) or a clock-in (USB). Only a file of a single
		// unpadded line is taken for push, because it is not a terminal's export.
		return s.lines == 1
	default:
		return !verified || !s.most(second.count(knownStates...))
	}
}
