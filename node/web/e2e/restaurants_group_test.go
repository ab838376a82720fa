package e2e_test

import (
	"encoding/csv"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/browser"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"github.com/punchclock/punchclock/node/internal/api/apitest"
	"github.com/punchclock/punchclock/node/internal/zone"
)

// restaurantFiles begins the names of a fortnight's work and of its pay, which paytest holds to its calculator.
const restaurantFiles = "../../internal/payroll/paytest/testdata/restaurants-"

var (
	restaurantZones  = map[string]string{"soho": "America/New_York", "venice": "America/Los_Angeles"}
	restaurantKiosks = map[string]string{"soho": "soho-door", "venice": "venice-door"}
)

// restaurants is a company with a site in New York and one in Los Angeles.
type restaurants struct {
	*shop
	manager *tab
	from    time.Time // the fortnight's first date, in UTC
}

func newRestaurants(t *testing.T) *restaurants {
	t.Helper()
	w := mustWorld(t)
	s := &apitest.Shop{T: t, Env: w.kit(t), Company: fmt.Sprint("restaurants", time.Now().UnixMilli())}
	s.Create("Unnamed", "UTC")
	s.Token = s.TokenOf("manager", "mia")
	r := &restaurants{shop: &shop{world: w, Shop: s, t: t, company: s.Company, token: s.Token}}
	r.manager = r.open("/board/setup", r.token)
	return r
}

// chooseFortnight takes two whole weeks that ended some days ago in both cities.
func (r *restaurants) chooseFortnight() {
	first := api[struct {
		WeekStart string `json:"week_start"`
	}](r.shop, r.token, "GET /v1/company?fresh=1", nil, 200).WeekStart
	for back := range 7 {
		if r.from = time.Now().UTC().AddDate(0, 0, -17-back); strings.EqualFold(r.from.Weekday().String(), first) {
			return
		}
	}
	r.t.Fatalf("the week starts on %q", first)
}

func (r *restaurants) date(day int) string { return r.from.AddDate(0, 0, day).Format(time.DateOnly) }

func (r *restaurants) zone(site string) *time.Location {
	loc, err := zone.Load(restaurantZones[site])
	if err != nil {
		r.t.Fatal(err)
	}
	return loc
}

func (r *restaurants) goTo(path string) { r.t.Helper(); r.manager.open(r.URL() + "/board" + path) }

func (r *restaurants) readFile(name string) string {
	text, err := os.ReadFile(restaurantFiles + name + ".csv")
	if err != nil {
		r.t.Fatal(err)
	}
	return string(text)
}

// workday is one person's date in the file of work.
type workday struct {
	employee, date, site, event string
	shift                       object
	punches                     []object
	began                       time.Time
}

func (r *restaurants) workdays() (all []workday) {
	reader := csv.NewReader(strings.NewReader(r.readFile("work")))
	reader.Comment = '#'
	rows, err := reader.ReadAll()
	if err != nil {
		r.t.Fatal(err)
	}
	for _, row := range rows[1:] {
		for day := range strings.FieldsSeq(row[1]) {
			n, err := strconv.Atoi(day)
			if err != nil {
				r.t.Fatal(err)
			}
			all = append(all, r.workday(row, r.date(n)))
		}
	}
	return all
}

func (r *restaurants) workday(row []string, date string) workday {
	w := workday{employee: row[0], date: date, site: row[2], event: row[5]}
	for _, text := range slices.Backward(strings.Fields(row[3])) {
		shift := object{"start": text[:5], "end": text[6:11], "site": w.site, "job": text[12:]}
		if w.shift != nil {
			shift["next"] = w.shift
		}
		w.shift = shift
	}
	for i, text := range strings.Fields(row[4]) {
		at, err := time.ParseInLocation("2006-01-02 15:04", date+" "+text[:5], r.zone(w.site))
		if err != nil {
			r.t.Fatal(err)
		}
		kind, job, switches := strings.Cut(text[6:], "/")
		punch := object{"id": idAt(at), "employee": w.employee, "kind": kind}
		if switches {
			punch["job"] = job
		}
		if w.punches = append(w.punches, punch); i == 0 {
			w.began = at
		}
	}
	return w
}

// send records a day's punches as the site's kiosk does, but the clock-in from home as a phone does.
func (r *restaurants) send(w workday) {
	r.t.Helper()
	for i, punch := range w.punches {
		token := r.TokenOf("kiosk", restaurantKiosks[w.site])
		if w.event == "home" && i == 0 {
			token, punch["place"] = r.TokenOf("employee", w.employee), object{"verdict": "far", "distance_meters": 5000}
		}
		r.PostAs(token, "/v1/punches", punch)
	}
}

// standAt allows the tab's pages to read the position, and puts the browser's own receiver there.
func (p *tab) standAt(latitude, longitude float64) {
	p.Helper()
	_, err := chromedp.CallBrowser(p.ctx, browser.SetPermission, browser.SetPermissionParams{
		Permission: &browser.PermissionDescriptor{Name: "geolocation"}, Setting: browser.PermissionSettingGranted,
		BrowserContextID: chromedp.FromContext(p.ctx).BrowserContextID,
	})
	if err != nil {
		p.Fatal(err)
	}
	call(p, emulation.SetGeolocationOverride, emulation.SetGeolocationOverrideParams{Latitude: &latitude, Longitude: &longitude, Accuracy: new(20.0)})
}

// submit presses a dialog's button, and waits until it has saved and closed.
func (p *tab) submit(button string) {
	p.Helper()
	p.hit(button)
	p.await(noOpenDialog)
}
