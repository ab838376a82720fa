package release_test

import (
	"os"
	"regexp"
	"runtime"
	"strings"
	"testing"
)

// find returns the first group of a pattern's first match.
func find(t *testing.T, pattern, text string) string {
	t.Helper()
	found := regexp.MustCompile(pattern).FindStringSubmatch(text)
	if found == nil {
		t.Fatalf("nothing matches %s in:\n%s", pattern, text)
	}
	return found[1]
}

// section returns the text under a heading of a page in docs/operations, up to the next heading.
func section(t *testing.T, page, heading string) string {
	t.Helper()
	text, err := os.ReadFile("../../docs/operations/" + page)
	must(t, err)
	return find(t, `(?ms)^#+ `+regexp.QuoteMeta(heading)+`\n(.*?)(?:^#+ |\z)`, string(text))
}

// blocks returns the code blocks of a section. Their number must be as expected, so that no new step goes untested.
func blocks(t *testing.T, page, heading string, want int) (code []string) {
	t.Helper()
	for _, found := range regexp.MustCompile("(?s)```\\w+\n(.*?) *```").FindAllStringSubmatch(section(t, page, heading), -1) {
		code = append(code, strings.ReplaceAll(found[1], "amd64", runtime.GOARCH))
	}
	if len(code) != want {
		t.Fatalf("%s, %q has %d code blocks, and this test follows %d", page, heading, len(code), want)
	}
	return code
}

// installation returns the two commands of the installation. The second has the option for nginx.
func installation(t *testing.T) (apt, init string) {
	t.Helper()
	apt, init, _ = strings.Cut(strings.TrimSpace(blocks(t, "one-machine.md", "Install", 1)[0]), "\n")
	return apt, init + " " + find(t, "`(--public-addr .*?)`", section(t, "one-machine.md", "Behind nginx"))
}

// install sets up a new company, and returns the owner's phone, signed in.
func (m *machine) install() *phone {
	m.Helper()
	apt, init := installation(m.T)
	m.as("admin", apt)
	link := find(m.T, `(https://\S+#code=\S+)`, m.as("admin", init))
	m.startNginx()
	p := m.phone(origin)
	p.signIn(link)
	return p
}

func (m *machine) startNginx() {
	m.Helper()
	file := find(m.T, "`(/etc/nginx/.*?)`", section(m.T, "one-machine.md", "Behind nginx"))
	m.as("root", `openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=clock.example.com \
		-out /etc/ssl/clock.crt -keyout /etc/ssl/private/clock.key
		cat >`+file+" <<'END'\n"+blocks(m.T, "one-machine.md", "Behind nginx", 1)[0]+"END\nsystemctl restart nginx")
}

// punches returns a line for each stored punch.
func (m *machine) punches() string {
	m.Helper()
	return run(m.T, "nsenter", m.command("postgres",
		`cd /; psql -At punchclock -c 'SELECT punch_id, employee_id, kind, punched_at FROM punches ORDER BY device_at'`).Args[1:]...)
}

func (m *machine) wantPunches(want int) string {
	m.Helper()
	rows := m.punches()
	if got := strings.Count(rows, "\n"); got != want {
		m.Fatalf("the database has %d punches, want %d:\n%s", got, want, rows)
	}
	return rows
}

func TestManualRestoresEveryAcknowledgedPunch(t *testing.T) {
	s := newSite(t)
	deb := one(t, "punchclock_*_"+runtime.GOARCH+".deb")
	first := s.boot(deb)
	p := first.install()
	first.as("admin", blocks(t, "one-machine.md", "Commands", 1)[0])
	p.clock("in")
	find(t, `(: 1 punches, restored and compared)`, first.as("admin", blocks(t, "one-machine.md", "Backups", 1)[0]))
	p.clock("out")
	p.clock("in")
	acknowledged := first.wantPunches(3)
	const showKey = "stat -c '%U:%G %a' /etc/punchclock/seal.key\npunchclock seal-key show /etc/punchclock/seal.key"
	key := find(t, `(root:punchclock 640\n\S+\n)$`, first.as("root", showKey))
	p.open("about:blank")
	first.destroy()

	second := s.boot(deb)
	apt, _ := installation(t)
	second.as("admin", apt)
	advice := second.as("admin", blocks(t, "backup.md", "Restore PostgreSQL", 1)[0])
	advice = second.as("admin", find(t, "start Punchclock: `(.*?)`", advice))
	second.wantPunches(1)
	if restored := second.as("root", showKey); !strings.HasSuffix(restored, key) {
		t.Errorf("after the restore and init the seal key is %s, want %s", restored, key)
	}
	second.startNginx()
	p.open(origin) // still signed in
	until(t, "the phone has resent its punches:\n"+acknowledged, func() (string, bool) {
		rows := second.punches()
		return rows, rows == acknowledged
	})
	second.as("admin", find(t, `(?m)^ +(.* company complete)$`, advice))
	p.clock("out")
	second.wantPunches(4)

	// Backups go on, also to the second disk, without being set up again.
	second.as("admin", "systemctl is-active punchclock-backup.timer\nsystemctl is-active punchclock-retention.timer\nsudo systemctl start punchclock-retention\nsudo systemctl start punchclock-backup")
	find(t, `(: 4 punches, restored and compared)`, second.as("admin", "sudo journalctl -u punchclock-backup"))
	if copies := second.as("root", "ls /mnt/nas/punchclock/*.dump"); strings.Count(copies, "\n") != 2 {
		t.Errorf("the second disk has these backups, want one of each machine:\n%s", copies)
	}

	// A backup by root is copied too, and leaves no file that the timer's account cannot use.
	find(t, `(0 days differ)`, second.as("admin", "sudo punchclock backup now; sudo punchclock backup verify --from /mnt/nas/punchclock"))
	if files := second.as("root", "find /var/lib/punchclock-backup /mnt/nas/punchclock -not -user postgres"); files != "" {
		t.Errorf("root has kept these files for itself:\n%s", files)
	}
}
