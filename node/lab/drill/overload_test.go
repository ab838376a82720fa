package drill

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/lab/load"
)

func TestRecovery(t *testing.T) {
	seconds := func(p99s ...int) (list []load.Second) {
		for _, ms := range p99s {
			list = append(list, load.Second{Sent: 100, Acknowledged: 100, P99: time.Duration(ms) * time.Millisecond})
		}
		return list
	}
	for name, c := range map[string]struct {
		before, after []load.Second
		want          string
	}{
		"a relapse counts": {seconds(50, 900, 100), seconds(900, 100, 300, 100, 100, 100), "250ms 3s"},
		"a slow machine":   {seconds(300, 900, 200), seconds(900, 100, 300, 100, 100, 100), "600ms 1s"},
		"still slow":       {seconds(50), seconds(100, 100, 300, 100), "250ms <nil>"},
		"still refusing":   {seconds(50), slices.Repeat([]load.Second{{Sent: 100, Acknowledged: 50}}, 5), "250ms <nil>"},
	} {
		if got := fmt.Sprint(recovery(c.before, c.after)); got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}
