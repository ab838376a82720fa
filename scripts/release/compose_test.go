package release_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
)

// host is a clone of the source on a machine whose `docker compose` is the command in ./sandbox.
type host struct {
	*site
	clone, programs string
}

// publishedImage returns what the sandbox takes for the name of an image with this program.
func publishedImage(t *testing.T, program string) string {
	t.Helper()
	root := t.TempDir()
	run(t, "install", "-D", program, filepath.Join(root, "usr/bin/punchclock"))
	return root
}

// newHost builds the image once, with a line in .env.
func newHost(t *testing.T, setting string) *host {
	h := &host{site: newNetwork(t), clone: t.TempDir(), programs: t.TempDir()}
	run(t, "go", "build", "-o", filepath.Join(h.programs, "docker"), "./sandbox")
	run(t, "sh", "-ec", `cd ../..; git ls-files -z --cached --others --exclude-standard | xargs -0 cp --parents --no-dereference --target-directory "$0"`, h.clone)
	// Debian and Go's modules are fetched only outside the site's network.
	h.shell("/proc/self/ns/net", "echo '"+setting+"' >.env; docker compose run --rm backup version; docker compose down -v")
	t.Cleanup(func() { h.do("docker compose logs; docker compose down") })
	return h
}

func (h *host) do(script string) string {
	h.Helper()
	return h.shell(h.network, script)
}

func (h *host) shell(network, script string) string {
	h.Helper()
	cmd := exec.Command("nsenter", "--net="+network, "bash", "-e", "-o", "pipefail", "-c", script)
	cmd.Dir = h.clone
	cmd.Env = append(os.Environ(), "PATH="+h.programs+":"+os.Getenv("PATH"))
	out, err := cmd.CombinedOutput()
	h.Logf("$ %s\n%s", strings.TrimSpace(script), out)
	must(h.T, err)
	return string(out)
}

func (h *host) query(sql string) string {
	h.Helper()
	return strings.TrimSpace(h.do(`docker compose exec backup psql -At punchclock -c "` + sql + `"`))
}

func TestComposeFromTheFirstStartToARestore(t *testing.T) {
	h := newHost(t, "CLOCK_IMAGE=source")
	const page = "containers.md"
	published := publishedImage(t, one(t, "punchclock-linux-"+runtime.GOARCH))
	h.do("echo CLOCK_IMAGE=" + published + " >.env; docker compose up -d")
	link := find(t, `(http://localhost:8080/board#code=\S+)`, h.do("docker compose up -d; docker compose logs")) // nobody has signed in yet
	if open := h.query(`SELECT count(*) FROM sessions WHERE ends_at > now()`); open != "1" {
		t.Errorf("after two starts %s links work, want only the newest", open)
	}
	p := h.phone("http://localhost:8080")
	p.signIn(link)
	p.clock("in")
	if got := h.query(`SELECT DISTINCT usename, usesuper FROM pg_stat_activity JOIN pg_user USING (usename) WHERE usename NOT IN ('root', 'postgres')`); got != "punchclock|f" {
		t.Errorf("the node's account is %s, want punchclock without a superuser's rights", got)
	}
	h.do(`! docker compose exec node psql -U root punchclock -c 'SELECT 1'`)

	// A newer source with a further migration replaces the published image.
	h.do(`rm .env; cd node/internal/store/schema; next=$(printf %05d $((10#$(ls postgres | tail -n 1 | cut -c 1-5) + 1)))
		for engine in */; do printf -- '-- +goose Up\nSELECT 1;\n' >$engine${next}_test.sql; done`)
	schema := h.query(`SELECT max(version_id) + 1 FROM goose_db_version`)
	log := h.do(strings.Replace(blocks(t, page, "Upgrade", 1)[0], "git pull", "", 1) + "\ndocker compose logs")
	if strings.Contains(log, "#code=") || h.query(`SELECT max(version_id) FROM goose_db_version`) != schema {
		t.Errorf("after the upgrade, want the schema %s and no link in the log", schema)
	}
	find(t, `(: 1 punches, restored and compared)`, log)
	p.clock("out")
	said := h.do(blocks(t, page, "Backups", 1)[0])
	find(t, `(?s)(: 2 punches, restored and compared.*with settings.*2 punches restored and compared, 0 days differ)`, said)
	p.clock("in")
	const punches = `SELECT punch_id, kind, punched_at FROM punches ORDER BY device_at`
	const showKey = `docker compose exec backup punchclock seal-key show /etc/punchclock/seal.key`
	acknowledged, key := h.query(punches), h.do(showKey)
	p.open("about:blank")

	advice := h.do(blocks(t, page, "Restore", 1)[0] + "\ndocker compose logs")
	if restored := h.do(showKey); restored != key {
		t.Errorf("after the restore the seal key is %s, want %s", restored, key)
	}
	p.open(p.origin) // still signed in
	until(t, "the phone has resent its punches:\n"+acknowledged, func() (string, bool) {
		rows := h.query(punches)
		return rows, rows == acknowledged
	})
	h.do(find(t, `(docker compose .* company complete)\n`, advice))
	p.clock("out")

	// Behind a proxy the node has the domain in its links, and still speaks plain HTTP.
	find(t, `(https://clock.example.com/board)`, h.do(`echo CLOCK_DOMAIN=clock.example.com >.env; docker compose up -d; docker compose logs
		curl --fail --silent --noproxy '*' --output /dev/null http://127.0.0.1:8080/`))
}

// wantRunning checks the version in the node's container.
func (h *host) wantRunning(version string) {
	h.Helper()
	if got := find(h.T, `punchclock +(\S+)`, h.do("docker compose exec node punchclock version")); got != version {
		h.Fatalf("the node runs %s, want %s", got, version)
	}
}

func TestComposeUpgradesAndRollsBack(t *testing.T) {
	const page, schema = "containers.md", `SELECT max(version_id) FROM goose_db_version`
	newImage := "CLOCK_IMAGE=" + publishedImage(t, one(t, "punchclock-linux-"+runtime.GOARCH))
	h := newHost(t, newImage)
	oldImage := "CLOCK_IMAGE=" + publishedImage(t, filepath.Join(buildPrevious(t), "punchclock-linux-"+runtime.GOARCH))
	oldFile := run(t, "git", "show", previousCommit(t)+":compose.yaml")
	must(t, os.WriteFile(filepath.Join(h.clone, "old.yaml"), []byte(oldFile), 0o600))
	h.do("cp compose.yaml new.yaml")
	// These stand for git's commands.
	checkOutOld := "cp old.yaml compose.yaml; echo " + oldImage + " >.env"
	checkOutNew := "cp new.yaml compose.yaml; echo " + newImage + " >.env"

	p := h.phone("http://localhost:8080")
	p.signIn(find(t, `(http://localhost:8080/board#code=\S+)`, h.do(checkOutOld+"; docker compose up -d; docker compose logs")))
	p.clock("in")
	oldSchema := h.query(schema)

	withWrongSetting := strings.Replace(blocks(t, page, "Upgrade", 1)[0], "git pull", checkOutNew+"; echo BACKUP_KEEP_DAYS=always >>.env", 1)
	said := h.do("! (" + withWrongSetting + ")")
	h.wantRunning(previousVersion)
	if got := h.query(schema); got != oldSchema {
		t.Fatalf("after a failed backup the schema is %s, want still %s", got, oldSchema)
	}
	p.clock("out")

	said = h.do(checkOutNew + "\n" + find(t, `(?s)BACKUP_KEEP_DAYS.*continue the upgrade with:\s+([^\n]+)`, said))
	find(t, `(/backups/\S+: 2 punches, restored and compared)`, said)
	h.wantRunning(newVersion(t))
	p.clock("in")

	h.do(strings.Replace(blocks(t, page, "Roll back", 1)[0], "git checkout OLD", checkOutOld, 1))
	h.wantRunning(previousVersion)
	p.clock("out")
	if got := h.query(`SELECT count(*) FROM punches`); got != "4" {
		t.Errorf("the database has %s punches, want 4", got)
	}
}
