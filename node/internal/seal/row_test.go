package seal

import (
	"errors"
	"strings"
	"testing"
)

func TestAnOversizedStatementLeavesTheFileVerifiable(t *testing.T) {
	k, entries := newKeys(t), closing(cafe(2))
	entries[0].Statement.ZoneVersion = strings.Repeat("x", MaxEntry)
	l := logOf(k, entries)
	if n, err := verdict(l.file().text(), k); n != 1 || err != nil {
		t.Errorf("%d statements were verified, %v; want the colleague's", n, err)
	}
	if _, err := l.rows[0].Open(); !errors.Is(err, ErrOversized) {
		t.Errorf("the row opens with %v, want ErrOversized", err)
	}
	l.rows[1].Body = l.rows[0].Body
	if got := l.rows[1].PackedItem().Absent; got != Missing {
		t.Errorf("a statement that was replaced by an oversized one is %q, want missing", got)
	}
}
