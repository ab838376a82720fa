package peer

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

// TestNodeOfAnOlderReleaseHasNoFigures: during an upgrade the console must not show such a node as silent.
func TestNodeOfAnOlderReleaseHasNoFigures(t *testing.T) {
	server := httptest.NewUnstartedServer(http.NotFoundHandler())
	server.Config.Protocols = new(http.Protocols)
	server.Config.Protocols.SetUnencryptedHTTP2(true)
	server.Start()
	defer server.Close()
	client := NewClient(ClientDeps{})
	defer client.Close()
	figures, err := client.Figures(t.Context(), "eu-west", strings.TrimPrefix(server.URL, "http://"))
	if err != nil || len(figures.GetPunches()) > 0 {
		t.Errorf("figures of a node without the call: %v, %v, want empty ones", figures, err)
	}
}
