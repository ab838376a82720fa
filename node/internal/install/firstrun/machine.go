package firstrun

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/config"
	"github.com/punchclock/punchclock/node/internal/zone"
)

const (
	packageFolder = "/etc/punchclock"
	// serviceACMEFolder is for the certificates of a node that cannot write among its settings.
	serviceACMEFolder = "/var/lib/punchclock/acme"
	// startTimeout is generous: a node needs a few seconds.
	startTimeout = 2 * time.Minute
)

// Machine says where the settings are kept, and whether a systemd service runs the node.
type Machine struct {
	Folder  string
	Service bool
	// Container is set by InContainer.
	Container bool
	// Trial is set inside RunTrial, whose database is private.
	Trial bool
}

// Detect finds out where this machine keeps its settings and whether it has the service. folder overrides the default
// folder, and may be empty.
func Detect(folder string) (Machine, error) {
	if folder != "" && folder != packageFolder {
		return Machine{Folder: folder}, nil
	}
	service, err := hasService(context.Background(), "/run/systemd/system")
	switch {
	case os.Geteuid() == 0:
		return Machine{Folder: packageFolder, Service: service}, err
	case service || err != nil || folder != "":
		return Machine{}, errors.New("run init with sudo, or try Punchclock without root: punchclock init --trial DIR")
	}
	dir, err := os.UserConfigDir()
	return Machine{Folder: filepath.Join(dir, "punchclock")}, err
}

// SavedSettings returns the file that init has written for this user or for the whole machine, if this user can read it.
func SavedSettings() string {
	own, _ := os.UserConfigDir() // without it the path is relative, and is passed over
	for _, m := range []Machine{{Folder: filepath.Join(own, "punchclock")}, {Folder: packageFolder}} {
		if filepath.IsAbs(m.Folder) && m.isSetUp() {
			return m.File()
		}
	}
	return ""
}

// isSetUp reports whether the settings can be read, and are those of a single machine.
func (m Machine) isSetUp() bool {
	text, err := m.read()
	return err == nil && hasSetting(text, "alone")
}

// FolderOf returns the folder of settings that belongs to a command's --settings, which may be empty. That is the file's own
// folder only if init has set it up, because any other may be somebody's home.
func FolderOf(settingsFile string) string {
	if m := (Machine{Folder: filepath.Dir(settingsFile)}); filepath.Base(settingsFile) == "node.yaml" && m.isSetUp() {
		return m.Folder
	}
	if _, err := os.ReadDir(packageFolder); err == nil {
		return packageFolder
	}
	return ""
}

// hasService reports whether the systemd unit is installed. It asks systemd, because the package and the tarball put the
// unit into different folders. booted names a folder that exists only while systemd is running. A unit that cannot be
// used is an error, because init would otherwise run the node as root and leave settings that the service cannot read.
func hasService(ctx context.Context, booted string) (bool, error) {
	if _, err := os.Stat(booted); errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	state, err := output(ctx, "systemctl", "show", "--property=LoadState", "--value", "punchclock.service")
	if err == nil && state != "loaded" && state != "not-found" {
		err = fmt.Errorf("systemd reports punchclock.service as %q; see `systemctl status punchclock`, then run init again", state)
	}
	return state == "loaded", err
}

// Zone returns the machine's time zone, or UTC if it has no IANA name.
func Zone() string {
	link, _ := os.Readlink("/etc/localtime")
	_, linked, _ := strings.Cut(link, "zoneinfo/")
	for _, name := range []string{os.Getenv("TZ"), linked} {
		if _, err := zone.Load(name); name != "" && err == nil {
			return name
		}
	}
	return "UTC"
}

// CheckPorts fails if the node could not listen, so that such settings are never saved.
func CheckPorts(cfg *config.Node) error {
	for flag, addr := range map[string]string{"public-addr": cfg.Public.Addr, "ops-addr": cfg.Ops.Addr} {
		if strings.HasSuffix(addr, ":0") {
			return fmt.Errorf("--%s: needs a fixed port, is %s", flag, addr)
		}
		l, err := net.Listen("tcp", addr)
		if err != nil {
			return fmt.Errorf("%w; choose another address with --%s", err, flag)
		}
		_ = l.Close()
	}
	return nil
}

// StartService starts the node now and at boot. It also schedules backups if the database is the default one, which is
// the one that the backup timer is set up for.
func StartService(ctx context.Context, databaseURL string) (backups bool, err error) {
	args := []string{"enable", "--now", "punchclock.service"}
	if backups = databaseURL == LocalDatabase; backups {
		args = append(args, "punchclock-backup.timer")
	}
	return backups, execute(ctx, "systemctl", args...)
}

// RestartService restarts the node, if it is running, so that it reads changed settings.
func RestartService(ctx context.Context) error {
	return execute(ctx, "systemctl", "try-restart", "punchclock.service")
}

func execute(ctx context.Context, name string, args ...string) error {
	_, err := output(ctx, name, args...)
	return err
}

func output(ctx context.Context, name string, args ...string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Dir = "/" // a command that runs as another account may be unable to enter the current folder
	var complaints bytes.Buffer
	cmd.Stderr = &complaints
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s: %w: %s", cmd, err, bytes.TrimSpace(append(out, complaints.Bytes()...)))
	}
	return string(bytes.TrimSpace(out)), nil
}

// Ready reports whether a node takes punches.
func Ready(ctx context.Context, opsAddr string) bool {
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+opsAddr+"/readyz", nil)
	if err != nil {
		return false
	}
	r.Close = true
	res, err := (&http.Client{Timeout: 5 * time.Second}).Do(r)
	if err != nil {
		return false
	}
	_ = res.Body.Close()
	return res.StatusCode == http.StatusOK
}

// Await waits until a node is Ready.
func Await(ctx context.Context, opsAddr string) error {
	ctx, cancel := context.WithTimeoutCause(ctx, startTimeout, fmt.Errorf("the node is not ready after %s", startTimeout))
	defer cancel()
	for !Ready(ctx, opsAddr) {
		if err := pause(ctx); err != nil {
			return err
		}
	}
	return nil
}
