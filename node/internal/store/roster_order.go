package store

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/text/names"
)

// Lists sort and search by name_key, the name as normalized by names.SortKey, because lower() and collations depend on the
// database's locale. keyed_name holds the name from which the key was made. Releases up to 0.3 write neither column, so
// each list also checks a partial index for rows whose name differs from keyed_name, and writes their keys. If it cannot
// finish that, as during a move or the first time in a very large company, it sorts by lower(name) instead, which
// misplaces accented names but hides nobody.
//
// Release 0.4 stored the keys of Chinese names without pinyin, so a key that starts with a Chinese character is stale. The
// keyed_name of a key with pinyin starts with pinyinMark. Marked rows stay in the partial index, so each list of a company
// reads its Chinese names once more.

const pinyinMark = "pinyin:"

// unkeyedSQL finds the people whose keys are stale, up to limit in each half. The first half repeats the predicate of the
// index employees_unkeyed, and asks for an order that no other index has. The second reads a range of employees_name_keys.
func unkeyedSQL(limit string) string {
	const staff = `SELECT e.employee_id, e.name FROM employees AS e WHERE HERE(e)`
	return `SELECT employee_id, name FROM (` + staff + ` AND e.keyed_name <> e.name AND e.keyed_name <> ('` + pinyinMark + `' || e.name)
			ORDER BY e.keyed_name LIMIT ` + limit + `) AS renamed
		UNION ALL SELECT employee_id, name FROM (` + staff + ` AND e.keyed_name = e.name
			AND e.name_key >= '` + names.HanFrom + `' AND e.name_key < '` + names.HanUntil + `' ORDER BY e.name_key LIMIT ` + limit + `) AS chinese`
}

// nameKey returns the columns name_key and keyed_name for a name.
func nameKey(name string) (key, keyedName string) {
	key = names.SortKey(name)
	if key == names.Fold(name) {
		return key, name
	}
	return key, pinyinMark + name
}

const (
	// keyBatch is how many rows get their keys in one transaction, which holds the company's lock.
	keyBatch = 1000
	// keyPatience is how long a request keeps starting new batches, out of the five seconds that it has in all.
	keyPatience = time.Second
)

// nameOrder says how a statement sorts and searches names. key is the SQL expression for the name of the employee e. fold
// normalizes a text to search for in key, and cursor the name after which a page starts. The statement must apply lower()
// to both.
type nameOrder struct {
	key          string
	fold, cursor func(string) string
}

var (
	byKey   = nameOrder{`e.name_key`, names.Fold, names.SortKey}
	byLower = nameOrder{`lower(e.name)`, asWritten, asWritten}
)

func asWritten(name string) string { return name }

// lookByName is like readCompany, for a statement that may sort or search by name; names says whether it does. If some
// names lack keys, it tries to write them and then runs do again.
func (db *DB) lookByName(
	ctx context.Context, home, company string, look board.Look, names bool, do func(context.Context, *companyView, nameOrder) error,
) (time.Duration, error) {
	var unkeyed bool
	age, err := db.readCompany(ctx, home, company, look, func(ctx context.Context, v *companyView) error {
		if names {
			forEach(v.queue(unkeyedSQL(`1`)), []any{nil, nil}, func() error {
				unkeyed = true
				return nil
			})
		}
		return do(ctx, v, byKey)
	})
	if err != nil || !unkeyed {
		return age, err
	}
	order := byLower
	if db.keyNames(ctx, company) {
		order = byKey
		look.Fresh = true
	}
	return db.readCompany(ctx, home, company, look, func(ctx context.Context, v *companyView) error { return do(ctx, v, order) })
}

// keyNames writes missing name keys for up to keyPatience, and reports whether all names have keys afterwards. It drops
// errors, because the list works without keys and the next list tries again.
func (db *DB) keyNames(ctx context.Context, company string) (done bool) {
	ctx, cancel := context.WithTimeout(ctx, 2*keyPatience)
	defer cancel()
	var err error
	for began := time.Now(); err == nil && !done && time.Since(began) < keyPatience; {
		err = db.withCompanyLock(ctx, controlLane, company, func(ctx context.Context, v *companyView, _ sheetLock) error {
			db.planForArguments(v)
			unkeyed, err := v.collect(ctx, pgx.RowToStructByPos[struct{ ID, Name string }], unkeyedSQL(`$4::int8`), keyBatch)
			done = len(unkeyed) < keyBatch
			var ids, keys, keyedNames []string
			for _, person := range unkeyed {
				ids = append(ids, person.ID)
				key, keyedName := nameKey(person.Name)
				keys = append(keys, key)
				keyedNames = append(keyedNames, keyedName)
			}
			// The list of ids keeps the plan to these people's rows, even if the statistics are stale.
			v.queue(`UPDATE employees AS e SET name_key = u.name_key, keyed_name = u.keyed_name
				FROM unnest($4::text[], $5::text[], $6::text[]) AS u (employee_id, name_key, keyed_name)
				WHERE HERE(e) AND e.employee_id = u.employee_id AND e.employee_id = ANY ($4::text[])`, ids, keys, keyedNames)
			return err
		})
	}
	return done && err == nil
}
