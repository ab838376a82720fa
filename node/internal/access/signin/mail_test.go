package signin

import (
	"context"
	"log/slog"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"

	"github.com/punchclock/punchclock/node/internal/access/enrol"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// rosters has the companies of each address. The home of the company "away" never answers.
type rosters struct {
	Store
	holders map[string][]Holders
}

func (rosters) AddChallenge(context.Context, Challenge) (bool, error) { return true, nil }

func (r rosters) HoldersOf(_ context.Context, address string) ([]Holders, error) {
	return r.holders[address], nil
}

func (rosters) CheckAddress(ctx context.Context, h Holders, _ string) error {
	if h.Company == "away" {
		<-ctx.Done()
	}
	return ctx.Err()
}

func TestACodeNeedsOneWorkingCompany(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var sent []string
		mail := &Mail{Interval: time.Hour, Homes: func() []string { return nil }, Send: func(_ context.Context, l Letter) error {
			sent = append(sent, l.To)
			return nil
		}}
		s, err := New(Party{}, Deps{Mail: mail, Log: slog.New(slog.DiscardHandler), Store: rosters{holders: map[string][]Holders{
			AddressDigest("books@a.example"):     {{Company: "away"}, {Company: "cafe"}},
			AddressDigest("suspended@a.example"): {{Company: "shut", Suspended: true}},
		}}})
		if err != nil {
			t.Fatal(err)
		}
		go s.Run(t.Context())
		for _, to := range []string{" Books@a.example", "suspended@a.example", "nobody@a.example"} {
			if err := s.AskByMail(t.Context(), to, enrol.NewToken(), ""); err != nil {
				t.Errorf("%s: %v", to, err)
			}
		}
		synctest.Sleep(homeTimeout)
		if !slices.Equal(sent, []string{"books@a.example"}) {
			t.Errorf("codes went to %v, want only the bookkeeper", sent)
		}
	})
}

func TestACodeMayBeTypedOnAnyKeyboard(t *testing.T) {
	for _, typed := range []string{"0189", "٠١٨٩", "۰۱۸۹", "０１８９", "o l-89"} {
		if got := plain(typed); got != "0189" {
			t.Errorf("%s is read as %s", typed, got)
		}
	}
}
