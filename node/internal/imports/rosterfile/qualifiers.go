package rosterfile

import (
	"cmp"
	"regexp"
	"strconv"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/punch"
)

// These columns are not stored, but ignoring them would change what a line means.
var (
	statusColumn = table.Column{Name: "status", Words: words("approval status, leave status, request status, estado, 审批结果"),
		Fallback: words("approved, genehmigt, aprobado, 审批状态")}
	daysColumn = table.Column{Name: "days", Words: words("number of days, total days, leave days, tage, anzahl tage, días, 天数, 请假天数, 时长(天)"),
		Fallback: words("requested days, total leave days, duration, dauer, duración, 时长, 请假时长"), Values: map[string][]string{"1": partColumn.Values["full"]}}
	halfDayColumn = table.Column{Name: "half_day", Words: words("halber tag, halbtags, medio día, 半天"), Values: map[string][]string{
		"yes": append(words("yes,1"), removeColumn.Values["yes"]...), "no": append(words("no,0"), removeColumn.Values["no"]...),
		"full": partColumn.Values["full"], "first_half": partColumn.Values["first_half"], "second_half": partColumn.Values["second_half"],
	}}
	regionColumn = column("region", table.Text, "state, states, province, bundesland, bundesländer, comunidad, comunidad autónoma", "location, standort")
)

const ownLine = "give a part of a day its own line, with first_half or second_half in the column part"

var wholeDays = regexp.MustCompile(`(?i)^(\d+)(?:[.,]0+)? ?(?:d|days?|tage?|días?|天)?$`)

// checkLength refuses a line whose stated length contradicts the number of its dates. Fewer whole days are usual,
// because days off are not counted.
func checkLength(r row, dates int, part attendance.Part) error {
	partGiven := r.Field("part") != "" || part != attendance.Full
	if half := r.Field("half_day"); !partGiven && half != "" && half != "no" && half != "full" {
		return punch.InvalidField("half_day", "%s", ownLine)
	}
	days := cmp.Or(table.PlainDigits(r.Field("days")), "1")
	if m := wholeDays.FindStringSubmatch(days); m != nil {
		if n, err := strconv.Atoi(m[1]); err != nil || n > dates {
			return punch.InvalidField("days", "is %.64q, but the dates cover %d; put the last day in the column to, or ignore the column with --map days=", days, dates)
		}
	} else if !partGiven {
		return punch.InvalidField("days", "%.64q is not a number of whole days; %s", days, ownLine)
	}
	return nil
}
