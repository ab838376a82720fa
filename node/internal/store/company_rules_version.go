package store

import (
	"encoding/json/v2"
	"fmt"
	"strconv"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/node/punch"
)

// Settings, schedules, dated shifts and named documents are stored with the version of their format, because two releases
// share the database during an upgrade. Loaders select them through ruleText, which withholds a document that is too new
// for this release, so that even a loader that ignores unknown JSON members cannot act on half of a rule. The cost is
// that a request which needs such a document is Unavailable until the node is upgraded.

// newerRule stands in for a withheld document. It is not JSON.
const newerRule = "newer"

func isNewer(row string) string {
	return row + `.rules_version > ` + strconv.Itoa(upgrade.NewestRules)
}

func ruleText(row string) string {
	return `CASE WHEN ` + isNewer(row) + ` THEN '` + newerRule + `' ELSE ` + row + `.document END`
}

// unreadableRetry is the Retry-After for a document that this release cannot read. It is long enough that clients do not
// hammer a node that needs an operator, and short enough for a rolling upgrade.
const unreadableRetry = 5 * time.Second

// checkRule refuses a document that ruleText has withheld.
func checkRule(text, table, company string) error {
	if text != newerRule {
		return nil
	}
	return punch.Retryable(punch.Unavailable, unreadableRetry, fmt.Sprintf(
		"a row of company %s in the table %s was written by a newer release; the operator must upgrade this node or command", company, table), nil)
}

// unknownDocument returns an Unavailable error for a stored document that cannot be parsed. The parsers of rules return
// Invalid, but a bad stored document is never the caller's fault.
func unknownDocument(table, company string, err error) error {
	return punch.Retryable(punch.Unavailable, unreadableRetry, fmt.Sprintf(
		"this release cannot read a row of company %s in the table %s", company, table), err)
}

func parseRule[T any](text, table, company string, parse func([]byte) (T, error)) (rule T, err error) {
	if err := checkRule(text, table, company); err != nil {
		return rule, err
	}
	if rule, err = parse([]byte(text)); err != nil {
		err = unknownDocument(table, company, err)
	}
	return rule, err
}

func decodeRule(text, table, company string, into any, options ...json.Options) error {
	_, err := parseRule(text, table, company, func(text []byte) (any, error) { return into, json.Unmarshal(text, into, options...) })
	return err
}

func parseShift(text, company string) (s *attendance.Shift, err error) {
	err = decodeRule(text, "shifts", company, &s, json.RejectUnknownMembers(true))
	return s, err
}
