package terminal

import (
	"fmt"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/table"
)

func BenchmarkTimecard(b *testing.B) {
	const people, days = 200, 25
	var roster []table.RosterName
	file := []byte("Employee ID,Name,Department,Date,In,Out,Break,Total Hours,Pay Code\n")
	for p := range people {
		roster = append(roster, table.RosterName{ID: fmt.Sprint("e", p), Name: fmt.Sprint("Person ", p)})
		for day := range days {
			file = fmt.Appendf(file, "e%d,Person %[1]d,Bar,12/%d/2026,8:%02d AM,4:%02[3]d PM,30,7.50,Regular\n", p, day+1, p%60)
		}
	}
	text := string(file)
	for b.Loop() {
		company := &table.TimecardPeople{
			Load:        func() ([]table.RosterName, error) { return roster, nil },
			LoadCompany: func() (table.TimecardCompany, error) { return table.TimecardCompany{}, nil },
		}
		r, err := Open(b.Context(), fileOf(text), Config{Company: "acme", Zone: time.UTC, Repeated: RepeatedRefuse}, table.Options{People: company})
		if err != nil {
			b.Fatal(err)
		}
		punches := 0
		for _, err := r.Next(); err == nil; _, err = r.Next() {
			punches++
		}
		if punches != 4*people*days {
			b.Fatalf("read %d punches, want %d", punches, 4*people*days)
		}
	}
}
