package api

import (
	"fmt"
	"strings"
	"testing"
)

func TestCalendarKeyIsNotTraced(t *testing.T) {
	h, key := newHarness(t), strings.Repeat("ab", 32)
	h.send(t, request{method: "GET", path: calendarPath + "?company=acme&employee=anna&key=" + key})
	span := h.span(t, 0)
	if got := fmt.Sprint(span.Name(), span.Attributes(), span.Events()); !strings.Contains(got, calendarPath) || strings.Contains(got, key) {
		t.Errorf("the span is %s; want the path without the key", got)
	}
}
