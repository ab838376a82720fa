package client

import (
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

func TestInvalidCommandLines(t *testing.T) {
	good := Command{Endpoint: []string{"http://a"}, TokenFile: "t", Wait: 1, Employee: "anna", Kind: "in"}
	for field, change := range map[string]func(*Command){
		"--wait":       func(c *Command) { c.Wait = 0 },
		"--outbox-max": func(c *Command) { c.OutboxMaxItems = -1 },
		"--employee":   func(c *Command) { c.Employee = "" },
		"--endpoint":   func(c *Command) { c.Endpoint = nil },
		"--token-file": func(c *Command) { c.TokenFile = "" },
		"employee":     func(c *Command) { c.Employee = "a b" },
		"kind":         func(c *Command) { c.Kind = "lunch" },
		"note":         func(c *Command) { c.Note = "\xff" },
		"source":       func(c *Command) { c.Source = "/" },
		"--id":         func(c *Command) { c.ID = "1" },
		"at":           func(c *Command) { c.ID, c.At = punch.NewID().String(), time.Now().Add(-100*time.Hour) },
		"--list":       func(c *Command) { c.List = true },
		"--correct":    func(c *Command) { c.Employee, c.Correct = "", punch.NewID().String() },
	} {
		c := good
		if err := c.Validate(); err != nil {
			t.Fatal(err)
		}
		if change(&c); c.Validate() == nil || !strings.Contains(c.Validate().Error(), field) {
			t.Errorf("%s: %v", field, c.Validate())
		}
	}
	old := good
	old.At = time.Now().Add(-100 * time.Hour)
	if r, err := old.request(); err != nil || old.Validate() != nil || r.ID.Time().Sub(old.At).Abs() > time.Millisecond {
		t.Errorf("a punch of 100 hours ago: %+v, %v, %v", r, err, old.Validate())
	}
}
