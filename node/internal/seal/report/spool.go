package report

import (
	"encoding/json/v2"
	"os"
)

// spoolMemory is how many bytes a spool keeps in memory, so that a small company's report needs no writable folder.
const spoolMemory = 4 << 20

// spool stores values until they are printed: the first in memory, and the rest in a temporary file. After a failure it does
// nothing, and keeps the error.
type spool struct {
	memory []byte
	file   *os.File
	size   int64
	err    error
}

type place struct{ from, to int64 }

func (s *spool) put(value any) place {
	var text []byte
	if s.err == nil {
		text, s.err = json.Marshal(value)
	}
	at := place{s.size, s.size + int64(len(text))}
	s.size = at.to
	if s.err != nil || at.to <= spoolMemory {
		s.memory = append(s.memory, text...)
		return at
	}
	if s.file == nil {
		if s.file, s.err = os.CreateTemp("", "punchclock-verify-"); s.err != nil {
			return at
		}
		// Removing the open file leaves no personal data behind if the command is killed. Windows refuses it until close.
		_ = os.Remove(s.file.Name())
	}
	_, s.err = s.file.WriteAt(text, at.from)
	return at
}

func (s *spool) get(at place, value any) {
	switch {
	case s.err != nil:
	case at.to <= spoolMemory:
		s.err = json.Unmarshal(s.memory[at.from:at.to], value)
	default:
		text := make([]byte, at.to-at.from)
		if _, s.err = s.file.ReadAt(text, at.from); s.err == nil {
			s.err = json.Unmarshal(text, value)
		}
	}
}

func (s *spool) close() {
	if s.file != nil {
		_ = s.file.Close() // its content is no longer needed
		_ = os.Remove(s.file.Name())
	}
}
