package e2e_test

import (
	"testing"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

func TestACompanyMovesIn(t *testing.T) {
	longtest.Land(t, "it is the journey of the imports of rotas and balances")
	t.Parallel()
	s := newShop(t)
	s.Post("/v1/roster/employees", map[string]string{"employee": "7", "name": "Özlem Berg"})
	p := s.open("/board/people", s.token)
	p.sees("Özlem Berg")
	p.importFor("badges")
	p.dropFile("Card,Name\n4711,Ozlem Berg\n")
	p.hit("Import 1 row")
	p.sees("1 row imported")

	p.importFor("balances")
	p.dropFile("Name,Allowance,Days left\nOzlem Berg,28,3\n")
	p.enter("Balances as of", s.DateIn(0))
	p.sees("1 new")
	p.sound()

	p = s.open("/board/rota?week="+s.NextMarch(3), s.token)
	p.sees("Özlem Berg")
	p.hit("Import")
	p.dropFile("Name," + s.NextMarch(3) + "," + s.NextMarch(4) + "\nOzlem Berg,Long,OFF\n")
	p.enter("Or the times for “Long”", "06:00-18:00")
	p.sees("Staff see the shifts at once")
	p.sound()
	p.hit("Import 1 row")
	p.sees("over the daily limit")
}
