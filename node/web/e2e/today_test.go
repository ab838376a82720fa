package e2e_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
)

func TestTodayShowsRunningHoursAndFitsAPhone(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna", "ben", "carla")
	for i, kind := range []string{"in", "break_start", "break_end", "out", "in", "break_start", "break_end", "break_start"} {
		s.Punch(s.token, "anna", kind, s.At(1, 30*i)) // four half hours of work
	}
	s.Punch(s.token, "ben", "in", s.At(1, 0))
	s.Punch(s.token, "carla", "in", s.At(1-24, 0))
	wait(t, "yesterday's missing clock-out", func() bool {
		return api[counts](s, s.token, "GET /v1/days?date="+s.At(-24, 0).Format(time.DateOnly), nil, 200).Counts["missing_out"] == 1
	})
	p := s.board()
	p.comesTo(rowOf("anna")+" .number", "2:00")
	p.sees("Since 4:30 AM")
	p.sees("Absent Due at 1:00 AM")
	p.await(fmt.Sprintf(`(([h, m]) => Math.abs(h * 60 + Number(m) - (Date.now() - %d) / 60000) < 2)(document.querySelector(%q).textContent.split(":"))`,
		s.At(1, 0).UnixMilli(), rowOf("ben")+" .number"))
	api[object](s, s.token, "GET /v1/days", nil, 200)
	p.shows("who", "Shop")

	p.do(chromedp.EmulateViewport(390, 660))
	p.await(`innerWidth === 390 && document.documentElement.scrollWidth <= 390 &&
		document.getElementById("people").getBoundingClientRect().bottom < document.getElementById("menu").getBoundingClientRect().top`)
	p.click("#missed button")
	p.sees("No clock-out after 1:00 AM")
	p.do(chromedp.Reload())
	p.sees("No clock-out after 1:00 AM")
	p.closeDay()
	p.hit("More")
	p.hit("People")
	p.await(`location.pathname === "/board/people"`)
	p.hit("Today")
	p.sees("Showing 3 of 3")
	p.hit("More")
	p.sound()
	p.hit("Sign out")
	p.click("dialog[open] .primary")
	p.await(`document.querySelector("#sign-in input")`)
	p.sound()
}

func TestTodayStartsWithWhoNeedsAttentionOnAnyPage(t *testing.T) {
	t.Parallel()
	s := newShop(t, "zed", "zoe")
	idle := []object{{"employee": "a-night", "name": "Nina"}}
	for i := range 100 {
		idle = append(idle, object{"employee": fmt.Sprint("b", i), "name": fmt.Sprint("Aaron ", i)})
	}
	s.Post("/v1/roster/employees", idle)
	s.Punch(s.token, "a-night", "in", s.At(-1, 0))
	s.Punch(s.token, "zed", "in", s.At(1, 30))
	wait(t, "a night worker, a late arrival and an absence", func() bool {
		today := api[counts](s, s.token, "GET /v1/days?fresh=1", nil, 200)
		return today.NotFolded == 0 && today.Counts["absent"] == 1 && today.inside() == 1 &&
			api[counts](s, s.token, "GET /v1/days?fresh=1&date="+s.DateIn(-1), nil, 200).Counts["working"] == 1
	})
	p := s.board()
	p.await(list + `.startsWith("ZOEzoe,ZEDzed,Aaron 0b0,") && document.querySelectorAll(".count").length === 5`)
	p.comesTo(rowOf("a-night"), "Clocked inSince yesterday, 11:00 PM")
	p.comesTo(".count.is-inside", "2")
	p.sound()
	p.hit("Show all")
	p.await(list + ` === "ZOEzoe,ZEDzed"`)
	p.click(".count.is-inside")
	p.await(list + ` === "ZEDzed,Ninaa-night"`)
	p.click(`[data-employee="a-night"]`)
	p.dayShows("In 11:00 PM")
	p.closeDay()
	p.enter("Status", "away")
	p.sees("Showing 99 of 100")
	if js[bool](p, list+`.includes("Nina")`) {
		t.Error("Nina is listed as off while she works")
	}
}
