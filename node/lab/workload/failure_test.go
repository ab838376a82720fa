package workload

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"
)

func TestAFailedJourneyNamesItsLastResponse(t *testing.T) {
	node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusForbidden)
		_, _ = io.WriteString(w, `{"final":true,"detail":"the company is suspended"}`)
	}))
	defer node.Close()
	w := &Workload{cfg: Config{Nodes: []string{node.URL}}, api: newAPI([]string{node.URL}, time.Hour), ledger: new(ledger)}
	w.companies = []*company{newCompany(w, "shop")}
	w.TryEverything(t.Context())

	explained := 0
	for _, v := range w.ledger.reported() {
		if v.Rule == EverythingWorks && strings.Contains(v.Detail, "got 403 the company is suspended") {
			explained++
		}
	}
	if explained != len(journeys)+len(errands)+1 {
		t.Errorf("%d journeys name the response, want all and the punch: %v", explained, w.ledger.reported())
	}
}
