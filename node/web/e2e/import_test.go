package e2e_test

import "testing"

func TestAnImportAsksAboutAColumnThatMayDecide(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	s.Post("/v1/roster/employees", map[string]string{"employee": "7", "name": "Özlem Berg"})
	p := s.open("/board/people", s.token)
	p.sees("Özlem Berg")
	p.importFor("absences")
	p.dropFile("Name,Type,Date,Call back,Slot\nOzlem Berg,Annual leave," + s.NextMarch(3) + ",AM,Afternoon\n")
	p.sees("The column “Call back”")
	p.enter("Part of day", "")
	p.sees("The column “Slot”")
	p.enter("Part of day", "Slot")
	p.sees("1 new")
	p.sound()
}

func TestAnImportAsksWhatAStatusMeansOnce(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	s.Post("/v1/roster/employees", map[string]string{"employee": "7", "name": "Anna Berg"})
	p := s.open("/board/people", s.token)
	p.sees("Anna Berg")
	file := "Employee,Type,Date,Stage\n7,sick," + s.NextMarch(3) + ",Approved\n7,sick," + s.NextMarch(4) + ",With HR\n"
	p.importFor("absences")
	p.dropFile(file)
	p.sees("The column “Stage” may change")
	p.sound()
	p.enter("With HR (1 row)", "skip")
	p.sees("1 skipped")
	p.hit("Import 1 row")
	p.sees("1 row imported")

	p.importFor("absences")
	p.dropFile(file)
	p.sees("1 skipped")
	p.enter("With HR (1 row)", "import")
	p.sees("1 new")
}
