package notify

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"
)

// slotStore keeps the slots of each company in memory.
type slotStore struct {
	Store
	taken map[string][]Slot
}

func (s slotStore) ReserveMail(_ context.Context, company string, _ time.Time, choose func([]Slot) []Slot) error {
	s.taken[company] = append(s.taken[company], choose(s.taken[company])...)
	return nil
}

func (s slotStore) ReleaseMail(_ context.Context, company string, slots []Slot) error {
	s.taken[company] = slices.DeleteFunc(s.taken[company], func(slot Slot) bool { return slices.Contains(slots, slot) })
	return nil
}

func TestCodesAreLimitedByMailboxAndCompany(t *testing.T) {
	now := time.Now()
	var outage error
	s := newSender(Config{CompanyLimit: messagesPerHour + 1}, func(context.Context, Message) error { return outage })
	s.deps.Store = slotStore{taken: make(map[string][]Slot)}
	s.deps.Clock = func() time.Time { return now }
	holders := map[string]string{"cafe": "ana"}
	send := func(to string, want error) {
		t.Helper()
		if err := s.SendCode(t.Context(), Letter{To: to + "@cafe.example", Holders: holders}); !errors.Is(err, want) {
			t.Fatalf("a code for %s of %v: got %v, want %v", to, holders, err, want)
		}
	}

	outage = ErrServer
	send("one", ErrServer) // A code that was not sent does not count.
	outage = nil
	for i := range messagesPerHour {
		send(fmt.Sprint("one+", i), nil)
	}
	send("one", errLimited)
	send("two", nil)
	send("three", errLimited)

	holders["diner"] = "ana"
	send("three", nil)
	delete(holders, "diner")

	now = now.Add(time.Hour)
	send("one", nil)
}
