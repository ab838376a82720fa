package e2e_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
)

// omits checks that the finished preview of an import lacks a text.
func (p *tab) omits(text string) {
	p.Helper()
	p.await(`document.querySelector("dialog[open] [aria-busy=false]")`)
	if shown := js[string](p, `document.querySelector("dialog[open]").innerText`); strings.Contains(shown, text) {
		p.Errorf("the import shows %q: %s", text, shown)
	}
}

func TestAnImportNamesTheCauseOfARefusedRow(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	p := s.open("/board/timesheets", s.token)
	p.hit("Import punches")
	p.dropFile("Employee ID,Date,In,Out,Pay Code\nanna," + s.DateIn(-3) + ",9:00,17:00,PTO\n")
	p.sees("is not work; enter it as an absence")
	p.omits("other times")

	p = s.open("/board/people", s.token)
	p.importFor("balances")
	p.dropFile("Employee ID,Balance,Date\nanna,10,2020-11-25\n")
	p.answer("carried into the next year", "Import them anyway")
	p.sees("two years")
	p.omits("missing or not valid")
	p.sound()
}

func TestAnImportAsksForTheSheetAndAllMissingColumnsAtOnce(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	book := excelize.NewFile()
	for _, sheet := range []string{"Sheet1", "Granted"} {
		_, err := book.NewSheet(sheet)
		err = errors.Join(err,
			book.SetSheetRow(sheet, "A1", &[]string{"Employee", "Why", "Away", "Back"}),
			book.SetSheetRow(sheet, "A2", &[]string{"anna", "sick", s.NextMarch(3), s.NextMarch(4)}))
		if err != nil {
			t.Fatal(err)
		}
	}
	file, err := book.WriteToBuffer()
	if err != nil {
		t.Fatal(err)
	}
	p := s.open("/board/people", s.token)
	p.importFor("absences")
	p.dropBytes(file.Bytes())
	p.sees("Which sheet do you want to import? Which column holds “From or Date”? Which column holds “To or Date”? Which column holds “Type”?")
	p.sound()
	p.enter("Type", "Why")
	p.enter("From", "Away")
	p.enter("Sheet", "Granted") // the columns that are matched stay so
	p.enter("To", "Back")
	p.sees("Import 1 row")
}

func TestAnImportOfBalancesAsksForTheirDateWithTheColumns(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	p := s.open("/board/people", s.token)
	p.importFor("balances")
	p.dropFile("Employee ID,Pot\nanna,10\n")
	p.sees("Which column holds “Balance”?")
	p.enter("Balances as of", s.DateIn(0))
	p.enter("Balance", "Pot")
	p.await(`document.querySelector(".import-preview")`)
}

func TestAnImportDoesNotAskAboutEmptyCellsThatHoldNothingBack(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	p := s.open("/board/rota", s.token)
	p.hit("Import")
	header := "Employee ID," + s.DateIn(7) + "," + s.DateIn(8) + "\n"
	p.dropFile(header + "anna,09:00-17:00,\n")
	p.sees("Import 1 row")
	p.omits("Empty (1 row)")
	p.omits("Or the times for")

	p.dropFile(header + "anna,Q,\n")
	p.sees("Or the times for “Q”")
	p.omits("Empty (1 row)")
}

func TestAnImportAsksItsDoubtsTogetherWithTheMissingColumns(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	p := s.open("/board/timesheets", s.token)
	p.hit("Import punches")
	p.dropFile("Kuka,Päivä,Alku,Loppu,Total\nanna," + s.DateIn(-3) + ",08:00,17:00,8\n")
	p.sees("Which column holds “Date”?")
	p.asks(1)
	p.omits("Import 2 punches")
	p.sound()
	p.answer("total", "The times count")
	p.enter("Employee ID", "Kuka")
	p.enter("Date", "Päivä")
	p.enter("Clock in", "Alku")
	p.enter("Clock out", "Loppu")
	p.sees("Import 2 punches")
	p.hasAnswer("total", "The times count")

	p.dropFile("User ID,Time,Tila\n7," + s.DateIn(-3) + " 08:00,OK\n7," + s.DateIn(-3) + " 09:00,Hylätty\n")
	p.sees("Serial number")
	p.asks(1)

	p = s.open("/board/people", s.token)
	p.importFor("employees")
	p.dropFile("Employee,Aloitus\nCy Lee," + s.DateIn(-30) + "\n")
	p.sees("create IDs from their names")
	p.asks(1)
}

func TestAnImportWaitsWhileOtherCompaniesFilesFillTheNode(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	p := s.open("/board/timesheets", s.token, `{
		let refusals = 4;
		const send = fetch;
		window.fetch = async (url, init) => String(url).includes("confirm=") && refusals-- > 0
			? Response.json({ code: "overloaded" }, { status: 503, headers: { "Retry-After": 1 } }) : send(url, init);
	}`)
	p.hit("Import punches")
	p.dropFile("Employee ID,Date,In,Out\nanna," + s.DateIn(-3) + ",08:00,16:00\n")
	p.hit("Import 2 punches")
	p.await(`/2 new punches|Try again/.test(document.querySelector("dialog[open]").innerText)`)
	if shown := js[string](p, `document.querySelector("dialog[open]").innerText`); !strings.Contains(shown, "2 new punches") {
		t.Errorf("the import gave up: %s", shown)
	}
}
