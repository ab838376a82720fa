package workload

import (
	"slices"
	"testing"
)

func rulesOf(found []Violation) (all Rule) {
	for _, v := range found {
		all += v.Rule
	}
	return all
}

func TestEachOutcomeAllowsItsNumberOfRows(t *testing.T) {
	for outcome, byRows := range map[Outcome][]Rule{
		Acknowledged: {ExactlyOnce, "", ExactlyOnce},
		Refused:      {"", RefusedIsAbsent, RefusedIsAbsent},
		Unknown:      {"", "", AtMostOnce},
	} {
		for rows, want := range byRows {
			found := judgeWrites("shop", []Write{{Kind: Claim, Key: "a", Outcome: outcome}}, inventory{{Claim, "a"}: rows, {Shift, "a"}: 0})
			if got := rulesOf(found); got != want {
				t.Errorf("a write that is %s and has %d rows breaks %q, want %q", outcome, rows, got, want)
			}
		}
	}
	if got := rulesOf(judgeWrites("shop", nil, inventory{{Punch, "a"}: 1})); got != NothingInvented {
		t.Errorf("a row without a write breaks %q, want %q", got, NothingInvented)
	}
}

func TestATokenFollowsItsLastWrite(t *testing.T) {
	for _, c := range []struct {
		kind    Kind
		outcome Outcome
		status  int
		want    Rule
	}{
		{SignIn, Acknowledged, 200, ""}, {SignIn, Acknowledged, 401, ExactlyOnce},
		{SignIn, Refused, 401, ""}, {SignIn, Refused, 200, RefusedIsAbsent},
		{SignOut, Acknowledged, 401, ""}, {SignOut, Acknowledged, 200, EndedStaysEnded},
		{SignOut, Unknown, 200, ""}, {SignOut, Unknown, 401, ""},
	} {
		if got := rulesOf(judgeSession(Write{Kind: c.kind, Outcome: c.outcome}, "node", response{status: c.status})); got != c.want {
			t.Errorf("%+v: breaks %q", c, got)
		}
	}
}

func TestStaleMissingAndSurplusDaysAreFound(t *testing.T) {
	const date = "2026-03-02"
	day := func(employee string, worked int) object {
		return object{"date": date, "employee": employee, "day": object{"worked_seconds": worked}}
	}
	var feed []change
	for _, d := range []object{day("right", 1), day("right", 2), day("stale", 1), day("surplus", 1)} {
		feed = append(feed, change{Kind: "day", Date: date, Employee: d["employee"].(string), Document: d["day"].(object)})
	}
	got := differentDays(feed, []object{day("right", 2), day("stale", 2), day("missing", 0)}, date, date)
	if want := []string{date + " stale", date + " missing", date + " surplus"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestADeliveryMayRepeatButNotDiffer(t *testing.T) {
	feed := []change{{Seq: 1, Kind: "day"}, {Seq: 2, Kind: "day"}, {Seq: 3, Kind: "day"}}
	got := misdelivered(feed, []change{feed[0], feed[0], {Seq: 2, Kind: "period"}, feed[1]})
	if want := []int64{2, 3}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
