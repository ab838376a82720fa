package store

import (
	"context"
	"errors"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
)

func TestLockedCompaniesLeaveTheirSlotsToOthers(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		if s.Engine != PostgreSQL {
			t.Skip("only PostgreSQL limits the wait for a lock")
		}
		db := s.mustOpenWith(s.cfg, testDeps())
		ctx, cancel := context.WithTimeout(s.ctx, time.Minute)
		defer cancel()
		change := func(company string) {
			if err := db.withCompanyLock(ctx, controlLane.at(string(foldHome)), company, func(context.Context, *companyView, sheetLock) error { return nil }); err != nil {
				t.Errorf("a change of %s: %v", company, err)
			}
		}
		locked, free := []string{s.company(string(foldHome)), s.company(string(foldHome))}, s.company(string(foldHome))
		slices.Sort(locked)
		change(locked[0]) // the other company's row is created by the dead node
		change(free)

		deadNode, err := pgx.Connect(ctx, s.server.URL("us-east"))
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = deadNode.Close(ctx) }()
		abandoned, err := deadNode.Begin(ctx)
		if err == nil {
			_, err = db.lockOrCreate(ctx, abandoned, foldHome, locked)
		}
		if err != nil {
			t.Fatal(err)
		}

		var waiting sync.WaitGroup
		for _, company := range slices.Repeat(locked, changesPerCompany) {
			waiting.Go(func() { change(company) })
		}
		slots := slotsOf(&db.changeSlots, string(foldHome), controlConnections, changesPerCompany)
		await(t, "the locked companies have all slots", func() bool { return slots.Taken() == controlConnections })
		change(free)

		work := []fold.Work{{Company: locked[0]}, {Company: locked[1]}, {Company: free}}
		_, err = db.Fold(fairshare.Impatient(ctx), foldHome, work, func(string) string { return "" }, nil)
		if got, ok := errors.AsType[*fairshare.LockedError](err); !ok || !slices.Equal(got.Companies, locked) {
			t.Errorf("an impatient fold returned %v, want the locked companies %v", err, locked)
		}

		if err := abandoned.Rollback(ctx); err != nil {
			t.Error(err)
		}
		waiting.Wait()
	})
}
