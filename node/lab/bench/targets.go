package bench

import (
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/lab/load"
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

func asRatio(v float64) string   { return fmt.Sprintf("%.2f", v) }
func asPercent(v float64) string { return fmt.Sprintf("%.2f%%", 100*v) }
func asRate(v float64) string    { return fmt.Sprintf("%.0f/s", v) }
func asMemory(v float64) string  { return fmt.Sprintf("%.0f MiB", v) }
func asCount(v float64) string   { return fmt.Sprintf("%.0f", v) }
func asSeconds(v float64) string { return load.Brief(time.Duration(v * float64(time.Second))) }

// asShort formats less than a millisecond with the digits that count.
func asShort(v float64) string {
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

// repeatsWithin is by how much a ratio of CPU times may differ between two runs.
const repeatsWithin = 0.15

// headlines are the sections of the report, in order.
var headlines = []section{
	{"CPU time of a visit", []target{
		without("history", "history.cpu", "behind a load balancer, with a month of history", asShort),
		without("history", "history.node", "the node's part of it", asShort),
		without("history", "history.database", "the database's part of it", asShort),
		without("history", "history.bare", "the same visit with the bare handler", asShort),
		{"history", "history.bare_ratio", "Punchclock's time, divided by the bare handler's", atMost, 5, asRatio},
		without("tls", "tls.node", "with TLS at the node: the node's part", asShort),
		without("tls", "tls.database", "with TLS: the database's part", asShort),
		without("tls", "tls.bare", "with TLS: the same visit with the bare handler", asShort),
		{"tls", "tls.bare_ratio", "with TLS: Punchclock's time, divided by the bare handler's", atMost, 2.2, asRatio},
		without("tls", "tls.rsa", "with TLS: what an RSA-2048 certificate adds", asShort),
		{"years", "years.ratio", "with five years of history, divided by the time with a month", atMost, 1.25, asRatio},
	}},
	{"A busy minute after an upgrade", []target{
		without("refold", "refold.rate", "visits, which take 0.7 of a core", asRate),
		{"refold", "refold.presses", "presses with a receipt", atLeast, 0.999, asPercent},
		{"refold", "refold.reads", "reads that were answered", atLeast, 0.97, asPercent},
		without("refold", "refold.receipt", "p99 until the receipt", asSeconds),
		{"refold", "refold.day", "p99 until the day is stored", atMost, daysWithin.Seconds(), asSeconds},
		without("refold", "refold.memory", "the node's peak memory", asMemory),
	}},
	{"Overload of a node with a fifth of a core", []target{
		without("overload", "overload.phone.capacity", "phones: capacity in presses", asRate),
		{"overload", "overload.phone.refused", "phones: presses refused at 0.8 of capacity", atMost, 0.001, asPercent},
		{"overload", "overload.phone.goodput", "phones: goodput over a minute at 3 times capacity", atLeast, 0.75, asRatio},
		{"overload", "overload.phone.flood", "phones: others' goodput beside a flood from three addresses", atLeast, 0.8, asRatio},
		without("overload", "overload.balancer.capacity", "balancer: capacity in presses", asRate),
		{"overload", "overload.balancer.refused", "balancer: presses refused at 0.8 of capacity", atMost, 0.001, asPercent},
		{"overload", "overload.balancer.goodput", "balancer: goodput over a minute at 3 times capacity", atLeast, 0.75, asRatio},
		{"overload", "overload.balancer.flood", "balancer: others' goodput beside a flood", atLeast, 0.8, asRatio},
	}},
	{"Beside designs with a queue", []target{
		without("queues", "queue.committed.redis", "committed punches a second, divided by those of the design with a Redis list", asRatio),
		without("queues", "queue.committed.redis-always", "the same if Redis syncs every write", asRatio),
		without("queues", "queue.committed.nats", "committed punches a second, divided by those of the design with JetStream", asRatio),
		without("queues", "queue.committed.nats-always", "the same if JetStream syncs every write", asRatio),
	}},
}

// regressions are the targets that compare a figure with the last release or with an earlier run. They tell a user nothing, so no
// page shows them.
var regressions = []target{
	{"history", "history.ratio", "CPU time of a visit, divided by the last release's", atMost, 1.1, asRatio},
	{"history", "history.repeat", "difference between two runs: the ratios with a month of history", atMost, repeatsWithin, asPercent},
	{"tls", "tls.repeat", "difference between two runs: the ratio with TLS", atMost, repeatsWithin, asPercent},
	{"years", "years.repeat", "difference between two runs: the ratio with five years of history", atMost, repeatsWithin, asPercent},
	{"payrun", "payrun.report_ratio", "CPU time of the attendance report, divided by the last release's", atMost, 1.1, asRatio},
	{"payrun", "payrun.workbook_ratio", "CPU time of the workbook, divided by the last release's", atMost, 1.1, asRatio},
	{"payrun", "payrun.sheet_ratio", "CPU time of a page of the timesheet, divided by the last release's", atMost, 1.1, asRatio},
}

// allRows returns every figure that has a title, with or without a target.
func allRows() []target { return slices.Concat(rowsOf(headlines), rowsOf(further), regressions) }

// further are the sections of the page beside the results, whose parts run on request.
var further = []section{
	{"Reports", []target{
		{"payrun", "payrun.report", "a month's attendance report, 1,000 employees", atMost, 2, asSeconds},
		{"payrun", "payrun.workbook", "a month's workbook, 10,000 employees", atMost, 20, asSeconds},
	}},
	{"Round trips", []target{
		{"distance", "distance.hop", "round trips that forwarding adds to a request", atMost, 1.5, asRatio},
		{"distance", "distance.read", "database round trips of a screen's read", atMost, 6, asCount},
		{"distance", "distance.write", "database round trips of a form's write", atMost, 10, asCount},
	}},
	{"Reminders", []target{
		{"reminders", "reminders.sent", "10,000 reminders at once: share that arrived within five minutes", atLeast, 0.99, asPercent},
		{"reminders", "reminders.last", "the last of them, after it was due", atMost, remindedWithin.Seconds(), asSeconds},
		{"reminders", "reminders.wrong", "messages that were early, repeated or for somebody else", atMost, 0, asCount},
		without("reminders", "reminders.busy", "meanwhile: share of the core that the node and the database used", asPercent),
		{"reminders", "reminders.presses", "meanwhile: presses with a receipt", atLeast, 0.999, asPercent},
		{"reminders", "reminders.day", "meanwhile: p99 until the day is stored", atMost, daysWithin.Seconds(), asSeconds},
	}},
	{"Storage", []target{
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

// judge notes the target beside each figure that has one, and whether the figure keeps it.
func (r *results) judge() {
	for _, t := range allRows() {
		if f := r.figure(t.part, t.key); f != nil && t.direction != stated {
			f.Target = t.want()
			f.Missed = !t.met(f.Value)
		}
	}
}

// printTargets prints each measured figure that has a target, and returns how many of them miss it. r must have been judged.
func (r *results) printTargets(out io.Writer) (missed int) {
	for _, t := range allRows() {
		f := r.figure(t.part, t.key)
		if f == nil || t.direction == stated {
			continue
		}
		verdict := "met"
		if f.Missed {
			verdict = "MISSED"
			missed++
		} else if f.Void != "" {
			verdict = "void"
		}
		fmt.Fprintf(out, "%-6s  %s on %s, %s: %s, target %s\n", verdict, t.part, nameOf(r.Engine), t.title, f.spread(t.format), f.Target)
	}
	return missed
}
