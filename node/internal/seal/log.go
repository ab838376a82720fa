// Package seal makes and verifies the sealed records of pay periods. A company has one append-only Merkle tree (RFC 6962)
// whose leaves are its people's statements, and whose head is a signed checkpoint (c2sp.org/tlog-checkpoint). The package
// does no I/O besides reading a file that it is handed, and its cryptography is that of golang.org/x/mod/sumdb. The format
// is described in docs/reference/seal-format.md.
package seal

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/mod/sumdb/tlog"

	"github.com/punchclock/punchclock/node/punch"
)

const (
	originPrefix = "punchclock/"
	// MaxSize bounds a tree, so that tlog's arithmetic on its indexes cannot overflow.
	MaxSize = 1 << 40
)

// Checkpoint is the head of a company's tree.
type Checkpoint struct {
	Company string
	Size    int64
	Root    tlog.Hash
}

// ParseCheckpoint reads a checkpoint without looking at its signatures.
func ParseCheckpoint(text string) (c Checkpoint, err error) {
	lines := strings.SplitN(text, "\n", 4)
	if len(lines) == 4 {
		var ours bool
		c.Company, ours = strings.CutPrefix(lines[0], originPrefix)
		c.Size, _ = strconv.ParseInt(lines[1], 10, 64)
		if c.Root, err = tlog.ParseHash(lines[2]); err == nil && ours && punch.ValidCompany(c.Company) && c.Size > 0 && c.Size <= MaxSize {
			return c, nil
		}
	}
	return Checkpoint{}, errors.New("the checkpoint must have three lines: punchclock/COMPANY, the size of the tree, and its root hash")
}

// Hashes holds some of a tree's hashes, by the index of a leaf. Each list has the leaf's own hash, followed by the hash of
// each subtree whose last leaf it is, from the smallest subtree to the largest.
type Hashes map[int64][]tlog.Hash

// ErrDamaged means that the stored tree is not the one that was signed.
var ErrDamaged = errors.New("the stored seals are damaged; `punchclock attendance check` says where")

func leafOf(index int64) (leaf int64, level int) {
	level, n := tlog.SplitStoredHashIndex(index)
	return (n+1)<<level - 1, level
}

// ReadHashes implements tlog.HashReader.
func (h Hashes) ReadHashes(indexes []int64) ([]tlog.Hash, error) {
	list := make([]tlog.Hash, len(indexes))
	for i, index := range indexes {
		leaf, level := leafOf(index)
		if level >= len(h[leaf]) {
			return nil, fmt.Errorf("entry %d is missing: %w", leaf, ErrDamaged)
		}
		list[i] = h[leaf][level]
	}
	return list, nil
}

// Needed returns the leaves whose hashes a computation reads, so that one SQL statement can fetch them all. It finds them
// by a dry run of the computation on zero hashes, which works because what tlog reads depends only on indexes and sizes.
func Needed(compute func(tlog.HashReader) error) []int64 {
	leaves := make(map[int64]bool)
	// An error of the dry run is ignored, because the real run reports it.
	_ = compute(tlog.HashReaderFunc(func(indexes []int64) ([]tlog.Hash, error) {
		for _, index := range indexes {
			leaf, _ := leafOf(index)
			leaves[leaf] = true
		}
		return make([]tlog.Hash, len(indexes)), nil
	}))
	return slices.Sorted(maps.Keys(leaves))
}

// Edge returns the leaves that hold the hashes of the right edge of a tree of the given size. Those hashes are enough to
// compute the root and to append to the tree.
func Edge(size int64) []int64 {
	return Needed(func(r tlog.HashReader) error {
		_, err := tlog.TreeHash(size, r)
		return err
	})
}

// Row is an entry as the database holds it.
type Row struct {
	Index            int64
	Hashes           []tlog.Hash
	Kind             Kind
	Period, Employee string
	Body             []byte // the entry's text, compressed; nil once it is removed
	Disclosures      string // JSON
	Removed          Absent
	Checkpoint       string // set only on the last row that a transaction appended
}

// Head is the newest checkpoint of a company's tree, as it is stored. The zero value is an empty tree.
type Head struct {
	Size       int64
	Checkpoint string
}

// Append assigns the rows their indexes and hashes after head, and puts the signed new checkpoint into the last row. edge
// must hold the hashes of the leaves that Edge(head.Size) returns. Append first verifies the old checkpoint and those
// hashes, because the new signature would otherwise vouch for anything that had been written into the database.
func Append(k *Keys, company string, head Head, edge Hashes, rows []Row) error {
	if len(rows) == 0 {
		return nil
	}
	if head.Size > 0 {
		signed, err := k.Open(head.Checkpoint)
		if errors.Is(err, ErrUnknownKey) {
			return fmt.Errorf("%w; if that key is yours, add it or its public key to the key file", err)
		}
		root, missing := tlog.TreeHash(head.Size, edge)
		if err != nil || missing != nil || signed != (Checkpoint{company, head.Size, root}) {
			return ErrDamaged
		}
	}
	hashes := Hashes{}
	maps.Copy(hashes, edge)
	for i := range rows {
		r := &rows[i]
		var err error
		r.Index = head.Size + int64(i)
		if r.Hashes, err = tlog.StoredHashesForRecordHash(r.Index, r.Hashes[0], hashes); err != nil {
			return err
		}
		hashes[r.Index] = r.Hashes
	}
	last := &rows[len(rows)-1]
	root, err := tlog.TreeHash(last.Index+1, hashes)
	if err == nil {
		last.Checkpoint, err = k.sign(Checkpoint{company, last.Index + 1, root})
	}
	return err
}
