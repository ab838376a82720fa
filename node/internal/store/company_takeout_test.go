package store

import (
	"bytes"
	"context"
	"encoding/json/jsontext"
	"testing"

	"github.com/punchclock/punchclock/node/internal/takeout"
	"github.com/punchclock/punchclock/node/punch"
)

// busyStore calls meanwhile before each page of an export.
type busyStore struct {
	*DB
	meanwhile func()
}

func (s busyStore) TakeoutPage(ctx context.Context, head *takeout.Head, table string, after takeout.Cursor) ([]jsontext.Value, takeout.Cursor, error) {
	s.meanwhile()
	return s.DB.TakeoutPage(ctx, head, table, after)
}

func TestACompanysExportShowsOneMoment(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		r := s.rosterOf(s.company(string(foldHome)))
		company := r.change.Company
		_, at := workday()
		r.imports("employees", "employee,name\nanna,Anna\n", 1, 0, 0, 0)
		s.record(company, "anna", punch.In, at("08:00"))

		hired := false
		busy := busyStore{s.DB, func() {
			if !hired {
				r.imports("employees", "employee,name\nben,Ben\n", 1, 0, 0, 0)
				s.record(company, "ben", punch.In, at("09:00"))
			}
			hired = true
		}}
		export, err := takeout.Begin(s.ctx, busy, anOperator, company, nil, "")
		if err != nil {
			t.Fatal(err)
		}
		manifest, err := export.Write(s.ctx, new(bytes.Buffer))
		if err != nil {
			t.Fatal(err)
		}
		if rows := manifest.Rows; rows["employees"] != 1 || rows["punches"] != 1 {
			t.Errorf("the export has the rows %v, want only Anna and her punch, because Ben came after it had begun", rows)
		}
	})
}
