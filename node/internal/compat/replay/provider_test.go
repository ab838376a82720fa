package replay

import (
	"testing"

	"github.com/punchclock/punchclock/node/lab/issuer"
)

// startProvider starts an identity provider on loopback, and returns the nodes' setting for it.
func startProvider(t *testing.T) string {
	t.Helper()
	provider, err := issuer.Start()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(provider.Close)
	return "--identity-providers={work: {label: Work, issuer: '" + provider.URL() + "', client-id: clock, company: cafe}}"
}
