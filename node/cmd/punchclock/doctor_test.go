package main

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/lab/mailbox"
)

func TestDoctorSendsATestMessage(t *testing.T) {
	box, secrets := mailbox.New(t, "starttls"), t.TempDir()+"/secrets"
	if err := os.WriteFile(secrets, []byte("secret\r\ntoken\r\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	provider := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		fmt.Fprintf(w, `{"access_token":%q}`, r.FormValue("refresh_token"))
	}))
	defer provider.Close()
	for to, want := range map[string]int{"ana": 0, "unknown": 1} {
		if got := run(t.Context(), []string{
			"doctor", "--test-mail=" + to + "@cafe.example", "--region=us-east", "--alone", "--insecure", "--database-url=postgres://127.0.0.1/unused",
			"--token-jwks=unused.json",
			"--mail-server=" + box.Addr, "--mail-ca-file=" + box.CAFile, "--mail-from=clock@cafe.example", "--mail-base-url=https://clock.example",
			"--mail-user=clock", "--mail-password-file=" + secrets, "--mail-oauth-token-url=" + provider.URL, "--mail-oauth-client-id=id",
		}); got != want {
			t.Errorf("to %s: status %d, want %d", to, got, want)
		}
	}
	if got := box.Take(); len(got) != 1 || got[0].Get("X-Helo") != "clock.example" || !strings.HasSuffix(got[0].Get("Message-ID"), "@clock.example>") {
		t.Errorf("got %v, want one message from clock.example", got)
	}
}
