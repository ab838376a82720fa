package visitor

import "testing"

func TestANodeMustServeOrWithholdAsItsStopSays(t *testing.T) {
	for _, c := range []struct {
		withholds bool
		status    int
		body      string
		passes    bool
	}{
		{false, 200, "not JSON", true},
		{false, 200, `{"refused":[{"row":1}]}`, false},
		{false, 503, `{"code":"upgrading"}`, false},
		{true, 503, `{"code":"upgrading"}`, true},
		{true, 503, `{"code":"unavailable"}`, false},
		{true, 200, `{}`, false},
	} {
		if _, err := judge(Stop{Withholds: c.withholds}, c.status, c.body); (err == nil) != c.passes {
			t.Errorf("%+v gives the error %v", c, err)
		}
	}
}
