package store

import (
	"reflect"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

// largeChanges stores one change of anna's day for each size in kB.
func (s *testStore) largeChanges(sizes ...int) (company string) {
	company = s.company("us-east")
	s.change("us-east", company, 1, int64(len(sizes)), "anna")
	for i, kB := range sizes {
		s.exec(`UPDATE changes SET document = '"' || repeat('ü', $3) || '"' WHERE company_id = $1 AND seq = $2`, company, i+1, kB*500)
	}
	return company
}

func TestPagesOfChangesAreBoundedInBytes(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.largeChanges(1, 6000, 2000, 2000, 2000, 1)
		var got [][]int64
		for after := int64(0); ; {
			list, err := s.Changes(s.ctx, "us-east", company, after, 1000)
			if err != nil {
				t.Fatal(err)
			}
			if len(list) == 0 {
				break
			}
			got, after = append(got, seqs(list)), list[len(list)-1].Seq
		}
		if want := [][]int64{{1}, {2}, {3, 4}, {5, 6}}; !reflect.DeepEqual(got, want) {
			t.Errorf("the pages are %v, want %v", got, want)
		}
		s.exec(`DELETE FROM changes WHERE company_id = $1 AND seq = 1`, company)
		for want, asked := range map[int][]int64{1: {2, 3}, 2: {5, 6}, 3: {1, 3, 4, 5}} {
			if n, err := s.ChangesInPage(s.ctx, "us-east", company, asked); err != nil || n != want {
				t.Errorf("%d of the changes %v fit into a page, %v; want %d", n, asked, err, want)
			}
		}
	})
}

// The length has a leading zero and a 9, so it is not a valid octal number.
func TestACompactChangeCountsWithTheLengthOfItsJSON(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		const length = 989
		company := s.largeChanges(1, 1, 1)
		s.exec(`UPDATE changes SET document = repeat('x', $2) WHERE company_id = $1 AND seq = 1`, company, feedPageBytes-length)
		s.exec(`UPDATE changes SET document = '~098912' WHERE company_id = $1 AND seq = 2`, company)
		s.exec(`UPDATE changes SET document = '1' WHERE company_id = $1 AND seq = 3`, company)
		n, err := s.ChangesInPage(s.ctx, "us-east", company, []int64{1, 2, 3})
		if err != nil || n != 2 {
			t.Errorf("%d changes fit into a page, %v; want the 2 that fill it exactly", n, err)
		}
	})
}

func TestPagesOfAHistoryAreBoundedInBytes(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company, date := s.largeChanges(500, 500, 500, 2000, 1, 1), attendance.DateOf(time.Date(2026, 11, 2, 0, 0, 0, 0, time.UTC))
		var after int64
		for _, last := range []int64{2, 3, 4, 6} {
			list, more, err := s.DayHistory(s.ctx, "us-east", company, "anna", date, after)
			if err != nil || int64(len(list)) != last-after || list[0].Seq != after+1 || more != (last < 6) {
				t.Fatalf("%d changes after %d, more: %t, %v; want those up to %d", len(list), after, more, err, last)
			}
			after = last
		}
		if list, more, err := s.DayHistory(s.ctx, "us-east", company, "ben", date, 0); err != nil || more || len(list) > 0 {
			t.Errorf("ben has %d changes, more: %t, %v; want none", len(list), more, err)
		}
	})
}
