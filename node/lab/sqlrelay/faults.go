package sqlrelay

import (
	"bytes"
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"strings"
	"sync"
)

// To make a statement fail, the relay sends one of these in its place. The error then comes from the server itself, which
// aborts the transaction and skips the rest of a pipeline as it would after a real failure.
const (
	conflictSQL = `DO $$ BEGIN RAISE 'restart transaction: injected by the relay' USING ERRCODE = '40001'; END $$`
	deniedSQL   = `DO $$ BEGIN RAISE 'no SELECT privilege at the time of the follower read: refused by the relay' USING ERRCODE = '42501'; END $$`
)

// preparedName returns the name under which each connection has prepared one of those statements.
func preparedName(sql string) string { return fmt.Sprintf("relay %x", crc32.ChecksumIEEE([]byte(sql))) }

// substitute returns the failing statement that is to run in place of the client's, or "" if there is none.
func (s *session) substitute(sql string, args [][]byte) string {
	switch {
	case s.reading != nil && s.past.denies(s.reading, s.user, sql):
		return deniedSQL
	case s.inject(sql, args):
		return conflictSQL
	}
	return ""
}

// transaction is what a session knows of its transaction from the client's statements.
type transaction struct {
	open, readOnly bool
	aborted        bool   // by an injected conflict, until a rollback
	mayLose        bool   // it has a statement of Config.Losing
	work           string // its first statement with arguments, which a retry repeats
	conflictIn     int    // statements until the conflict, unless the commit comes first; 0: none
}

// conflictWithin is the most statements that run before a planned conflict. It is about twice the length of a
// transaction, so half of the conflicts come at the commit.
const conflictWithin = 12

// inject reports whether a statement is to fail with a conflict, and notes whether its reply is to be lost. Only explicit
// write transactions get conflicts, because CockroachDB retries a single statement by itself.
func (s *session) inject(sql string, args [][]byte) (conflict bool) {
	if !s.product {
		return false
	}
	// A retry is recognised by its statement and its first two arguments, the region and the company. The other arguments
	// may differ in a retry.
	work := sql + string(bytes.Join(args[:min(2, len(args))], nil))
	mayLose := strings.HasPrefix(sql, s.cfg.Losing)
	sql = strings.ToUpper(sql)
	verb, _, _ := strings.Cut(sql, " ")
	commits := strings.HasSuffix(sql, "COMMIT")
	tx := &s.tx
	switch {
	case verb == "BEGIN":
		*tx = transaction{open: true, readOnly: strings.Contains(sql, "PRIORITY HIGH") || strings.Contains(sql, "READ ONLY")}
		return false
	case verb == "ROLLBACK":
		// A rollback to a savepoint leaves the transaction open. It may follow a pipeline whose COMMIT the server
		// skipped.
		tx.aborted = false
		tx.open = sql != verb
		return false
	case tx.aborted:
		return false
	case !tx.open:
		if mayLose && (verb == "INSERT" || verb == "UPDATE" || verb == "DELETE") {
			s.lose(work)
		}
		return false
	case tx.work == "" && len(args) > 0 && !tx.readOnly:
		tx.work = work
		tx.conflictIn = s.dice.roll("conflict "+work, s.cfg.Conflicts, conflictWithin)
	}
	tx.open = !commits
	tx.mayLose = tx.mayLose || mayLose
	if tx.conflictIn == 1 || (tx.conflictIn > 1 && (commits || verb == "RELEASE")) {
		tx.conflictIn = 0
		tx.aborted = true
		return true
	}
	tx.conflictIn = max(0, tx.conflictIn-1)
	if commits && tx.mayLose && tx.work != "" {
		s.lose(tx.work)
	}
	return false
}

func (s *session) lose(work string) {
	if s.dice.roll("loss "+work, s.cfg.Losses, 1) > 0 {
		s.losing.Store(true)
	}
}

// dice decides at random which work gets a fault. It never hits the same work twice in a row, so that a retry succeeds
// however high the rate of faults is.
type dice struct {
	mu     sync.Mutex // guards both fields
	random *rand.Rand
	hit    map[string]bool
}

func newDice(seed uint64) *dice {
	return &dice{random: rand.New(rand.NewPCG(seed, 0)), hit: make(map[string]bool)}
}

// roll returns a number from 1 to sides with a probability of one in every, and otherwise 0.
func (d *dice) roll(work string, every, sides int) int {
	d.mu.Lock()
	defer d.mu.Unlock()
	if every <= 0 || d.hit[work] || d.random.IntN(every) > 0 {
		delete(d.hit, work)
		return 0
	}
	d.hit[work] = true
	return 1 + d.random.IntN(sides)
}
