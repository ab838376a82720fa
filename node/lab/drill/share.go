package drill

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/punchclock/punchclock/node/internal/cluster/adminapi"
)

// shareScenarios move a part of a region's traffic.
func shareScenarios() []Scenario {
	return []Scenario{
		{
			Name: "evacuate-share", About: "the operator moves 90% of a region's traffic elsewhere and back",
			Before: before, During: 5 * second, After: 5 * second,
			Bounds: Bounds{NoneFailed: true, Gap: second},
			needs:  needs{outside: true},
			inject: switchRegion("evacuate", "--share=90"),
			heal: func(ctx context.Context, s *target) error {
				s.checkShare(ctx, 90)
				return switchRegion("restore")(ctx, s)
			},
		},
		{
			Name: "practice-region", About: "the operator practises an evacuation in two steps",
			Before: before, During: 2 * second, After: 5 * second,
			Bounds: Bounds{NoneFailed: true, Gap: second},
			needs:  needs{outside: true},
			inject: func(ctx context.Context, s *target) error {
				// The bounds judge the times, so that a busy machine does not stop the practice before its first step.
				text, err := s.operateAt(ctx, s.state.Nodes[0].OpsURL, "region", "practice", s.victim,
					"--no-forecast", "--steps=50,100", "--hold=5s", "--max-latency=10s")
				s.say("%s", text)
				if err != nil {
					return fmt.Errorf("region practice: %w\n%s", err, text)
				}
				return nil
			},
			heal: func(ctx context.Context, s *target) error {
				s.checkShare(ctx, 0)
				return nil
			},
		},
	}
}

func (s *target) operateAt(ctx context.Context, opsURL string, args ...string) ([]byte, error) {
	return s.operate(ctx, append(args, "--ops-url", opsURL, "--ops-ca-file="+s.state.Authority, "--ops-deployment="+s.state.Deployment)...)
}

// checkShare checks that every node knows the victim's share, and sees all nodes of the victim ready.
func (s *target) checkShare(ctx context.Context, share uint8) {
	agree := 0
	for _, n := range s.state.Nodes {
		var status adminapi.Status
		text, err := s.operateAt(ctx, n.OpsURL, "status", "--json")
		if err == nil && json.Unmarshal(text, &status) == nil && slices.ContainsFunc(status.Regions, func(r adminapi.Region) bool {
			return r.Name == s.victim && r.Share == share && r.Ready == r.Nodes
		}) {
			agree++
		}
	}
	s.checks = append(s.checks, Check{
		What:  fmt.Sprintf("nodes that see the region ready and %d%% evacuated", share),
		Limit: fmt.Sprint(len(s.state.Nodes)), Measured: fmt.Sprint(agree), OK: agree == len(s.state.Nodes),
	})
}
