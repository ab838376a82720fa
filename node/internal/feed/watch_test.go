package feed

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/feed/webhooks"
)

func TestARoundReadsNewsBacklogsAndItsTurn(t *testing.T) {
	held := errors.New("restored")
	var news webhooks.News
	var behind, read []string
	var after string
	w := &watch[string]{
		sender: &Sender{deps: SenderDeps{
			Homes: func() []string { return []string{"home"} }, Owns: func(_, _ string) bool { return true }, Log: slog.New(slog.DiscardHandler),
		}},
		news: func(_ context.Context, _, from string) (webhooks.News, error) {
			after = from
			return news, nil
		},
		read: func(_ context.Context, _ string, companies []string) ([]string, error) {
			read = companies
			return companies, nil
		},
		backlog: func(company *string) (string, bool) { return *company, slices.Contains(behind, *company) },
	}
	for _, round := range []struct {
		name                            string
		turn, next, recent, behind      string
		hold                            error
		wantAfter, wantRead, wantListed string
	}{
		{"the first", "a b", "b", "b x", "", nil, "", "a b x", "a b x"},
		{"a backlog without news", "c d", "d", "", "a", nil, "b", "a c d", "a c d"},
		{"a hold", "e", "", "x", "a c", held, "d", "e", "a c e"},
		{"a held backlog has its turn", "a b", "b", "", "a c e", held, "", "a b", "a b c e"},
		{"the end of the hold", "d", "", "", "a b c e", nil, "b", "a b c d e", "a b c d e"},
		{"no webhook", "", "", "", "", nil, "", "", ""},
	} {
		news = webhooks.News{Turn: strings.Fields(round.turn), Next: round.next, Recent: strings.Fields(round.recent), Hold: round.hold}
		behind = strings.Fields(round.behind)
		var listed []string
		some := w.each(t.Context(), func(_, company string, isHeld bool) {
			listed = append(listed, company)
			if isHeld != (round.hold != nil) {
				t.Errorf("%s: %s is held: %t", round.name, company, isHeld)
			}
		})
		slices.Sort(listed)
		got := []string{after, strings.Join(read, " "), strings.Join(listed, " ")}
		if want := []string{round.wantAfter, round.wantRead, round.wantListed}; !slices.Equal(got, want) || some != (len(listed) > 0) {
			t.Errorf("%s: the cursor, the companies read and those listed are %q, want %q; any webhook: %t", round.name, got, want, some)
		}
	}
}
