package store

import (
	"context"
	"strings"
	"testing"
	"time"
)

func TestAFailureOfTheDatabaseNamesItsOperation(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		expired, cancel := context.WithDeadline(s.ctx, time.Now().Add(-time.Second))
		defer cancel()
		failures := map[string]error{"EndSession": s.EndSession(expired, anOperator, "digest")}
		_, failures["FindSessions"] = s.FindSessions(expired, []string{"digest"})
		_, failures["Companies"] = s.Companies(expired, "us-east", "", 1)
		_, failures["Home"] = s.Home(expired, "acme")
		for name, err := range failures {
			if err == nil || !strings.Contains(err.Error(), "database operation "+name+":") {
				t.Errorf("%s failed with %v, want its name in the error", name, err)
			}
		}
	})
}
