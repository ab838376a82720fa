package bench

import (
	"context"
	"testing"
)

// startingNode is quiet and then busy for some seconds, before it reports the backlog of its sweep.
type startingNode struct {
	pause      int // seconds until its sweep takes the next step
	unreported int // seconds of work that no metric shows
	backlog    int // seconds of work that follow
}

func (n *startingNode) settle(context.Context) error {
	if n.pause == 0 && n.unreported == 0 {
		n.backlog = 0
	}
	return nil
}

func (n *startingNode) isQuiet(context.Context) (bool, error) {
	switch {
	case n.pause > 0:
		n.pause--
		return true, nil
	case n.unreported > 0:
		n.unreported--
	case n.backlog > 0:
		n.backlog--
	default:
		return true, nil
	}
	return false, nil
}

func TestAMeasurementWaitsForASweepThatIsReportedLate(t *testing.T) {
	for name, node := range map[string]*startingNode{
		"busy at first":  {unreported: 2, backlog: 3 * busySeconds},
		"quiet at first": {pause: 2, unreported: 2, backlog: 3 * busySeconds},
	} {
		idle, err := becomesIdle(t.Context(), node.settle, node.isQuiet)
		if err != nil || !idle || node.backlog > 0 {
			t.Errorf("%s: the wait ended with idle = %t, error %v and %d s of the sweep left; want an idle node", name, idle, err, node.backlog)
		}
	}
}

func TestTheWaitForANodeThatIsNeverIdleEnds(t *testing.T) {
	node := &startingNode{unreported: 2 * busySeconds}
	idle, err := becomesIdle(t.Context(), node.settle, node.isQuiet)
	if err != nil || idle {
		t.Errorf("the wait ended with idle = %t and error %v; want a busy node and no error", idle, err)
	}
}
