package sealing

import (
	"bufio"
	"bytes"
	"encoding/json/v2"
	"io"

	"github.com/punchclock/punchclock/node/internal/seal"
)

// WriteFile streams a sealed file with one entry on each line, and holds only one page in memory at a time. page is the
// first page, and next reads each later one. edit is called on every entry before it is written, and may withhold parts of
// it.
func WriteFile(w io.Writer, h seal.Header, q Query, page Page, next func(Query) (Page, error), edit func(*seal.Item)) error {
	h.Format = seal.Format
	h.Period = q.Period
	h.Employee = q.Employee
	h.Checkpoint = page.Head.Checkpoint
	h.Consistency = page.Consistency
	h.People = page.People
	header, err := json.Marshal(h, json.Deterministic(true))
	if err != nil {
		return err
	}
	// A bufio.Writer keeps its first error, and Flush returns it.
	b := bufio.NewWriterSize(w, 32<<10)
	_, _ = b.Write(bytes.TrimSuffix(header, []byte("}")))
	_, _ = b.WriteString(`,"entries":[`)
	for separator := "\n"; ; {
		for i := range page.Items {
			edit(&page.Items[i])
			_, _ = b.WriteString(separator)
			if err := page.Items[i].Encode(b); err != nil {
				return err
			}
			separator = ",\n"
		}
		if !page.More {
			_, _ = b.WriteString("\n]}\n")
			return b.Flush()
		}
		q.Head = page.Head
		q.From = page.Items[len(page.Items)-1].Index + 1
		q.Since = 0
		if page, err = next(q); err != nil {
			return err
		}
	}
}
