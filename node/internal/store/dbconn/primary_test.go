package dbconn

import (
	"context"
	"log/slog"
	"net"
	"testing"
)

// A server writes its new timeline into its control file shortly before it accepts writes, so a poll can see the one without
// the other.
func TestAPromotionSeversTheOldPrimaryHoweverItsPollsFall(t *testing.T) {
	for name, polls := range map[string][]role{
		"between two polls": {{timeline: 1}, {writable: true, timeline: 2}},
		"during a poll":     {{timeline: 1}, {timeline: 2}, {writable: true, timeline: 2}},
	} {
		t.Run(name, func(t *testing.T) {
			old := newGateway("old", nil)
			promoted := newGateway("promoted", nil)
			dial := old.severable(func(context.Context, string, string) (net.Conn, error) {
				conn, _ := net.Pipe()
				return conn, nil
			})
			conn, err := dial(t.Context(), "tcp", "old")
			if err != nil {
				t.Fatal(err)
			}
			defer conn.Close() //nolint:errcheck // a pipe's Close never fails
			sockets := old.life

			rs := &roles{log: slog.New(slog.DiscardHandler), last: make(map[*Gateway]role), silent: make(map[*Gateway]error)}
			for _, r := range polls {
				if sockets.Err() != nil {
					t.Fatalf("the old primary's sockets are closed before the poll %+v", r)
				}
				rs.note(old, role{writable: true, timeline: 1}, nil)
				rs.note(promoted, r, nil)
			}
			if sockets.Err() == nil {
				t.Errorf("the old primary's sockets are still open after the polls %+v", polls)
			}
		})
	}
}
