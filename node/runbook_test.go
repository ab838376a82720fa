package node_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/punch"
)

// harmless are the commands of the documents that read only. The others would change the cluster of the tests. A command
// such as attendance check is left out, because it fails when a day is not folded yet.
var harmless = regexp.MustCompile(`^(punchclock (status|company (show|list)|region list|webhook list|attendance (complete|explain)|` +
	`audit-log|gossip keys show)\b|psql "\$OPERATOR" -c "SELECT)`)

// TestRunbookCommandsRun walks RUNBOOK, docs and terraform from top to bottom, and runs each harmless command as it stands
// there. Only the names are those of a real company. TestOperationsRunFromTopToBottom runs the other commands.
func TestRunbookCommandsRun(t *testing.T) {
	longtest.SkipLanding(t, "it runs the runbook's commands")
	t.Parallel()
	onEveryEngine(t, func(t *testing.T, w *world) {
		company := w.company(t, "eu-west")
		n := w.cluster.Region("us-east")[0]
		wantStatus(t, post(t, n, token(t, company), body{"id": punch.NewID().String(), "employee": "anna", "kind": "in"}), 201, "")
		tokenFile := filepath.Join(t.TempDir(), "operator.token")
		if err := os.WriteFile(tokenFile, []byte(tokenFor(t, company, auth.Operator)), 0o600); err != nil {
			t.Fatal(err)
		}
		names := strings.NewReplacer("COMPANY", company, "acme", company, "EMPLOYEE", "anna", "DATE", time.Now().UTC().Format(time.DateOnly),
			"WEBHOOK", "payroll", "PUNCH'", punch.NewID().String()+"'", "NAME", company)
		url := w.cluster.OperatorURL("us-east")
		env := append(os.Environ(), "PATH="+filepath.Dir(shared.binary)+":"+os.Getenv("PATH"), "OPERATOR="+url, "MIGRATOR="+w.cluster.DatabaseURL("us-east"),
			"PUNCHCLOCK_DATABASE_URL="+url, "PUNCHCLOCK_OPS_URL="+n.OpsURL, "PUNCHCLOCK_TOKEN_FILE="+tokenFile)
		files := []string{"../RUNBOOK.md"}
		for _, pattern := range []string{"../docs/*/*.md", "../docs/*.md", "../terraform/*.md"} {
			found, err := filepath.Glob(pattern)
			if err != nil {
				t.Fatal(err)
			}
			files = append(files, found...)
		}
		_, noPsql := exec.LookPath("psql")
		ran := 0
		for _, file := range files {
			for _, command := range shellCommands(mustReadDocument(t, file), false) {
				if !harmless.MatchString(command) || (noPsql != nil && strings.HasPrefix(command, "psql")) {
					continue
				}
				if strings.Contains(command, " FROM pg_") {
					continue // it reads PostgreSQL's own statistics, and this test runs on every engine
				}
				ran++
				cmd := exec.CommandContext(longtest.Context(t), "bash", "-c", names.Replace(command))
				cmd.Env = env
				if out, err := cmd.CombinedOutput(); err != nil {
					t.Errorf("%s: %s: %v\n%s", file, command, err, out)
				}
			}
		}
		if ran == 0 {
			t.Error("no command ran")
		}
	})
}

func mustReadDocument(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

var inlineCommand = regexp.MustCompile("`(punchclock [^`]+)`")

// shellCommands returns the commands in the blocks of a document for the shell. A command ends when its quotes are closed.
// With inline it also returns the commands of punchclock in sentences and tables.
func shellCommands(text string, inline bool) (list []string) {
	fence, shell, open := false, false, ""
	for line := range strings.Lines(text) {
		trimmed := strings.TrimSpace(line)
		if strings.HasPrefix(trimmed, "```") {
			fence, open = !fence, ""
			shell = fence && trimmed == "```sh"
			continue
		}
		if inline && !fence {
			if open += " " + trimmed; strings.Count(open, "`")%2 == 0 {
				for _, m := range inlineCommand.FindAllStringSubmatch(open, -1) {
					list = append(list, m[1])
				}
				open = ""
			}
		}
		if !shell || trimmed == "" || strings.HasPrefix(trimmed, "#") {
			continue
		}
		if open += trimmed; strings.Count(open, `"`)%2 == 1 || strings.HasSuffix(open, `\`) {
			open = strings.TrimSuffix(open, `\`) + " "
			continue
		}
		list, open = append(list, open), ""
	}
	return list
}
