// Package release_test installs the files that `make release` has made in dist/, follows the manual with them under
// systemd, and builds them again. Tests of the units and of the example settings are in terraform/.
package release_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"
)

const dist = "../../dist"

// one returns the file of the release that matches a pattern.
func one(t *testing.T, pattern string) string {
	t.Helper()
	found, err := filepath.Glob(filepath.Join(dist, pattern))
	if err != nil || len(found) != 1 {
		t.Fatalf("%s: %v, %v; want one file, from `make release`", pattern, found, err)
	}
	return found[0]
}

// run returns the output of a command that must succeed.
func run(t *testing.T, name string, args ...string) string {
	t.Helper()
	cmd := exec.Command(name, args...)
	cmd.Env = append(os.Environ(), "LC_ALL=C", "DEBIAN_FRONTEND=noninteractive")
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%s", cmd, err, out)
	}
	return string(out)
}

// TestTheSameCommitMakesTheSameBytes builds the release again: in another folder, without the compiler's cache, with
// another time zone and other rights for new files.
func TestTheSameCommitMakesTheSameBytes(t *testing.T) {
	if testing.Short() {
		t.Skip("a second build takes minutes")
	}
	if changes := run(t, "git", "status", "--porcelain"); changes != "" {
		t.Skipf("there are changes that are in no commit:\n%s", changes)
	}
	sums, err := os.ReadFile(filepath.Join(dist, "SHA256SUMS"))
	if err != nil {
		t.Fatalf("%v; `make release` makes it", err)
	}
	version := regexp.MustCompile(`punchclock-image-(v.*)\.tar`).FindStringSubmatch(string(sums))[1]
	architectures := regexp.MustCompile(`(?m)punchclock-linux-([a-z0-9]+)$`).FindAllStringSubmatch(string(sums), -1)
	tools, err := filepath.Abs("../../.cache/bin")
	if err != nil {
		t.Fatal(err)
	}
	clone, out := filepath.Join(t.TempDir(), "another", "place"), t.TempDir()
	run(t, "git", "clone", "--quiet", "../..", clone)
	t.Setenv("GOCACHE", t.TempDir())
	t.Setenv("TZ", "Asia/Kolkata")
	t.Setenv("ARCHS", "")
	for _, a := range architectures {
		t.Setenv("ARCHS", os.Getenv("ARCHS")+" "+a[1])
	}
	run(t, "sh", "-c", `umask 077 && "$@"`, "sh", filepath.Join(clone, "scripts/release/build"), tools, out, version)
	again, err := os.ReadFile(filepath.Join(out, "SHA256SUMS"))
	if err != nil || string(again) != string(sums) {
		t.Errorf("the second build has other checksums, %v:\n%s\nthe first has\n%s", err, again, sums)
	}
}

// TestDebianPackageInstallsUpgradesAndLeaves does all three in a fresh Debian. No systemd runs in it, so services are
// enabled and not started.
func TestDebianPackageInstallsUpgradesAndLeaves(t *testing.T) {
	if testing.Short() {
		t.Skip("a fresh Debian takes a minute")
	}
	if _, err := exec.LookPath("debootstrap"); err != nil || os.Getuid() != 0 {
		t.Skip("installing the package in a fresh Debian needs root and debootstrap")
	}
	root := t.TempDir()
	release := strings.TrimSpace(run(t, "sh", "-c", ". /etc/os-release && echo $VERSION_CODENAME"))
	mirror := strings.Fields(run(t, "apt-get", "indextargets", "--format", "$(SITE)"))[0]
	run(t, "debootstrap", "--variant=minbase", "--include=systemd", release, root, mirror)
	in := func(args ...string) string {
		t.Helper()
		return run(t, "unshare", append([]string{"--pid", "--fork", "--mount-proc=" + root + "/proc", "chroot", root}, args...)...)
	}
	install := func(deb string, flags ...string) {
		t.Helper()
		run(t, "cp", deb, filepath.Join(root, "punchclock.deb"))
		in(append(append([]string{"dpkg"}, flags...), "--install", "/punchclock.deb")...)
	}
	expect := func(want string, args ...string) {
		t.Helper()
		if got := strings.TrimSpace(in(args...)); got != want {
			t.Errorf("%v: %q, want %q", args, got, want)
		}
	}
	deb := one(t, "punchclock_*_"+runtime.GOARCH+".deb")
	install(deb)
	expect("750 root:punchclock", "stat", "-c", "%a %U:%G", "/etc/punchclock")
	in("setpriv", "--reuid=punchclock", "--regid=punchclock", "--clear-groups", "cat", "/etc/punchclock/node.yaml")
	expect("disabled", "sh", "-c", "systemctl is-enabled punchclock || true")
	if v := in("punchclock", "version"); !strings.Contains(v, "commit") {
		t.Errorf("punchclock version: %s", v)
	}
	expect("company", "bash", "-c", `source /usr/share/bash-completion/completions/punchclock
		COMP_WORDS=(punchclock comp) COMP_CWORD=1; _punchclock; echo "${COMPREPLY[@]}"`)
	// Without the # before them, the example settings of the gateway are right but for the token.
	in("sh", "-c", `sed -E 's/^# (( +[A-Z0-9]+|[a-z-]+):( |$))/\1/' /etc/punchclock/gateway.yaml >/gateway.yaml
		punchclock gateway --settings=/gateway.yaml 2>&1 | tee /dev/stderr | grep -q 'gateway.token: no such file'`)

	in("systemctl", "enable", "punchclock")
	in("sh", "-c", "echo 'region: eu-west' >>/etc/punchclock/node.yaml; echo punch >/var/lib/punchclock-gateway 2>&1")
	next := t.TempDir()
	run(t, "dpkg-deb", "--raw-extract", deb, next)
	run(t, "sed", "-i", "s/^Version: .*/Version: 999.0.0/", filepath.Join(next, "DEBIAN/control"))
	run(t, "sh", "-c", "echo '# newer' >>"+filepath.Join(next, "etc/punchclock/node.yaml"))
	run(t, "dpkg-deb", "--build", "-Znone", next, filepath.Join(root, "next.deb"))
	install(filepath.Join(root, "next.deb"), "--force-confold") // keeps a changed file, as a person would
	expect("region: eu-west", "tail", "-n1", "/etc/punchclock/node.yaml")
	expect("enabled", "systemctl", "is-enabled", "punchclock")

	in("dpkg", "--remove", "punchclock")
	expect("region: eu-west", "tail", "-n1", "/etc/punchclock/node.yaml")
	in("sh", "-c", "! test -e /etc/systemd/system/multi-user.target.wants/punchclock.service")
	in("dpkg", "--purge", "punchclock")
	in("sh", "-c", "! test -e /etc/punchclock && test -e /var/lib/punchclock-gateway")
}
