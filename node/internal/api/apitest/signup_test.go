package apitest

import (
	"bufio"
	"crypto/rand"
	"encoding/json"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

// serveSignUps runs `punchclock company serve`, and returns the address that it prints.
func serveSignUps(s *Shop, secret string) string {
	file := filepath.Join(s.T.TempDir(), "secret")
	s.must(os.WriteFile(file, []byte(secret+"\n"), 0o600))
	cmd := s.Command("company", "serve", s.database(), "--secret-file="+file, "--public-url=https://clock.example/")
	cmd.Stderr = s.T.Output()
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
	out, err := cmd.StdoutPipe()
	s.must(err)
	s.must(cmd.Start())
	s.T.Cleanup(func() {
		if err := cmd.Wait(); !cmd.ProcessState.Success() {
			s.T.Errorf("Ctrl-C ended the command with %v, want status 0", err)
		}
	})
	address, err := bufio.NewReader(out).ReadString('\n')
	s.must(err)
	return strings.TrimSpace(address)
}

func TestASignUpLeadsToTheOwnersSession(t *testing.T) {
	longtest.Keep(t, "it is the main path of signing up")
	s := &Shop{T: t, Env: shared.For(t)}
	secret := rand.Text() + rand.Text()
	address := serveSignUps(s, secret)
	signUp := func(key string, want int) (got map[string]string) {
		t.Helper()
		const body = `{"name":"Corner Cafe","home_region":"eu-west","time_zone":"Europe/Berlin","owner_name":"Olga Berg"}`
		req, err := http.NewRequestWithContext(t.Context(), http.MethodPost, address, strings.NewReader(body))
		s.must(err)
		req.Header.Set("Authorization", "Bearer "+secret)
		req.Header.Set("Idempotency-Key", key)
		resp, err := http.DefaultClient.Do(req)
		s.must(err)
		defer func() { s.must(resp.Body.Close()) }()
		s.must(json.NewDecoder(resp.Body).Decode(&got))
		if resp.StatusCode != want {
			t.Fatalf("the sign-up got %d %v, want %d", resp.StatusCode, got, want)
		}
		return got
	}

	key := rand.Text() + rand.Text()
	s.Company = signUp(key, 201)["company"]
	retry := signUp(key, 201)
	stranger := signUp(rand.Text()+rand.Text(), 201)
	if retry["company"] != s.Company || stranger["company"] == s.Company {
		t.Fatalf("the retry got %v and a stranger %v, want %s for the retry alone", retry, stranger, s.Company)
	}

	owner := s.SessionOf(strings.TrimPrefix(retry["link"], "https://clock.example/board#code="))
	s.Holds(owner, "manager", "payroll", "employee", "owner")
	if me := Call[object](s, owner, "GET /v1/me/sign-in", nil, 200); me["name"] != "Olga Berg" || me["company_name"] != "Corner Cafe" {
		t.Errorf("the link signed in %v, want Olga Berg of Corner Cafe", me)
	}
	signUp(key, 409)

	// A company that is set up stays closed while nobody is signed in.
	Call[object](s, owner, "PUT /v1/company", object{"setup_done": true}, 200)
	Call[object](s, owner, "DELETE /v1/session", nil, 204)
	signUp(key, 409)
}
