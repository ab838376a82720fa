package e2e_test

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/api/apitest"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// runInit starts `punchclock init`, leaves it running until the test ends, and returns the link that it prints.
func (w *world) runInit(t *testing.T, args ...string) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), w.Binary, append([]string{"init"}, args...)...)
	cmd.Env = append(os.Environ(), "TZ=UTC", "PUNCHCLOCK_OVERLOAD_WAIT=1h")
	cmd.Stderr, cmd.WaitDelay = t.Output(), patience
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
	out, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := cmd.Wait(); !cmd.ProcessState.Success() {
			t.Errorf("init: %v", err)
		}
	})
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if strings.Contains(lines.Text(), "#code=") {
			return strings.TrimSpace(lines.Text())
		}
	}
	t.Fatal("init printed no link")
	return ""
}

// dropFile gives the import dialog a file.
func (p *tab) dropFile(content string) {
	p.Helper()
	p.await(fmt.Sprintf(`((input, dropped) => input && (dropped.items.add(new File([%q], "staff.csv")), input.files = dropped.files,
		input.dispatchEvent(new Event("change"))))(document.querySelector("[type=file]"), new DataTransfer())`, content))
}

func TestFromAnEmptyDatabaseToTheFirstClockIn(t *testing.T) {
	t.Parallel()
	w := mustWorld(t)
	server, err := cluster.StartDatabase(t.Context(), cluster.Config{Engine: cluster.Postgres})
	if err != nil {
		t.Skipf("no PostgreSQL: %v", err)
	}
	t.Cleanup(func() { _ = server.Stop(w.browser) })
	addrs, err := cluster.FreeAddrs(2)
	if err != nil {
		t.Fatal(err)
	}
	origin, url := "http://"+addrs[0], server.URLOf("first", "us-east")
	args := []string{addrs[0], "--ops-addr=" + addrs[1], "--folder=" + t.TempDir(), "--database-url=" + url}
	p := w.tab(t)
	p.open(w.runInit(t, args...))
	p.hit("Sign in as the owner")
	p.await(`!location.hash`)
	zone := "Europe/Berlin"
	if time.Now().UTC().Hour() >= 21 {
		zone = "America/Chicago" // so that the day does not end during the test
	}
	followGuide(p, zone)

	p.hit("Invite people")
	p.hit("Create invitations")
	invitation := `[...document.querySelectorAll(".invitation")].find((e) => e.textContent.includes("Ben Ott"))?.querySelector("code").textContent`
	p.await(invitation)
	phone := w.tab(t)
	phone.accept(origin + "/#code=" + js[string](p, invitation))
	phone.press("Clock in")
	phone.sees("Clocked in")

	p.open(origin + "/board/setup/done")
	p.hit("Set up a kiosk")
	p.hit("Add kiosk")
	p.enter("Name", "Front door")
	p.hit("Add")
	code := `document.body.innerText.match(/\w{4}-\w{4}-\w{4}/)?.[0]`
	p.await(code)
	kiosk := w.tab(t)
	kiosk.accept(origin + "/kiosk#code=" + js[string](p, code))
	for _, key := range []string{"Anna Berg", "4", "7", "1", "6", "Done"} {
		kiosk.hit(key)
	}
	kiosk.sees("Clocked in, ")

	// A second run changes nothing, and signs the owner in on another device.
	owner := w.tab(t)
	owner.accept(w.runInit(t, args...))
	owner.sees("Corner Cafe")
	owner.sees("Olga Roth")
	owner.open(origin)
	owner.press("Clock in")
	p.open(origin + "/board")
	for _, id := range []string{"anna.berg", "ben.ott", "owner"} {
		p.comesTo(rowOf(id), "Clocked in")
	}
	wantFirstRows(t, url, zone)
}

func followGuide(p *tab, zone string) {
	step := func(button string) {
		p.Helper()
		p.sound()
		p.hit(button)
	}
	p.enter("Company name", "Corner Cafe")
	p.enter("Your name", "Olga Roth")
	p.enter("Time zone", zone)
	step("Next")
	p.enter("Country", "AU")
	p.await(`document.querySelector("[name=state]:invalid")`) // no state is assumed
	p.enter("Country", "DE")
	p.enter("Which state are you in?", "DE-BE")
	p.answerTheGuide("paid", "paid")
	p.enter("Do you open on public holidays?", "open")
	p.picture("setup")
	step("Next")

	p.hit("Import a spreadsheet")
	p.dropFile("%PDF-1.7\n")
	p.sees("We can’t read this file")
	p.dropFile("Full name;Area;Kiosk PIN;Hired;Shirt\nAnna Berg;Kitchen;4716;03/04/2020;M\nBen Ott;Bar;;05/06/2021;L\nCy Lee;Bar;12;;S\nBen Ott;Bar;;;L\n")
	p.sees("Which column holds “Employee ID”?")
	p.hit("These are new people")
	p.answer("How should the dates be read?", "Day, month, year")
	p.answer("“Shirt”", "The column makes no difference")
	p.sees("•••• April 3, 2020")
	p.hit("Match columns")
	p.enter("Team", "Area")
	p.sees("Anna Berg Kitchen ••••")
	p.hit("Match columns")
	p.sees("Row 4: A PIN needs 4 to 12 digits.")
	p.sees("Row 5: Repeats or overlaps an earlier row.")
	p.picture("import")
	step("Import 2 rows")
	p.sees("Ben Ott Bar Olga Roth")
	step("Import a spreadsheet")
	p.dropFile("ID,Name,<img src=x>\n7,<img src=x>,\n")
	p.sees("7 <img src=x>")
	p.sound()
	p.hit("Cancel")
	p.hit("Finish setup")
	p.sees("You’re ready")
	p.sound()
}

// The rule about own pay holds for owners too, so the guide must not touch her hours.
func TestSetupWithoutSelfApproval(t *testing.T) {
	longtest.Land(t, "it is the journey of the setup guide")
	t.Parallel()
	s := newShop(t, "owner")
	s.WorkedHours("owner", 2, 9)
	p := s.tab(t)
	p.accept(s.URL() + "/board/setup#code=" + s.OwnerCode("owner"))
	followGuide(p, "Europe/Berlin")
	if all := apitest.Stored[attendance.Settings](s.Shop, "settings"); all[len(all)-1].SelfApproval {
		t.Errorf("self-approval is on: %+v", all)
	}
}

func wantFirstRows(t *testing.T, url, zone string) {
	t.Helper()
	db, err := pgx.Connect(t.Context(), url)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = db.Close(t.Context()) }()
	for _, claim := range []string{
		`string_agg(employee_id, ', ' ORDER BY employee_id) = 'anna.berg, ben.ott, owner' FROM punches`,
		`count(*) = 3 FROM employees`,
		`count(*) >= 27 FROM calendars`,
		`bool_and(document LIKE ALL (ARRAY['%` + zone + `%', '%"self_approval":true%', '%breaks%', '%open_on_holidays%'])) FROM settings
			WHERE effective_from >= '1970-01-01'`,
	} {
		var holds bool
		if err := db.QueryRow(t.Context(), "SELECT "+claim).Scan(&holds); !holds {
			t.Errorf("the database does not have %s: %v", claim, err)
		}
	}
}
