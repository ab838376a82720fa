package apitest

import (
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"
)

func TestGeneratedClientsCallANode(t *testing.T) {
	if os.Getenv("GO_CLIENT") == "" {
		t.Skip("make clients generates the clients, and runs this test")
	}
	for language, command := range map[string][]string{
		"Go":         {os.Getenv("GO_CLIENT")},
		"TypeScript": {"node", os.Getenv("TYPESCRIPT_CLIENT")},
	} {
		t.Run(language, func(t *testing.T) {
			s := newShop(t, "ben")
			cmd := exec.CommandContext(t.Context(), command[0], command[1:]...)
			cmd.Env = append(os.Environ(), "URL="+s.URL(), "TOKEN="+s.TokenOf("operator", "hr"), "PUNCH_ID="+IDAt(time.Now()))
			cmd.Stderr = t.Output()
			out, err := cmd.Output()
			const want = "added Anna Berg\nrecorded in\nrefused conflict\ndeclared march"
			if err != nil || strings.TrimSpace(string(out)) != want {
				t.Errorf("the client ended with %v and printed\n%s\nwant\n%s", err, out, want)
			}
		})
	}
}
