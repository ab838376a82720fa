package auth

import (
	"context"
	"testing"
	"time"
)

func TestCancelledSignInDoesNotFailTheNext(t *testing.T) {
	first, leave := context.WithCancel(t.Context())
	defer leave()
	now := time.Now()
	book := newAddressBook("cafe", Deps{
		Clock: func() time.Time { return now },
		Accounts: func(ctx context.Context, _ string) (map[string]Account, error) {
			leave()
			return map[string]Account{"ann@example.com": {Employee: "ann"}}, ctx.Err()
		},
	})
	if got, err := book.find(first, "ben@example.com"); err == nil {
		t.Fatalf("the cancelled sign-in got %+v, want an error", got)
	}
	if got, err := book.find(t.Context(), "ann@example.com"); err != nil || got.Employee != "ann" {
		t.Errorf("the next sign-in got %+v, %v; want ann", got, err)
	}
}
