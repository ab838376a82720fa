package fair

import "testing"

// TestLinesTakeTurns also holds that an empty queue remembers no company. Callers may make up their names.
func TestLinesTakeTurns(t *testing.T) {
	var q Queue[string]
	for _, value := range []string{"a1", "a2", "a3", "a4", "b1", "c1", "b2"} {
		q.Push(value[:1], value, 10)
	}
	if flood, fresh := q.Before("a"), q.Before("d"); flood != 7 || fresh != 3 {
		t.Errorf("%d values go before one of a and %d before one of d, want 7 and 3", flood, fresh)
	}
	if out, ok := q.PushOut(4); ok {
		t.Errorf("%s was pushed out of a line that may keep 4", out)
	}
	got, _ := q.PushOut(0)
	for q.Len() > 0 {
		got += " " + q.Pop()
	}
	if want := "a4 a1 b1 c1 a2 b2 a3"; got != want || q.Size() != 0 || len(q.byCompany) != 0 {
		t.Errorf("got %s, and a size of %d in %d lines is left; want %s and nothing", got, q.Size(), len(q.byCompany), want)
	}
}
