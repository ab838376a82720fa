package paytest

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"slices"
	"strings"
	"time"
)

// A layout can describe a break in one of these ways.
const (
	breakAsGap = iota // between two rows
	breakAsTimes
	breakAsPair // an out and a second in
	breakAsLength
)

// cardLayout is the way in which a program writes timecards.
type cardLayout struct {
	name        string
	columns     string // each is HEADER=VALUE, where a value is a key of cells or else a fixed text
	date, clock string // the formats
	breaks      int
	order       string // the date order, if the user has to give it
}

var cardLayouts = []cardLayout{
	{"plain", "employee=id|date=inDate|in=in|out=out|break_start=pause|break_end=resume|job=jobID|site=siteID", time.DateOnly, "15:04", breakAsTimes, ""},
	{"pairs", "Name=name|Date=inDate|In=in|Out=firstOut|In=resume|Out=secondOut|Job=job|Site=site|Time Zone=zone", "02/01/2006", "15:04", breakAsPair, "dmy"},
	{"offsets", "employee=id|in=inAt|out=outAt|Break Minutes=minutes|job=job|site=site", "2006-01-02T", "15:04:05Z07:00", breakAsLength, ""},
	{"German", "Name=last|Vorname=first|Datum=inDate|Kommen=in|Gehen=out|Pause=length|Tätigkeit=job|Standort=site", "02.01.2006", "15:04", breakAsLength, "dmy"},
	{"Spanish", "Empleado=name|Fecha=inDate|Entrada=in|Salida=out|Puesto=job|Sucursal=site", "2/1/2006", "15:04", breakAsGap, "dmy"},
	{"ADP", "Position ID=number|Time=inAt|Time Out=outAt|Hours=paid|Employee Name=reversed|Job=job|Location=site", "01/02/2006 ", "03:04 PM", breakAsGap, "mdy"},
	{
		"Clockify and Toggl", "User=name|Billable=No|Start date=inDate|Start time=in|End date=outDate|End time=out|Duration (decimal)=paid|Job=job|Site=site",
		time.DateOnly, time.TimeOnly, breakAsGap, "",
	},
	{
		"Deputy", "Employee Export Code=id|Employee Name=name|Date=inDate|Start=in|End=out|Mealbreak=length|Status=Approved|Role=job|Location Name=site",
		time.DateOnly, time.TimeOnly, breakAsLength, "",
	},
	{
		"Homebase", "Name=name|Clock in date=inDate|Clock in time=in|Clock out date=outDate|Clock out time=out|Break start=pause|Break end=resume|" +
			"Break length=minutes|Break type=Unpaid|Role=job|Location=site",
		"January 2 2006", "3:04pm", breakAsTimes, "",
	},
	{
		"Toast", "Location=site|Employee Id=number|Employee=reversed|Job Title=job|In Date=inAt|Out Date=outAt|Auto Clock-out=No|Total Hours=total|" +
			"Unpaid Break Time=hours|Paid Break Time=0.25|Payable Hours=paid",
		"1/2/06 ", "3:04 PM", breakAsLength, "",
	},
	{
		"Square", "Employee number=number|First name=first|Last name=last|Job title=job|Location=site|Clockin date=inDate|Clockin time=in|" +
			"Clockout date=outDate|Clockout time=out|Unpaid breaks=hours|Total paid hours=paid",
		"1/2/06", "3:04:05 PM MST", breakAsLength, "",
	},
}

// stint is a time in one job at one site. Its times are in the zone of the clock on the wall.
type stint struct {
	who *cardHolder
	post
	in, pause, resume, out time.Time // pause and resume are zero without a break
}

// repeated reports whether the clock shows a time twice.
func repeated(t time.Time) bool {
	return slices.ContainsFunc([]time.Duration{-time.Hour, -time.Hour / 2, time.Hour / 2, time.Hour}, func(shift time.Duration) bool {
		return t.Add(shift).Format(time.TimeOnly) == t.Format(time.TimeOnly)
	})
}

func (l *cardLayout) datesTheOut() bool {
	return strings.Contains(l.columns, "=outDate") || strings.Contains(l.columns, "=outAt")
}

// canWrite reports whether the layout's cells say when a stint was.
func (l *cardLayout) canWrite(s stint) bool {
	switch {
	case !l.datesTheOut() && s.out.Sub(s.in) > 15*time.Hour:
		return false
	case strings.HasSuffix(l.clock, "MST"):
		return !strings.ContainsAny(s.in.Format("MST"), "+-") // some zones have no abbreviation
	case strings.HasSuffix(l.clock, "Z07:00"):
		return true
	}
	return !repeated(s.in) && !repeated(s.out) && (l.breaks == breakAsLength || (!repeated(s.pause) && !repeated(s.resume)))
}

// fit returns the stints as far as the layout can describe them. A break without times is in the middle, as the manual says.
func (l *cardLayout) fit(stints []stint) (rows []stint) {
	for _, s := range stints {
		switch length := s.resume.Sub(s.pause); {
		case length > 0 && l.breaks == breakAsGap:
			rows = append(rows, stint{who: s.who, post: s.post, in: s.in, out: s.pause})
			s = stint{who: s.who, post: s.post, in: s.resume, out: s.out}
		case length > 0 && l.breaks == breakAsLength:
			s.pause = s.in.Add(((s.out.Sub(s.in) - length) / 2).Truncate(time.Minute))
			s.resume = s.pause.Add(length)
		}
		rows = append(rows, s)
	}
	return slices.DeleteFunc(rows, func(s stint) bool { return !l.canWrite(s) })
}

func (l *cardLayout) cells(s stint) map[string]string {
	first, last, _ := strings.Cut(s.who.name, " ")
	total, length := s.out.Sub(s.in), s.resume.Sub(s.pause)
	cells := map[string]string{
		"id": s.who.id, "number": s.who.number, "name": s.who.name, "first": first, "last": last, "reversed": last + ", " + first,
		"jobID": s.job, "siteID": s.site, "job": postNames[s.job], "site": postNames[s.site], "zone": s.in.Location().String(),
		"total": fmt.Sprintf("%.2f", total.Hours()), "paid": fmt.Sprintf("%.2f", (total - length).Hours()),
		"hours": fmt.Sprintf("%.2f", length.Hours()), "minutes": fmt.Sprint(length.Minutes()), "length": time.Time{}.Add(length).Format(l.clock),
	}
	for name, t := range map[string]time.Time{"in": s.in, "pause": s.pause, "resume": s.resume, "out": s.out} {
		if cells[name] = ""; !t.IsZero() {
			cells[name], cells[name+"Date"], cells[name+"At"] = t.Format(l.clock), t.Format(l.date), t.Format(l.date+l.clock)
		}
	}
	if cells["firstOut"], cells["secondOut"] = cells["out"], ""; length > 0 {
		cells["firstOut"], cells["secondOut"] = cells["pause"], cells["out"]
	}
	return cells
}

// file writes a timecard. It has columns for jobs and sites only if its first row names them.
func (c *cardRun) file(l *cardLayout, stints []stint) []byte {
	rows := make([][]string, len(stints)+1)
	for i, s := range stints {
		cells := l.cells(s)
		for column := range strings.SplitSeq(l.columns, "|") {
			header, value, _ := strings.Cut(column, "=")
			if (strings.HasPrefix(value, "job") && stints[0].job == "") || (strings.HasPrefix(value, "site") && stints[0].site == "") {
				continue
			}
			if cell, known := cells[value]; known {
				value = cell
			}
			if rows[i+1] = append(rows[i+1], value); i == 0 {
				rows[0] = append(rows[0], header)
			}
		}
	}
	var file bytes.Buffer
	must(c.t, csv.NewWriter(&file).WriteAll(rows))
	return file.Bytes()
}
