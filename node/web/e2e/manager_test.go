package e2e_test

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

func TestLatePeopleLeave(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna", "ben")
	s.Punch(s.token, "anna", "in", s.At(1, 30))
	s.Punch(s.token, "anna", "out", s.At(2, 0))
	s.Punch(s.token, "ben", "in", s.At(1, 30))
	p := s.board()
	p.comesTo(".count.is-late", "2")
	p.comesTo(rowOf("anna"), "Clocked out")
	p.enter("Status", "left")
	p.await(list + ` === "ANNAanna"`)
	p.shows("people", "Clocked out30 min late")
}

func TestDownloadsUseTheCompanysDates(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	inside := []string{s.Punch(s.token, "anna", "in", s.At(-24, 1)), s.Punch(s.token, "anna", "out", s.At(0, -1))}
	outside := []string{s.Punch(s.token, "anna", "out", s.At(-24, -1)), s.Punch(s.token, "anna", "in", s.At(0, 1))}
	p, yesterday := s.board(), s.At(-24, 0).Format(time.DateOnly)
	first := s.now.AddDate(0, 0, 1-s.now.Day()).Format(time.DateOnly)
	p.hit("Pay runs")
	p.click(fmt.Sprintf(".pay-runs a[href$=%q]", first))
	p.hit("Raw data")
	p.await(labelled("input", "From") + fmt.Sprintf("?.value === %q", first))
	p.enter("Content", "punches")
	p.enter("From", yesterday)
	p.enter("To", yesterday)
	file := string(p.download("Download raw data"))
	for i := range inside {
		if !strings.Contains(file, inside[i]) || strings.Contains(file, outside[i]) {
			t.Errorf("yesterday's punches must have %s and lack %s:\n%s", inside[i], outside[i], file)
		}
	}
}

func TestCompanyWithOnlyPhonesShowsAbsenceAndClosesAMonth(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	s.answerQuestions()
	p := s.board()
	p.comesTo(rowOf("anna"), "Absent")
	p.comesTo(".count.is-absent", "1")
	p.shows("complete", "Phones that are offline")
	phone := s.TokenOf("employee", "anna")
	s.Punch(phone, "anna", "in", s.At(1, 0))
	s.Punch(phone, "anna", "out", s.At(2, 0))
	p.comesTo(rowOf("anna"), "Clocked out")
	p.comesTo(".count.is-absent", "0")
	p.visitPayRun(s.now.AddDate(0, -4, 1-s.now.Day()).Format(time.DateOnly)) // before her first shift, so without no-shows
	p.hit("Close pay run")
	p.await(`document.querySelector("dialog[open]")`)
	p.hit("Close pay run")
	p.sees("Hours are locked")
}

func TestMarksShowOnTheRowAndInTheDay(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna", "ben")
	phone, in := s.TokenOf("employee", "anna"), s.At(1-5*24, 0)
	s.Punch(phone, "anna", "in", in)
	s.Punch(phone, "anna", "out", in.Add(time.Hour))
	s.Post("/v1/roster/employees?rebuild=1", object{"employee": "anna", "name": "Anna", "active_to": in.AddDate(0, 0, -2).Format(time.DateOnly)})
	p := s.board()
	p.enter("Date", in.Format(time.DateOnly))
	for language, marks := range map[string][]string{
		"en": {"Sent late", "Not employed on this date"},
		"es": {"Enviado con retraso", "Sin contrato en esta fecha"},
		"ar": {"أُرسل متأخرًا", "خارج فترة التوظيف في هذا التاريخ"},
	} {
		p.choose("#language", language)
		for _, mark := range marks {
			p.comesTo(rowOf("anna"), mark)
			p.click(`[data-employee="anna"]`)
			p.dayShows(mark)
			p.closeDay()
		}
	}
}

func TestManagersOwnCorrectionWaitsForAnotherManager(t *testing.T) {
	t.Parallel()
	s := newShop(t, "mia")
	p := s.board()
	p.click(`[data-employee="mia"]`)
	p.hit("Add punch")
	p.enter("Reason", "forgot")
	p.hit("Save")
	p.sees("Another manager must approve")
	p.dayShows("Pending approval")
	p.closeDay()
	p.hit("Requests")
	p.sees("Decline")
	if js[bool](p, `[...document.querySelectorAll("button")].some((button) => button.textContent === "Approve")`) {
		t.Error("Mia is offered a button to approve her own request, want none")
	}
	other := s.open("/board/requests", s.TokenOf("manager", "noah"))
	other.hit("Approve")
	other.sees("No requests are waiting")
	p.hit("Today")
	p.click(`[data-employee="mia"]`)
	p.dayShows("Approved by noah")
	p.hit("Undo") // a request as well
	p.dayShows("Pending approval")
	p.hit("Undo") // withdraws it
	p.dayShows("Declined by MIA")
}

func TestShortenedDaySaysSo(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	var punches []object
	for i := range 140 {
		punches = append(punches, object{"id": idAt(s.At(4, 2*i)), "employee": "anna", "kind": []string{"in", "out"}[i%2]})
	}
	s.Post("/v1/punches/batch", object{"punches": punches})
	p := s.board()
	p.comesTo(rowOf("anna"), "Too many entries")
	p.click(`[data-employee="anna"]`)
	p.await(`document.querySelectorAll(".why-punches li").length === 140`)
	phone := s.open("/", s.TokenOf("employee", "anna"))
	phone.toggle("days")
	phone.shows("sheet", "Too many entries")
}

func TestRequestsAreReadPageByPage(t *testing.T) {
	t.Parallel()
	const smallPages = `{
		const ask = fetch;
		window.fetch = (url, options) => ask(url.includes("/v1/corrections?") ? url.replace(/&limit=\d+/, "") + "&limit=2" : url, options);
	}`
	s := newShop(t, "anna")
	token := s.TokenOf("employee", "anna")
	for i := range 5 {
		s.PostAs(token, "/v1/corrections", object{"id": idAt(time.Now()), "employee": "anna", "op": "add", "kind": "in", "at": s.At(8, i), "reason": "forgot"})
	}
	p := s.board(smallPages)
	p.click(`[data-employee="anna"]`)
	p.await(`document.querySelectorAll(".why q").length === 5`)
	p.closeDay()
	p.hit("Requests")
	for i := range 5 {
		p.sees(fmt.Sprintf("8:0%d AM", i))
		if i%2 == 1 {
			p.hit("Next")
		}
	}
	phone := s.open("/", token, smallPages)
	phone.toggle("corrections")
	phone.await(`document.querySelectorAll("#requests q").length === 5`)
}

func TestSignOutEverywhereEndsLinksCodesAndSessions(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ben")
	ben := person{s.world, s.company, "ben"}
	byLink, byCode := s.open("/", s.TokenOf("employee", "ben")), s.tab(t)
	_, link := ben.code(t, "employee")
	byCode.accept(link)
	byCode.shows("who", "BEN")
	byLink.shows("who", "BEN")
	unused, _ := ben.code(t, "manager")
	p := s.open("/board/people", s.token)
	p.click("tbody a[href*=ben]")
	p.signOutEverywhere()
	byLink.comesTo("#sign-in", "Your session has expired")
	byCode.comesTo("#sign-in", "Your session has expired")
	byLink.use(unused)
	byLink.shows("sign-in", "This code is invalid")
}

// signOutEverywhere ends the access of the person whose profile is open.
func (p *tab) signOutEverywhere() {
	p.Helper()
	p.hit("Sign out everywhere")
	p.click("dialog[open] .primary")
	p.sees("Devices signed out")
}
