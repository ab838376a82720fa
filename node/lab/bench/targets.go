package bench

import (
	"fmt"
	"time"

	"golang.org/x/text/language"
	"golang.org/x/text/message"
)

// direction says on which side of its bound a figure must be.
type direction int

const (
	stated direction = iota // no bound
	atLeast
	atMost
)

// target is a figure with the bound that it should keep.
type target struct {
	part, key string
	title     string
	direction direction
	bound     float64
	format    func(float64) string
}

func asRatio(v float64) string     { return fmt.Sprintf("%.2f", v) }
func asFineRatio(v float64) string { return fmt.Sprintf("%.3f", v) }
func asPercent(v float64) string   { return fmt.Sprintf("%.2f%%", 100*v) }
func asRate(v float64) string      { return fmt.Sprintf("%.0f/s", v) }
func asMemory(v float64) string    { return fmt.Sprintf("%.0f MiB", v) }
func asCount(v float64) string     { return fmt.Sprintf("%.0f", v) }
func asSeconds(v float64) string   { return brief(time.Duration(v * float64(time.Second))) }

// asPeople rounds down to ten thousands, because the rate behind the figure is not more exact.
func asPeople(v float64) string { return message.NewPrinter(language.English).Sprint(int(v/1e4) * 1e4) }

// asShort formats less than a millisecond with the digits that count.
func asShort(v float64) string {
	if v < 1e-6 {
		return fmt.Sprintf("%.0f ns", v*1e9)
	}
	if v < 999.5e-6 {
		return fmt.Sprintf("%.3g µs", v*1e6)
	}
	return fmt.Sprintf("%.3g ms", v*1e3)
}

// section is one table of a report.
type section struct {
	heading string
	rows    []target
}

func rowsOf(sections []section) (rows []target) {
	for _, s := range sections {
		rows = append(rows, s.rows...)
	}
	return rows
}

// headlines are the sections of the report, in order.
var headlines = []section{
	{"Targets", []target{
		{"sustained", "sustained.gain", "whole visits held for a minute on one core, divided by the last release's", atLeast, 1.8, asRatio},
		{"history", "history.ratio", "CPU time of a visit with a month of history, divided by the last release's", atMost, 0.8, asRatio},
		{"sustained", "sustained.receipt", "at 0.8 of the held load: p99 until the receipt", atMost, 0.25, asSeconds},
		{"sustained", "sustained.day", "at 0.8 of the held load: p99 until the day is stored", atMost, daysWithin.Seconds(), asSeconds},
		{"overload", "overload.phone.gain", "phones: capacity in presses, divided by the last release's", atLeast, 1, asRatio},
		{"overload", "overload.balancer.gain", "balancer: capacity in presses, divided by the last release's", atLeast, 1, asRatio},
		{"overload", "overload.phone.refused", "phones: presses refused at 0.8 of capacity", atMost, 0.001, asPercent},
		{"overload", "overload.balancer.refused", "balancer: presses refused at 0.8 of capacity", atMost, 0.001, asPercent},
		{"overload", "overload.phone.goodput", "phones: goodput over a minute at 3 times capacity", atLeast, 0.75, asRatio},
		{"overload", "overload.balancer.goodput", "balancer: goodput over a minute at 3 times capacity", atLeast, 0.75, asRatio},
		{"overload", "overload.phone.flood", "phones: others' goodput beside a flood from three addresses", atLeast, 0.8, asRatio},
		{"overload", "overload.balancer.flood", "balancer: others' goodput beside a flood", atLeast, 0.8, asRatio},
		{"counts", "counts.ratio", "time of the counts for a board of 100,000 people, divided by the last release's", atMost, 0.05, asFineRatio},
		{"sustained", "sustained.memory", "a node's peak memory at the held load", atMost, 600, asMemory},
	}},
	{"Other figures", []target{
		without("sustained", "sustained.rate", "whole visits held for a minute on one core", asRate),
		without("sustained", "sustained.previous", "the same with the last release", asRate),
		without("sustained", "sustained.employees", "employees whose morning that core carries", asPeople),
		without("sustained", "sustained.limit", "visits of the bare handler", asRate),
		without("sustained", "sustained.share", "the held load, divided by the bare handler's", asRatio),
		without("sustained", "sustained.busy", "at the held load: the core's time in use", asRatio),
		without("sustained", "sustained.node", "at the held load: CPU time of a visit in the node", asShort),
		without("sustained", "sustained.database", "at the held load: CPU time of a visit in the database", asShort),
		without("tls", "tls.rate", "with TLS at the node: visits held", asRate),
		without("tls", "tls.node", "with TLS at the node: CPU time of a visit in the node", asShort),
		without("tls", "tls.database", "with TLS at the node: CPU time of a visit in the database", asShort),
		without("history", "history.cpu", "CPU time of a visit with a month of history", asShort),
		without("history", "history.cost", "the same, divided by that without history", asRatio),
		without("counts", "counts.time", "time of the counts for a board of 100,000 people", asSeconds),
		without("overload", "overload.phone.capacity", "phones: capacity in presses", asRate),
		without("overload", "overload.phone.share", "phones: share of a core that the node really got", asFineRatio),
		without("overload", "overload.balancer.capacity", "balancer: capacity in presses", asRate),
		without("overload", "overload.balancer.share", "balancer: share of a core that the node really got", asFineRatio),
		without("queues", "queue.committed.redis", "committed punches a second, divided by those of the design with a Redis list", asRatio),
		without("queues", "queue.committed.redis-always", "the same if Redis syncs every write", asRatio),
		without("queues", "queue.committed.nats", "committed punches a second, divided by those of the design with JetStream", asRatio),
		without("queues", "queue.committed.nats-always", "the same if JetStream syncs every write", asRatio),
	}},
}

// further are the sections of the page beside the results, whose parts run on request.
var further = []section{
	{"Targets", []target{
		{"payrun", "payrun.report", "a month's attendance report, 1,000 employees", atMost, 2, asSeconds},
		{"payrun", "payrun.workbook", "a month's workbook, 10,000 employees", atMost, 20, asSeconds},
		{"payrun", "payrun.report_ratio", "CPU time of that report, divided by the last release's", atMost, 0.3, asRatio},
		{"payrun", "payrun.workbook_ratio", "CPU time of that workbook, divided by the last release's", atMost, 0.5, asRatio},
		{"payrun", "payrun.sheet_ratio", "CPU time of a page of that company's timesheet, divided by the last release's", atMost, 1, asRatio},
		{"distance", "distance.hop", "round trips that forwarding adds to a request", atMost, 1.5, asRatio},
		{"distance", "distance.read", "database round trips of a screen's read", atMost, 6, asCount},
		{"distance", "distance.write", "database round trips of a form's write", atMost, 10, asCount},
	}},
	{"Sizing", []target{
		without("storage", "storage.day", "bytes stored for a working day", asCount),
	}},
}

// without returns the row of a figure without a target.
func without(part, key, title string, format func(float64) string) target {
	return target{part: part, key: key, title: title, format: format}
}

// met reports whether a value keeps the bound.
func (t *target) met(value float64) bool {
	switch t.direction {
	case atLeast:
		return value >= t.bound
	case atMost:
		return value <= t.bound
	default:
		return true
	}
}

// want returns the bound as text.
func (t *target) want() string {
	return map[direction]string{atLeast: "≥ ", atMost: "≤ "}[t.direction] + t.format(t.bound)
}
