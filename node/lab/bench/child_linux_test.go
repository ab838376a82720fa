package bench

import (
	"testing"

	"golang.org/x/sys/unix"
)

func TestTheGeneratorIsNotInTheSessionOfTheNodes(t *testing.T) {
	var cores unix.CPUSet
	if err := unix.SchedGetaffinity(0, &cores); err != nil || !cores.IsSet(generatorCore) {
		t.Skip("this process may not use the generator's core:", err)
	}
	c, err := startChild(t.Context(), generatorCore, nil, "cat")
	if err != nil {
		t.Fatal(err)
	}
	if session, err := unix.Getsid(c.pid()); err != nil || session != c.pid() {
		t.Errorf("the generator %d is in the session %d (%v), want one of its own", c.pid(), session, err)
	}
	if err := c.stop(); err != nil {
		t.Error(err)
	}
}
