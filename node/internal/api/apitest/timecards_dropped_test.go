package apitest

import (
	"fmt"
	"strings"
	"testing"
)

func TestARowThatIsNoLongerWorkReplacesItsShift(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	const header = "Employee ID,Date,In,Out,Type\n"
	row := func(kind string) string { return fmt.Sprintf("anna,%s,8:00,16:00,%s\n", s.DateIn(-2), kind) }
	other := fmt.Sprintf("anna,%s,8:00,16:00,Regular\n", s.DateIn(-12))
	for _, step := range []struct {
		rows, flags, want string
		overlaps          int // that the API finds before the command runs
	}{
		{row("Deleted") + row("Regular"), "", "2 recorded", 0},
		{row("Regular"), "", "2 replayed", 0},
		{row("Deleted") + row("Regular"), "", "2 replayed", 0},
		{row("Sick Pay") + other, "", "--replace: the file's shifts replace", 1},
		{row("Rejected") + row("Deleted"), "", "file:     not work", 1},
		{row("Deleted"), "--replace --dry-run", "2 punches would be voided", 1},
		{row("Deleted"), "--replace", "2 punches were voided", 1},
		{row("Deleted"), "--replace", "0 refused\n<nil>", 0},
		{row("Regular"), "", "2 restored", 0},
		{row("Sick Pay") + other, "--replace", "2 punches were voided", 1},
		{row("Sick Pay") + other, "", "2 replayed, 1 refused", 0},
	} {
		read := Call[struct{ Overlaps, Corrections []object }](s, s.Token, "POST /v1/punch-files?mode=replace", []byte(header+step.rows), 200)
		if len(read.Overlaps) != step.overlaps || (step.overlaps > 0 && (len(read.Corrections) != 2 || fmt.Sprint(read.Overlaps[0]["after"]) != "[]")) {
			t.Errorf("%+v: the API answers %+v", step, read)
		}
		if said := importText(s, header+step.rows, step.flags); !strings.Contains(said, step.want) {
			t.Fatalf("%+v: the command says %s", step, said)
		}
	}
}
