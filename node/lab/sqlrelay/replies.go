package sqlrelay

import (
	"bufio"
	"bytes"
	"context"
	"io"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

// GlobalCommitWait is how long CockroachDB lets a transaction wait after it has written a GLOBAL table, with the lead that
// Terraform sets. The transaction has committed and released its locks by then, so only its reply is late.
const GlobalCommitWait = 900 * time.Millisecond

// These are the types of the server's messages that the relay looks at.
const (
	noticeResponse  = 'N'
	errorResponse   = 'E'
	commandComplete = 'C'
	readyForQuery   = 'Z'
)

// passReplies copies the server's messages to the client, except the notices of globalWrite.
func (s *session) passReplies(ctx context.Context, server io.Reader, client io.Writer) {
	from := bufio.NewReaderSize(server, 16<<10) // a TLS record
	to := bufio.NewWriterSize(client, 16<<10)
	wroteGlobal := false
	for {
		message, err := readMessage(from, nil, typed)
		if err != nil || s.losing.Load() {
			return
		}
		kind := message[0]
		body := message[headerBytes:]
		switch {
		case kind == noticeResponse && bytes.Contains(body, []byte(globalWrite)):
			wroteGlobal = true
			message = nil
		case kind == errorResponse, kind == commandComplete && bytes.HasPrefix(body, []byte("ROLLBACK")):
			wroteGlobal = false
		case kind == readyForQuery && body[0] == 'I' && wroteGlobal:
			wroteGlobal = false
			s.awaitGlobalCommit(ctx)
		}
		_, _ = to.Write(message) // Flush returns the error
		if from.Buffered() == 0 && to.Flush() != nil {
			return
		}
	}
}

func (s *session) awaitGlobalCommit(ctx context.Context) {
	if s.cfg.OnGlobalCommit != nil {
		s.cfg.OnGlobalCommit()
	}
	if !s.cfg.CommitWait {
		return
	}
	routine.Sleep(ctx, GlobalCommitWait)
}
