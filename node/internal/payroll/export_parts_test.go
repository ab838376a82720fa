package payroll

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/summary"
)

// twoSites has 20 regular minutes in each of two jobs and in none, an hour of overtime, sickness and a holiday. An
// adjustment moves half an hour of a closed day from one job to the other.
func twoSites() *Export {
	r := runOf(1, func(p *board.Person) {
		p.Name = "de la Cruz, Ana"
		p.Days = []board.StoredDay{{
			Date: march, Totals: attendance.Totals{Worked: 2 * summary.Unit, OvertimeDailyRounded: summary.Unit, Holiday: 2 * summary.Unit},
			Marks:         []attendance.Mark{attendance.MarkOffSite, attendance.MarkUnknownJob},
			OvertimeRates: []attendance.OvertimeRate{{Multiplier: 1.5, RoundedSeconds: summary.Unit}},
			AbsenceTotals: []attendance.AbsenceTotal{{Kind: "sick", Seconds: 4 * summary.Unit}},
			Shares: []attendance.Share{
				{Site: "ny", Job: "bar", RoundedSeconds: 1200},
				{Site: "la", Job: "bar", RoundedSeconds: 1200},
				{Site: "la", Job: "bar", Overtime: true, Multiplier: 1.5, RoundedSeconds: summary.Unit},
			},
		}}
		p.Adjustments = []board.Adjustment{{Document: []byte(`{"booked_on":"2026-03-01","shares":[
			{"site":"ny","job":"bar","rounded_seconds":-1800},{"site":"ny","job":"gone","rounded_seconds":1800}]}`)}}
	})
	workplace := func(code string) *attendance.Workplace {
		tiers := &attendance.PayRules{OvertimeTiers: []attendance.OvertimeTier{{Multiplier: 2}}, Premiums: []attendance.Premium{{Name: "night"}}}
		return &attendance.Workplace{
			Sites: []attendance.Site{{ID: "la", Name: "Venice", PayCode: "W", Pay: tiers}, {ID: "ny", Name: "=Soho"}},
			Jobs:  []attendance.Job{{ID: "bar", Name: "Bar", PayCode: code}},
		}
	}
	r.Settings = []attendance.Settings{{Workplace: workplace("7")}, {EffectiveFrom: r.To + 1, Workplace: workplace("later")}}
	return r
}

func layoutOf(columns string, codes ...Field) *Layout {
	l := &Layout{Name: "Parts", Separator: ",", DecimalMark: ".", OmitHeader: true, PayCodes: codes, AmountsRow: true}
	l.Excludes = []string{summary.RegularHours, summary.OvertimeHours, summary.AbsenceHours, summary.HolidayHours}
	for field := range strings.FieldsSeq(columns) {
		l.Columns = append(l.Columns, Field{field, field})
	}
	return l
}

func TestLayoutsDivideBySiteAndJob(t *testing.T) {
	for l, want := range map[*Layout]string{
		layoutOf("site site_name site_code job job_name job_code regular_hours overtime_hours:1.5 absence_hours holiday_hours"): "" +
			"la,Venice,W,bar,Bar,7,0.33,1.00,0.00,0.00 ny,'=Soho,,bar,Bar,7,-0.16,0.00,0.00,0.00 " +
			"ny,'=Soho,,gone,gone,,0.50,0.00,0.00,0.00 ,,,,,,0.33,0.00,4.00,2.00",
		layoutOf("first_name job regular_hours"): "Ana,bar,0.17 Ana,gone,0.50 Ana,,0.33",
		layoutOf("site overtime_hours"):          "la,1.00 ny,0.00",
		layoutOf("site pay_code quantity", Field{summary.RegularHours, "1"}, Field{summary.HolidayHours, "1"}, Field{summary.OvertimeHours, "2"}): "" +
			"la,1,0.33 la,2,1.00 ny,1,0.34 ,1,2.33",
		layoutOf("text:=A blank job overtime_hours pay_code quantity", Field{"absence_hours:sick", "S"}): "'=A,,bar,1.00,, '=A,,,,S,4.00",
	} {
		got, _ := csvOf(t, twoSites(), l)
		if got = strings.Join(strings.Fields(got), " "); got != want || l.Validate() != nil {
			t.Errorf("%v: %v\n got %s\nwant %s", l.Columns, l.Validate(), got, want)
		}
	}
	for _, l := range []*Layout{layoutOf("text:"), layoutOf("worked_hours pay_code quantity", Field{summary.WorkedHours, "1"})} {
		if l.Validate() == nil {
			t.Errorf("%v is accepted", l)
		}
	}
	offered := Amounts(&attendance.RuleSet{Settings: twoSites().Settings}, nil)
	if !slices.Contains(offered, "overtime_hours:2") || !slices.Contains(offered, "premium_hours:night") {
		t.Errorf("a site's tier and premium are missing from %q", offered)
	}
}

func TestOnlyACompanyWithSitesGetsTheirSheet(t *testing.T) {
	read := func(r *Export) (text string) {
		var file bytes.Buffer
		written := r.Workbook(&file, "en")
		book, err := excelize.OpenReader(&file)
		if err := errors.Join(written, err); err != nil {
			t.Fatal(err)
		}
		for _, sheet := range book.GetSheetList() {
			rows, _ := book.GetRows(sheet)
			text += fmt.Sprintln(sheet, rows)
		}
		return text
	}
	got := read(twoSites())
	for _, want := range []string{"Sites and jobs", "Venice W Bar 7 0.33 1.00 1.00 1.33]", "Notes Site Job]", "Venice, =Soho Bar]", "Off site", "Unknown job"} {
		if !strings.Contains(got, want) {
			t.Errorf("want %q in\n%s", want, got)
		}
	}
	if got := read(runOf(1, mixed)); strings.Contains(got, "Site") {
		t.Errorf("a company without sites gets\n%s", got)
	}
}
