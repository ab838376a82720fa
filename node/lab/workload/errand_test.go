package workload

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

func TestASignOffMayBeRefusedOnlyIfTheHoursHaveChanged(t *testing.T) {
	for _, c := range []struct {
		name     string
		versions []string // of the successive reads; the node signs only "new"
		want     bool
	}{
		{"nothing comes between", []string{"new"}, true},
		{"the hours change after the read", []string{"old", "new"}, true},
		{"the node refuses the hours that it shows", []string{"old", "old", "new"}, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			var reads atomic.Int32
			node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				body, _ := io.ReadAll(r.Body)
				if r.Method == http.MethodGet {
					_, _ = fmt.Fprintf(w, `{"version":%q,"total_seconds":0}`, c.versions[reads.Add(1)-1])
				} else if !strings.Contains(string(body), `"new"`) {
					w.WriteHeader(http.StatusConflict)
					_, _ = io.WriteString(w, `{"final":true,"detail":"the hours have changed"}`)
				}
			}))
			defer node.Close()
			w := &Workload{api: newAPI([]string{node.URL}, time.Hour), ledger: new(ledger)}
			manager := user{company: newCompany(w, "shop"), onlyNode: node.URL}

			if got := (errand{steps: []step{signOff}}).run(manager, t.Context()); got != c.want {
				t.Errorf("the errand succeeded: %t, want %t; its writes were %v", got, c.want, w.ledger.all())
			}
		})
	}
}
