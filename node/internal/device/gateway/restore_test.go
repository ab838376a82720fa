package gateway_test

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/client"
	"github.com/punchclock/punchclock/node/client/clienttest"
	"github.com/punchclock/punchclock/node/punch"
)

// TestTheGatewayResendsAfterARestore sends one punch to a service, and another to an empty one that asks for the first.
func TestTheGatewayResendsAfterARestore(t *testing.T) {
	ctx := within(t, time.Minute)
	cfg := config(t.TempDir())
	var sent []punch.ID
	for _, since := range []string{"", "2020-01-01T00:00:00.5Z"} {
		service := clienttest.NewService()
		api := service.MustHandler(t, "n1", time.Now)
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Punchclock-Resend-Since", since)
			api.ServeHTTP(w, r)
		}))
		t.Cleanup(server.Close)
		box := mustOutbox(t, cfg)
		r := client.Request{Employee: "7", Kind: punch.In}.WithID()
		if err := box.Put(ctx, r); err != nil {
			t.Fatal(err)
		}
		sent = append(sent, r.ID)
		_, stop := mustServe(t, cfg, server.URL)
		for range time.Tick(10 * time.Millisecond) {
			waiting, _, err := box.Len(ctx)
			if err != nil {
				t.Fatal(err)
			}
			if waiting == 0 {
				break
			}
		}
		stop()
		for _, id := range sent {
			if !service.Recorded("7", id) {
				t.Errorf("the service that asks since %q lacks punch %s", since, id)
			}
		}
	}
}
