package table

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// manyRows returns a table of several windows, in which most line ends lie inside quoted cells.
func manyRows(lineEnd string) string {
	var text strings.Builder
	text.WriteString("id,name,note\n")
	for i := 0; text.Len() < 3*windowBytes; i++ {
		fmt.Fprintf(&text, "e%d,Zoë %d,\"one\n\ntwo\nthree\"\n", i, i*i)
	}
	return strings.ReplaceAll(text.String(), "\n", lineEnd)
}

func rowsOf(r *Reader) (rows []string, err error) {
	for {
		row, err := r.Next()
		if err != nil {
			return rows, err
		}
		rows = append(rows, fmt.Sprint(row.Number, row.values, row.Err))
	}
}

func TestAStreamedFileGivesTheSameRows(t *testing.T) {
	for name, c := range map[string]struct {
		text     string
		streamed bool
	}{
		"LF":               {manyRows("\n"), true},
		"mark and CR LF":   {"\uFEFF" + manyRows("\r\n"), true},
		"no last line end": {manyRows("\r\r\n") + "last,Last,", true},
		"CR":               {manyRows("\r"), false},
		"late accent":      {strings.ReplaceAll(manyRows("\n"), "ë", "e") + "last,Ren\xe9,\n", false},
		"long line":        {manyRows("\n") + strings.Repeat("x", 2*windowBytes) + "\nlast,Last,\n", false},
	} {
		held, err := Open(t.Context(), strings.NewReader(c.text), staff, Options{})
		if err != nil {
			t.Fatal(name, err)
		}
		r, err := Open(t.Context(), Streamed{io.NewSectionReader(strings.NewReader(c.text), 0, int64(len(c.text)))}, staff, Options{})
		if err != nil {
			t.Fatal(name, err)
		}
		if streamed := len(r.cursor.rest) <= windowBytes; streamed != c.streamed {
			t.Errorf("%s: streamed is %t, want %t", name, streamed, c.streamed)
		}
		want, _ := rowsOf(held)
		got, err := rowsOf(r)
		if !errors.Is(err, io.EOF) || !slices.Equal(got, want) || r.Bytes() != int64(len(c.text)) {
			t.Errorf("%s: got %d rows from %d bytes and then %v, want the same %d rows as from memory", name, len(got), r.Bytes(), err, len(want))
		}
	}
}

func TestAFileThatShrinksIsNotTakenAsComplete(t *testing.T) {
	file, err := os.Create(filepath.Join(t.TempDir(), "staff.csv"))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = file.Close() }()
	size, err := file.WriteString(manyRows("\n"))
	if err != nil {
		t.Fatal(err)
	}
	r, err := Open(t.Context(), Streamed{io.NewSectionReader(file, 0, int64(size))}, staff, Options{})
	if err != nil {
		t.Fatal(err)
	}
	if err := file.Truncate(2 * windowBytes); err != nil {
		t.Fatal(err)
	}
	if rows, err := rowsOf(r); errors.Is(err, io.EOF) {
		t.Errorf("the file ended regularly after %d of %d rows", len(rows), r.Report().Rows)
	}
}
