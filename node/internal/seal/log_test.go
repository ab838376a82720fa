package seal

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/transparency-dev/merkle/proof"
	"github.com/transparency-dev/merkle/rfc6962"
	"golang.org/x/mod/sumdb/tlog"
)

func raw(hashes []tlog.Hash) (list [][]byte) {
	for i := range hashes {
		list = append(list, hashes[i][:])
	}
	return list
}

func TestAnIndependentLibraryAcceptsTheProofs(t *testing.T) {
	k, l, hasher := newKeys(t), &memoryLog{}, rfc6962.DefaultHasher
	var heads []Checkpoint
	for batch := 1; batch <= 12; batch++ {
		var rows []Row
		for range batch {
			rows = append(rows, must(week(0).Entry("cafe", KindClosing, sealed).Row()))
		}
		must(0, l.append(k, rows...))
		head := must(k.Open(l.head.Checkpoint))
		for _, it := range l.file().Entries {
			if err := proof.VerifyInclusion(hasher, uint64(it.Index), uint64(head.Size), hasher.HashLeaf([]byte(it.Text)), raw(it.Proof), head.Root[:]); err != nil {
				t.Fatalf("entry %d in a tree of %d: %v", it.Index, head.Size, err)
			}
		}
		for _, old := range heads {
			extends := must(tlog.ProveTree(head.Size, old.Size, l.hashes))
			if err := proof.VerifyConsistency(hasher, uint64(old.Size), uint64(head.Size), raw(extends), old.Root[:], head.Root[:]); err != nil {
				t.Fatalf("from a tree of %d to one of %d: %v", old.Size, head.Size, err)
			}
		}
		heads = append(heads, head)
	}
	if want := fmt.Sprintf("punchclock/cafe\n78\n%s\n\n— punchclock ", heads[11].Root); !strings.HasPrefix(l.head.Checkpoint, want) {
		t.Errorf("the checkpoint is %q, want it to begin with %q", l.head.Checkpoint, want)
	}
}

func TestNothingIsSignedOnTopOfAnAlteredTree(t *testing.T) {
	k := newKeys(t)
	for name, alter := range map[string]func(*memoryLog){
		"a hash":             func(l *memoryLog) { l.hashes[3][2][0]++ },
		"a deleted row":      func(l *memoryLog) { delete(l.hashes, 3) },
		"an older signature": func(l *memoryLog) { l.head.Checkpoint = l.rows[3].Checkpoint },
		"no signature":       func(l *memoryLog) { l.head.Checkpoint = "" },
		"another company's": func(l *memoryLog) {
			l.head.Checkpoint = must(k.sign(Checkpoint{"bar", 5, must(tlog.TreeHash(5, l.hashes))}))
		},
	} {
		l := logOf(k, closing(cafe(4)))
		alter(l)
		if err := l.append(k, must(week(0).Entry("cafe", KindReopening, sealed).Row())); !errors.Is(err, ErrDamaged) {
			t.Errorf("%s: got %v, want %v", name, err, ErrDamaged)
		}
	}
}

func TestAKeyCanBeRotated(t *testing.T) {
	first, second := NewKey(), NewKey()
	old, both, next := must(ParseKeys(first)), must(ParseKeys(first+"\r\n# since May\r\n"+second)), must(ParseKeys(second))
	row := func() Row { return must(week(0).Entry("cafe", KindClosing, sealed).Row()) }
	l := &memoryLog{}
	must(0, l.append(old, row()))
	if err := l.append(next, row()); !errors.Is(err, ErrUnknownKey) {
		t.Errorf("a node without the old key: got %v, want %v", err, ErrUnknownKey)
	}
	must(0, l.append(both, row()))
	for _, k := range []*Keys{old, next} {
		if _, err := must(ParseKeys(k.Public()[0])).Open(l.head.Checkpoint); err != nil {
			t.Errorf("a reader with one of both keys: %v", err)
		}
	}
	must(0, l.append(old, row())) // a node whose file is still the old one
	must(0, l.append(must(ParseKeys(old.Public()[0]+"\n"+second)), row()))
	if _, err := old.Open(l.head.Checkpoint); !errors.Is(err, ErrUnknownKey) {
		t.Errorf("the retired key: got %v, want %v", err, ErrUnknownKey)
	}
	if _, err := ParseKeys("\n" + first[:len(first)-4]); err == nil || !strings.Contains(err.Error(), "line 2") || strings.Contains(err.Error(), first[40:60]) {
		t.Errorf("a key that is cut short: got %v, want its line and not its text", err)
	}
}
