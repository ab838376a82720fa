package drill

import (
	"slices"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/node/lab/routes"
	"github.com/punchclock/punchclock/node/lab/visitor"
)

func TestAnItineraryFollowsTheContractAndTheTable(t *testing.T) {
	table := upgrade.Table
	withNewMembers := routes.WithNewMembers
	t.Cleanup(func() {
		upgrade.Table = table
		routes.WithNewMembers = withNewMembers
	})
	routes.WithNewMembers = []string{"PUT /people/tipped"}
	upgrade.Table = []upgrade.Row{{Feature: "tips", Routes: []string{"GET /tips", "POST /tips"}}}
	contractOf := func(paths string) *routes.Contract {
		contract, err := routes.ParseContract([]byte("paths: {" + paths + "}"))
		if err != nil {
			t.Fatal(err)
		}
		return contract
	}
	const people = `"/people/{id}": {get: {}, put: {}}`
	older := visitor.Stop{Name: "older"}
	newer := visitor.Stop{Name: "newer"}
	withheld := visitor.Stop{Name: "newer", Withholds: true}
	it := &itinerary{
		older: contractOf(people), contract: contractOf(people + `, /tips: {get: {}, post: {}}, /news: {get: {}}`),
		nodes: []visitor.Stop{older, newer}, sent: make(map[visit]bool),
	}
	stops := it.plan(func(writes int) int { return writes })

	for _, step := range []struct {
		request string
		want    []visitor.Stop
		closes  string // the gap that checkComplete reports until this step
	}{
		{"PUT /people/anna?create=1", []visitor.Stop{older}, "older got no PUT /people/{id}"},
		{"GET /people/anna", []visitor.Stop{older, newer}, ""},
		{"GET /news", []visitor.Stop{newer}, ""},
		{"PUT /people/anna", []visitor.Stop{newer}, "newer got no PUT /people/{id}"},
		{"PUT /people/tipped", []visitor.Stop{withheld}, "newer got no PUT /people/tipped"},
		{"POST /tips", []visitor.Stop{withheld}, "newer got no POST /tips"},
		{"GET /tips", []visitor.Stop{withheld}, "newer got no GET /tips"},
	} {
		if err := it.checkComplete(); err == nil || !strings.Contains(err.Error(), step.closes) {
			t.Errorf("before %s, the gaps are %v, want %q among them", step.request, err, step.closes)
		}
		if got := stops(step.request); !slices.Equal(got, step.want) {
			t.Errorf("%s goes to %+v, want %+v", step.request, got, step.want)
		}
	}
	if err := it.checkComplete(); err != nil {
		t.Errorf("after all steps, the gaps are %v, want none", err)
	}
}
