package e2e_test

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/api/apitest"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

// octoberCompany is a new company that sets itself up and closes October 2026. Its work and its pay are in two files, which
// paytest holds to its calculator.
type octoberCompany struct {
	*shop
	manager *tab
	kind    string // begins the names of the files
	zone    *time.Location
}

// newOctoberCompany opens the set-up guide, in which the company still has to choose its zone.
func newOctoberCompany(t *testing.T, kind, zoneName, language string) *octoberCompany {
	t.Helper()
	w := mustWorld(t)
	in, err := zone.Load(zoneName)
	if err != nil {
		t.Fatal(err)
	}
	s := &apitest.Shop{T: t, Env: w.kit(t), Company: fmt.Sprint(kind, time.Now().UnixMilli())}
	s.Create("Unnamed", "UTC")
	s.Token = s.TokenOf("manager", "mia")
	c := &octoberCompany{shop: &shop{world: w, Shop: s, t: t, company: s.Company, token: s.Token}, kind: kind, zone: in}
	c.manager = c.open("/board/setup", c.token, speaks(language))
	return c
}

func october(day int) string { return fmt.Sprintf("2026-10-%02d", day) }

func (c *octoberCompany) goTo(path string) {
	c.t.Helper()
	c.manager.open(c.URL() + "/board" + path)
}

func (c *octoberCompany) openDay(employee string, day int) {
	c.t.Helper()
	c.goTo(fmt.Sprintf("/timesheets?from=%[1]s&to=%[1]s&date=%[1]s&employee=%s", october(day), employee))
}

func (c *octoberCompany) must(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

func (c *octoberCompany) number(text string) int {
	n, err := strconv.Atoi(text)
	c.must(err)
	return n
}

// read returns the rows of the file "work" or "pay".
func (c *octoberCompany) read(name string) []record {
	file, err := os.ReadFile("../../internal/payroll/paytest/testdata/" + c.kind + "-" + name + ".csv")
	c.must(err)
	return readRecords(c.t, regexp.MustCompile(`(?m)^#.*`).ReplaceAll(file, nil))
}

// badgeTap is a punch that does not say whether the person came or went.
type badgeTap struct {
	employee string
	at       time.Time
}

// taps returns the taps in the file of work, in the order of their times.
func (c *octoberCompany) taps() (all []badgeTap) {
	type personDay struct {
		employee string
		day      int
	}
	latest := map[personDay]string{}
	for _, row := range c.read("work") {
		for employee := range strings.FieldsSeq(row["employees"]) {
			for text := range strings.FieldsSeq(row["days"]) {
				from, to, _ := strings.Cut(text, "-")
				for day := c.number(from); day <= c.number(cmp.Or(to, from)); day++ {
					latest[personDay{employee, day}] = row["taps"]
				}
			}
		}
	}
	for key, times := range latest {
		for text := range strings.FieldsSeq(times) {
			at := time.Date(2026, time.October, key.day, c.number(text[:2]), c.number(text[3:]), 0, 0, c.zone)
			all = append(all, badgeTap{key.employee, at})
		}
	}
	slices.SortFunc(all, func(a, b badgeTap) int {
		if a.at.Equal(b.at) {
			return strings.Compare(a.employee, b.employee)
		}
		return a.at.Compare(b.at)
	})
	return all
}

// bringTaps has the month's taps imported in the browser for as long as that is possible. A punch that arrives more than a
// year late is put down to a wrong clock and does not count, so from then on the taps are stored as if they had come in time.
func (c *octoberCompany) bringTaps(importFile func([]badgeTap)) {
	taps := c.taps()
	if time.Since(taps[0].at) < punch.ReviewAfter-24*time.Hour {
		importFile(taps)
	} else {
		c.storeAsReceivedInTime(taps)
	}
	c.settle()
}

func (c *octoberCompany) storeAsReceivedInTime(taps []badgeTap) {
	ctx := c.t.Context()
	db, err := c.Env.OpenAsNode(ctx, "eu-west")
	c.must(err)
	defer db.Close()
	stored, err := db.Company(ctx, c.company)
	c.must(err)
	for part := range slices.Chunk(taps, 100) {
		var batch []punch.Item
		for _, tap := range part {
			request := punch.Request{Company: c.company, Employee: tap.employee, ID: punch.IDAt(tap.at), Kind: punch.Auto}
			stamped := punch.Stamped(request, tap.at, stored.HomeRegion, "")
			_, offset := tap.at.Zone()
			stamped.Route = punch.Route{HomeRegion: stored.HomeRegion, Epoch: stored.Epoch, Zone: c.zone.String(), UTCOffset: int32(offset)}
			batch = append(batch, punch.Item{Ctx: ctx, Punch: stamped})
		}
		for _, outcome := range db.Writer(stored.HomeRegion).Write(ctx, batch) {
			c.must(outcome.Err)
		}
	}
}

// settle waits until the month's days include every change so far.
func (c *octoberCompany) settle() {
	c.t.Helper()
	c.settledHours("from=" + october(1) + "&to=" + october(31))
	wait(c.t, "October to be calculated", func() bool {
		return !api[struct{ Computing bool }](c.shop, c.token, "GET /v1/pay-runs/checklist?date="+october(1), nil, 200).Computing
	})
}

// wantPay expects a standard CSV export to have the calculator's amounts for everybody who is not left out, and no others.
func (c *octoberCompany) wantPay(export []byte, leftOut ...string) {
	c.t.Helper()
	amounts := func(rows []record) (lines []string) {
		for _, row := range rows {
			var found []string
			for name, value := range row {
				// The calculator deducts breaks, but does not add them up.
				calculated := strings.Contains(name, "_days") || (strings.Contains(name, "_hours") && name != "break_hours")
				if calculated && value != "0.00" {
					found = append(found, name+"="+value)
				}
			}
			slices.Sort(found)
			lines = append(lines, fmt.Sprintln(row["employee"], found))
		}
		slices.Sort(lines)
		return lines
	}
	got := amounts(readRecords(c.t, bytes.TrimPrefix(export, []byte("\uFEFF"))))
	want := amounts(slices.DeleteFunc(c.read("pay"), func(row record) bool { return slices.Contains(leftOut, row["employee"]) }))
	if !slices.Equal(got, want) {
		c.t.Errorf("the export has\n%s\nand the calculator\n%s", got, want)
	}
}

// dropBytes is dropFile for a file that is not in UTF-8.
func (p *tab) dropBytes(content []byte) {
	p.Helper()
	p.await(fmt.Sprintf(`((input, dropped) => {
		dropped.items.add(new File([Uint8Array.from(atob(%q), (c) => c.charCodeAt(0))], "table.csv"));
		input.files = dropped.files;
		return input.dispatchEvent(new Event("change"));
	})(document.querySelector("[type=file]"), new DataTransfer())`, base64.StdEncoding.EncodeToString(content)))
}

// savePast saves settings that apply to past days, on a page that has not saved anything yet. Whether the page asks first
// depends on how many days the node can check in its time, so this agrees if it is asked.
func (p *tab) savePast(button, agree string) {
	p.Helper()
	js[bool](p, `new MutationObserver(() => { window.toasted = true; })
		.observe(document.getElementById("toast"), { childList: true, characterData: true, subtree: true }), true`)
	p.hit(button)
	p.await(`window.toasted || ` + labelled("button", agree) + `?.click()`)
	p.await(noOpenDialog)
}
