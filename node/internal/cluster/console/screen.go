package console

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/punchclock/punchclock/node/internal/cluster/adminapi"
	"github.com/punchclock/punchclock/node/internal/cluster/routing"
)

// Screen writes states for a terminal.
type Screen struct {
	Width  int  // columns; 80 when 0
	Height int  // lines; 0 for as many as there are
	Color  bool // highlights problems in red
}

// ways maps Flow.Way, which says how punches get from an entry region to a home or why they do not, to the label that is
// printed beside the rate of punches. The healthy routes have no label, so that problems stand out.
var ways = map[string]string{Own: "", Direct: "", Around: "around", Failed: "fails", Stuck: "stuck", Closed: "closed"}

// Write writes a state. Each line ends with a line feed.
func (s Screen) Write(out io.Writer, state *State) error {
	if s.Width == 0 {
		s.Width = 80
	}
	p := page{Screen: s}
	var in, refused float64
	for _, t := range state.Entries {
		in += t.Punches
		refused += t.Refused
	}
	p.line("%s   %s punches/s   %s refused/s   as seen by %s", state.At.Format("15:04:05 UTC"), rate(in), rate(refused), host(state.Node))
	if len(state.Findings) == 0 {
		p.line("All %d regions take punches.", len(state.Regions))
	}
	for i := range state.Findings {
		p.marked(state.Findings[i].Kind != regionEvacuated && state.Findings[i].Kind != regionShared, state.Findings[i].text())
	}
	state.Upkeep.Each(func(subject, text, warning string) { p.marked(warning != "", cmp.Or(warning, subject+": "+text)) })
	p.regions(state)
	p.flows(state)
	p.nodes(state)
	p.companies(&state.Stored)
	p.drills(state.Stored.Drills)
	if s.Height > 0 { // more lines would scroll the findings away
		p.lines = p.lines[:min(len(p.lines), s.Height)]
	}
	_, err := io.WriteString(out, strings.Join(p.lines, "\n")+"\n")
	return err
}

type page struct {
	Screen
	lines []string
}

// line adds a line, truncated to the width of the screen.
func (p *page) line(format string, args ...any) { p.marked(false, fmt.Sprintf(format, args...)) }

func (p *page) marked(bad bool, text string) {
	if utf8.RuneCountInString(text) > p.Width {
		text = string([]rune(text)[:p.Width-1]) + "…"
	}
	text = strings.TrimRight(text, " ")
	if bad && p.Color {
		text = "\x1b[1;31m" + text + "\x1b[0m"
	}
	p.lines = append(p.lines, text)
}

// name cuts a name to the width of its column.
func name(text string, width int) string {
	if utf8.RuneCountInString(text) > width {
		text = string([]rune(text)[:width-1]) + "…"
	}
	return fmt.Sprintf("%-*s", width, text)
}

func (p *page) regions(s *State) {
	p.line("")
	p.line("%s %5s %7s %9s %6s %6s %9s %6s %6s", name("REGION", 14), "NODES", "IN/S", "REFUSED/S", "MEDIAN", "P99", "WRITES/S", "P99", "HOMES")
	for _, r := range s.Regions {
		in := s.Entries[r.Name]
		home := s.Written[r.Name]
		homes := "?"
		if s.Stored.Homes != nil {
			homes = fmt.Sprint(s.Stored.Homes[r.Name].Companies)
		}
		p.marked(r.Ready == 0 && !r.Evacuated, fmt.Sprintf("%s %5s %7s %9s %6s %6s %9s %6s %6s", name(r.Name, 14), fmt.Sprintf("%d/%d", r.Ready, r.Nodes),
			rate(in.Punches), rate(in.Refused), seconds(in.Median), seconds(in.Slow), rate(home.Punches), seconds(home.Slow), homes))
	}
}

// flows shows the matrix of flows between regions. If the matrix is too wide for the screen, it lists only the unusual
// flows.
func (p *page) flows(s *State) {
	p.line("")
	width := 8
	for _, r := range s.Regions {
		width = max(width, len(r.Name), len("99,999 around"))
	}
	if 14+len(s.Regions)*(width+1) > p.Width {
		p.line("PUNCHES THAT DO NOT TAKE THE USUAL WAY")
		for _, f := range s.Flows {
			if ways[f.Way] != "" {
				p.marked(f.Way != Around, fmt.Sprintf("%s to %s: %s/s %s", f.From, f.To, rate(f.Punches), ways[f.Way]))
			}
		}
		return
	}
	var head strings.Builder
	head.WriteString(name("FROM / HOME", 14))
	for _, r := range s.Regions {
		fmt.Fprintf(&head, " %*s", width, r.Name)
	}
	p.line("%s", head.String())
	for i, r := range s.Regions {
		var row strings.Builder
		row.WriteString(name(r.Name, 14))
		bad := false
		for _, f := range s.Flows[i*len(s.Regions) : (i+1)*len(s.Regions)] {
			fmt.Fprintf(&row, " %*s", width, strings.TrimSpace(rate(f.Punches)+" "+ways[f.Way]))
			bad = bad || f.Way == Failed || f.Way == Stuck || f.Way == Closed
		}
		p.marked(bad, row.String())
	}
}

func (p *page) nodes(s *State) {
	p.line("")
	p.line("%s %-9s %9s %8s %9s %6s %5s  %s", name("NODE", 24), "STATE", "LOAD", "IN/S", "REFUSED/S", "WAIT", "LEVEL", "")
	for i, m := range s.Nodes {
		if p.Height > 0 && len(p.lines) >= p.Height-2 && i < len(s.Nodes)-1 {
			p.line("… and %d more: punchclock status shows all", len(s.Nodes)-i)
			return
		}
		f := s.Figures[m.Name]
		state := m.State
		load := fmt.Sprintf("%d/%d", m.InFlight, m.Capacity)
		if f.Silent > 0 && state != Gone {
			state = "silent"
		}
		if state == Gone || state == "silent" {
			load = "for " + time.Duration(f.Silent*float64(time.Second)).Truncate(time.Second).String()
		}
		p.marked(state == Gone || state == "silent" || m.CircuitOpen || m.DatabaseAway, fmt.Sprintf("%s %-9s %9s %8s %9s %6s %5d",
			name(host(m.Name), 24), state, load, rate(f.Punches), rate(f.Refused), seconds(f.Wait), m.Level))
	}
}

func (p *page) companies(c *Companies) {
	if c.Unknown != "" {
		p.line("")
		p.marked(true, "Companies: "+c.Unknown)
	}
	for _, home := range slices.Sorted(maps.Keys(c.Canaries)) {
		p.line("")
		p.line("Latest punch of the canary in %s: %s", home, c.Canaries[home].UTC().Format("15:04:05"))
	}
	for _, home := range slices.Sorted(maps.Keys(c.Homes)) {
		if n := c.Homes[home].Arriving; n > 0 {
			p.line("Companies that are moving to %s: %d", home, n)
		}
	}
	if len(c.Switched) > 0 {
		p.line("")
		p.line("%d companies are suspended or limited: punchclock status shows them", len(c.Switched))
	}
}

func (p *page) drills(drills []adminapi.Drill) {
	if len(drills) == 0 {
		return
	}
	p.line("")
	p.line("%s %s %-10s %-6s %9s %5s", name("DRILL", 26), name("REGION", 14), "DATE", "RESULT", "PUNCHES", "LOST")
	for _, d := range drills {
		result := "failed"
		if d.Passed {
			result = "passed"
		}
		if d.Scenario != routing.PracticeScenario {
			result += fmt.Sprintf(" %9d %5d", d.Acknowledged, d.Lost)
		}
		p.marked(!d.Passed, fmt.Sprintf("%s %s %s %s", name(d.Scenario, 26), name(d.Region, 14), d.At.Format(time.DateOnly), result))
	}
}

// rate writes a number per second.
func rate(n float64) string {
	switch {
	case n > 0 && n < 9.95:
		return fmt.Sprintf("%.1f", n)
	case n < 100_000:
		return fmt.Sprintf("%.0f", n)
	default:
		return fmt.Sprintf("%.0fk", n/1000)
	}
}

// seconds writes a duration, and a dash for none.
func seconds(s float64) string {
	switch {
	case s == 0:
		return "-"
	case s < 0.001:
		return "<1ms"
	case s < 1:
		return fmt.Sprintf("%.0fms", s*1000)
	default:
		return fmt.Sprintf("%.1fs", s)
	}
}
