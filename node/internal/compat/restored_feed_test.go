package compat

import (
	"bufio"
	"context"
	"fmt"
	"net/http"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// lastWithoutRestoreMarkers is release 0.4.
const lastWithoutRestoreMarkers = "d86c603"

// TestReleaseReadsARestoredFeed lets the example consumer of 0.4 pay a day that comes after the gap which a restore leaves
// in the feed's numbers, first from today's node and then, as after a rollback, from a node of 0.4.
func TestReleaseReadsARestoredFeed(t *testing.T) {
	longtest.SkipLanding(t, "it runs an earlier release than the last")
	t.Parallel()
	release := filepath.Join(filepath.Dir(releases(t)[0]), lastWithoutRestoreMarkers)
	today, err := cluster.Build(t.Context(), t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	s := newSite(t, release)
	older := s.binary
	storePunches(s)
	s.remember()
	s.upgrade(today)
	s.run("company", "incomplete", s.database())

	s.refuses(http.StatusConflict, s.tokens["payroll"], "GET", "/v1/changes?after=100000", "")
	if said := s.run("upgrade", "check", "--to=0.4", s.database()); !strings.Contains(said, "changes that a restore has lost") {
		t.Errorf("the rollback check does not mention the restore:\n%s", said)
	}
	s.call(s.tokens["payroll"], "PUT", "/v1/periods/restored",
		fmt.Sprintf(`{"from":%q,"to":%[1]q,"closed":true,"accept_incomplete":true}`, date(closedDay)))

	consumer := filepath.Join(release, "bin", "punchclock-lab")
	payment := "ben gets 28800 seconds for " + date(closedDay)
	s.awaitPayment(consumer, payment)
	s.replaceNode(older)
	s.awaitPayment(consumer, payment)
}

// awaitPayment runs an example consumer with empty books until it prints a payment.
func (s *site) awaitPayment(lab, payment string) {
	s.Helper()
	ctx, stop := context.WithTimeout(s.Context(), patience)
	defer stop()
	consumer := exec.CommandContext(ctx, lab, "payroll", "--endpoint="+s.url(),
		"--token-file="+s.file("payroll-token", s.tokens["payroll"]), "--books="+filepath.Join(s.TempDir(), "books.json"))
	consumer.Stderr = s.Output()
	out, err := consumer.StdoutPipe()
	if err != nil {
		s.Fatal(err)
	}
	if err := consumer.Start(); err != nil {
		s.Fatal(err)
	}
	var printed strings.Builder
	lines := bufio.NewScanner(out)
	for !strings.Contains(printed.String(), payment) && lines.Scan() {
		fmt.Fprintln(&printed, lines.Text())
	}
	stop()
	err = consumer.Wait()
	if !strings.Contains(printed.String(), payment) {
		s.Errorf("the consumer ended (%v) without the payment %q. It printed:\n%s", err, payment, &printed)
	}
}
