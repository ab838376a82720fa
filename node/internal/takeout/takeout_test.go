package takeout

import "testing"

func TestNoTwoSealsShareAFileOnAnySystem(t *testing.T) {
	names := make(fileNames)
	for _, c := range [][2]string{{"week", "week"}, {"WEEK~2", "WEEK~2"}, {"Week", "Week~3"}, {"month", "month"}} {
		if got := names.next(c[0]); got != c[1] {
			t.Errorf("the period %s gets the file %s, want %s", c[0], got, c[1])
		}
	}
}
