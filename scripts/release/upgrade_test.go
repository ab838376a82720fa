package release_test

import (
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"
)

// previousVersion stands for the previous release. It sorts before the version of every later commit, with a tag or without.
const previousVersion = "v0.0.0-0.previous"

// previousCommit returns the last release in scripts/compat/releases.
func previousCommit(t *testing.T) string {
	t.Helper()
	list, err := os.ReadFile("../compat/releases")
	if err != nil {
		t.Fatal(err)
	}
	commits := regexp.MustCompile(`(?m)^[0-9a-f]+`).FindAllString(string(list), -1)
	if len(commits) == 0 {
		t.Fatal("scripts/compat/releases lists no release")
	}
	return commits[len(commits)-1]
}

// buildPrevious returns a folder with the previous release's program and package. It builds them from that release's own files, without
// the slow profile-guided optimization.
func buildPrevious(t *testing.T) string {
	t.Helper()
	built := t.TempDir()
	run(t, "env", "BUILT="+built, "ARCH="+runtime.GOARCH, "VERSION="+previousVersion, "CGO_ENABLED=0", "bash", "-e", "-o", "pipefail", "-c", `
		cd ../..
		nfpm=$PWD/.cache/bin/nfpm binary=$BUILT/punchclock-linux-$ARCH
		git archive `+previousCommit(t)+` | tar --extract --directory "$BUILT"
		cd "$BUILT"
		go build -pgo=off -trimpath -buildvcs=false -ldflags "-s -w -X github.com/punchclock/punchclock/node.Version=$VERSION" \
			-o "$binary" ./node/cmd/punchclock
		"$binary" manual | gzip -n >punchclock.1.gz
		"$nfpm" package --config scripts/release/nfpm.yaml --packager deb --target "punchclock_OLD_$ARCH.deb"`)
	return built
}

// bootPrevious returns a machine that the previous release has set up, and a phone that has clocked in. The new release's package and
// program lie beside the old package.
func bootPrevious(t *testing.T) (*machine, *phone) {
	t.Helper()
	m := newSite(t).boot(filepath.Join(buildPrevious(t), "punchclock_OLD_"+runtime.GOARCH+".deb"))
	p := m.install()
	p.clock("in")
	m.wantRunning(previousVersion)

	deb := one(t, "punchclock_*_"+runtime.GOARCH+".deb")
	m.upload(deb, one(t, "punchclock-linux-"+runtime.GOARCH))
	m.as("admin", "mv "+filepath.Base(deb)+" punchclock_NEW_"+runtime.GOARCH+".deb")
	return m, p
}

func newVersion(t *testing.T) string {
	t.Helper()
	return find(t, `punchclock +(\S+)`, run(t, one(t, "punchclock-linux-"+runtime.GOARCH), "version"))
}

// wantRunning checks the version of the service's process, which need not be that of the installed file.
func (m *machine) wantRunning(version string) {
	m.Helper()
	running := m.as("root", "/proc/$(systemctl show --value --property=MainPID punchclock)/exe version")
	if got := find(m.T, `punchclock +(\S+)`, running); got != version {
		m.Fatalf("the service runs %s, want %s", got, version)
	}
}

func (m *machine) schema() string {
	m.Helper()
	return m.as("root", `psql -At punchclock -c 'SELECT max(version_id) FROM goose_db_version' 2>/dev/null`)
}

func TestManualUpgradesAndRollsBack(t *testing.T) {
	m, p := bootPrevious(t)
	// This page is for operators, whose shell names the database. On one machine root has all their rights.
	operate := func(commands string) {
		t.Helper()
		m.as("root", "export PUNCHCLOCK_DATABASE_URL='postgres:///punchclock?host=/var/run/postgresql'\nMIGRATOR=$PUNCHCLOCK_DATABASE_URL\n"+
			strings.ReplaceAll(commands, "_ARCH.", "_"+runtime.GOARCH+"."))
	}
	upgrade := blocks(t, "upgrade.md", "Upgrade", 2)
	operate(upgrade[0])
	p.clock("out") // the old node on the new schema
	operate(upgrade[1])
	m.wantRunning(newVersion(t))
	p.clock("in")

	operate(blocks(t, "upgrade.md", "Roll back a release", 1)[0])
	m.wantRunning(previousVersion)
	p.clock("out")
	m.wantPunches(4)
	m.as("admin", "sudo punchclock --settings /etc/punchclock/node.yaml migrate")
	find(t, `(: 4 punches, restored and compared)`, m.as("admin", blocks(t, "one-machine.md", "Backups", 1)[0]))
}

func TestOneCommandUpgradesOneMachine(t *testing.T) {
	m, p := bootPrevious(t)
	m.as("admin", blocks(t, "one-machine.md", "Backups", 1)[0])
	p.clock("out")
	upgrade := strings.TrimSpace(blocks(t, "one-machine.md", "Upgrade", 1)[0])
	if strings.ContainsAny(upgrade, "\n;&|") {
		t.Fatalf("the upgrade is %q, want one command", upgrade)
	}

	dump := find(t, `/var/lib/punchclock-backup/(\S+): 2 punches, restored and compared`, m.as("admin", upgrade))
	m.as("admin", "curl -fsS -m 5 http://127.0.0.1:9090/readyz")
	m.wantRunning(newVersion(t))
	m.as("postgres", "test -r /mnt/nas/punchclock/"+dump)
	p.clock("in")

	m.as("admin", blocks(t, "one-machine.md", "Roll back", 1)[0])
	until(t, "the old node is ready", func() (string, bool) {
		out, err := m.command("admin", "curl -fsS -m 5 http://127.0.0.1:9090/readyz").CombinedOutput()
		return string(out), err == nil
	})
	m.wantRunning(previousVersion)
	p.clock("out")

	if said := m.as("admin", upgrade); strings.Contains(said, "restored and compared") {
		t.Error("the second upgrade has made a backup, although no migration was pending")
	}
	m.wantRunning(newVersion(t))
	p.clock("in")
	m.wantPunches(5)
}

func TestAFailedBackupLeavesTheOldNodeServing(t *testing.T) {
	m, p := bootPrevious(t)
	oldSchema := m.schema()
	m.as("root", "echo BACKUP_KEEP_DAYS=always >/etc/default/punchclock-backup")
	said := m.as("admin", "! "+blocks(t, "one-machine.md", "Upgrade", 1)[0])
	m.wantRunning(previousVersion)
	if got := m.schema(); got != oldSchema {
		t.Fatalf("after a failed backup the schema is %s, want still %s", got, oldSchema)
	}
	p.clock("out")

	m.as("root", "echo BACKUP_COPY=/mnt/unmounted >/etc/default/punchclock-backup")
	said = m.as("admin", find(t, `(?s)BACKUP_KEEP_DAYS.*continue the upgrade with:\s+([^\r\n]+)`, said))
	find(t, `(?s)(: 2 punches, restored and compared.*no copy was made)`, said)
	find(t, `(Status: install ok installed)`, m.as("admin", "dpkg --status punchclock"))
	m.wantRunning(newVersion(t))
	p.clock("in")

	// RPM's systems resume with this command. The timer has never run, and must be able to use the folder that root has created.
	m.as("root", "rm /etc/default/punchclock-backup; punchclock upgrade install; systemctl start punchclock-backup")
	find(t, `(: 3 punches, restored and compared)`, m.as("root", "journalctl -u punchclock-backup"))
}
