package table

import (
	"strings"
	"time"
)

// labelHours gives the usual offsets of the abbreviations that programs write behind a time.
var labelHours = map[string]float64{
	"UTC": 0, "GMT": 0, "WET": 0, "WEST": 1, "BST": 1, "IST": 1, "CET": 1, "CEST": 2, "MEZ": 1, "MESZ": 2, "EET": 2, "EEST": 3, "JST": 9,
	"AWST": 8, "ACST": 9.5, "ACDT": 10.5, "AEST": 10, "AEDT": 11, "NZST": 12, "NZDT": 13, "NST": -3.5, "NDT": -2.5, "AST": -4, "ADT": -3,
	"EST": -5, "EDT": -4, "CST": -6, "CDT": -5, "MST": -7, "MDT": -6, "PST": -8, "PDT": -7, "AKST": -9, "AKDT": -8, "HST": -10,
}

func labelOffset(label string) time.Duration {
	return time.Duration(labelHours[label] * float64(time.Hour))
}

// CutZoneLabel splits a cell such as "8:00:00 AM CST" into the normalised time and the abbreviation of its zone. It
// returns any other cell unchanged.
func CutZoneLabel(text string, order DateOrder) (rest, label string) {
	before, label, _ := strings.CutLast(text, " ")
	label = strings.ToUpper(label)
	if _, known := labelHours[label]; !known {
		return text, ""
	}
	column := boundColumn{Type: Time}
	dates := dateEvidence{given: order}
	rest, err := column.readDate(before, &dates)
	if err != nil || dates.doubt != nil {
		return text, ""
	}
	return rest, label
}

// LabelledInstant returns the instant of a wall-clock time with the abbreviation of a zone. Abbreviations are ambiguous:
// CST is used in both Chicago and Shanghai, and some programs write it in summer too. So the person's zone decides if it
// uses the abbreviation at that time. Otherwise the usual offset applies, but only for UTC and for neighbouring zones.
func LabelledInstant(shown time.Time, label string, zone *time.Location) (time.Time, error) {
	const neighbouring = 3 * time.Hour
	for _, days := range []int{-1, 1} {
		_, offset := shown.AddDate(0, 0, days).In(zone).Zone()
		at := shown.Add(-time.Duration(offset) * time.Second)
		if name, there := at.In(zone).Zone(); name == label && there == offset {
			return at, nil
		}
	}
	_, offset := shown.In(zone).Zone()
	doubtful := (time.Duration(offset)*time.Second - labelOffset(label)).Abs() > neighbouring
	for _, months := range []int{3, 6, 9} {
		name, _ := shown.AddDate(0, months, 0).In(zone).Zone()
		doubtful = doubtful || name == label
	}
	if doubtful && label != "UTC" {
		return time.Time{}, Fault(BadShift, "zone", label, "is not the time of "+zone.String()+" on that date; name the file's zone with --zone")
	}
	return shown.Add(-labelOffset(label)), nil
}
