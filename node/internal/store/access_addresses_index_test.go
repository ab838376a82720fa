package store

import (
	"testing"
	"time"
)

func TestAStartingNodeIndexesOnlyTheAddressesOfChangedCompanies(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company(string(foldHome))
		node := s.mustOpenForBackground(NodeRole)
		hire := func(employee string, ago time.Duration) {
			s.exec(`INSERT INTO employees (crdb_region, company_id, employee_id, name, email, changed_at)
				SELECT crdb_region, company_id, $2, '', $3, $4 FROM homes WHERE company_id = $1`,
				company, employee, employee+"@example.com", time.Now().Add(-ago))
		}
		// The index is emptied before each search, so that its rows show what the search has copied.
		copies := func(want int) func() bool {
			return func() bool {
				s.exec(`DELETE FROM credentials WHERE company_id = $1`, company)
				if err := node.IndexAddresses(s.ctx, string(foldHome), time.Time{}, func(c string) bool { return c == company }); err != nil {
					t.Fatal(err)
				}
				return s.count(`SELECT count(*) FROM credentials WHERE company_id = $1`, company) == want
			}
		}

		hire("anna", time.Hour)
		s.exec(`UPDATE homes SET moving_from = 'ap-south' WHERE company_id = $1`, company)
		await(t, "the first search copies the address", copies(1))
		s.exec(`UPDATE homes SET moving_from = NULL WHERE company_id = $1`, company)
		await(t, "a company that was still arriving is copied again", copies(1))
		await(t, "an unchanged company is skipped", copies(0))
		hire("ben", time.Minute)
		await(t, "a change that was committed late is found", copies(2))
	})
}
