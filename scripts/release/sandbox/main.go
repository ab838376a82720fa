// Command sandbox stands in for `docker compose` on a machine that has root but no container engine, and that can pull no image.
// Build it under the name docker.
//
// It loads compose.yaml with Compose's own code, and runs each service with its real command, environment, user, volumes and
// health check, in namespaces of its own. It follows the Dockerfile, but on a Debian from mmdebstrap and with this machine's Go.
// PostgreSQL's image is imitated. Restart policies and capabilities are ignored.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/compose-spec/compose-go/v2/cli"
	"github.com/compose-spec/compose-go/v2/types"
)

const usage = "this sandbox knows only: docker compose up [-d] | logs | down [-v] | run --rm SERVICE [ARGUMENT...] | exec [-T] SERVICE COMMAND..."

// sandbox is one project. Its volumes, images and logs are in the folder state.
type sandbox struct {
	*types.Project
	state string
}

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx, os.Args[1:])
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "sandbox:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, args []string) error {
	if len(args) < 2 || args[0] != "compose" {
		return errors.New(usage)
	}
	options, err := cli.NewProjectOptions(nil, cli.WithDefaultConfigPath, cli.WithOsEnv, cli.WithEnvFiles(), cli.WithDotEnv)
	if err != nil {
		return err
	}
	project, err := options.LoadProject(ctx)
	if err != nil {
		return err
	}
	s := &sandbox{Project: project, state: filepath.Join(project.WorkingDir, ".run", "sandbox")}
	if err := os.MkdirAll(s.state, 0o755); err != nil {
		return err
	}

	rest := args[2:]
	var flags []string
	for len(rest) > 0 && strings.HasPrefix(rest[0], "-") {
		flags = append(flags, rest[0])
		rest = rest[1:]
	}
	switch command := args[1]; {
	case command == "up" && slices.Contains(flags, "-d"):
		return s.upDetached(ctx)
	case command == "up":
		return s.up(ctx)
	case command == "logs":
		return attached(exec.CommandContext(ctx, "cat", s.path("log"))).Run()
	case command == "down":
		return s.down(slices.Contains(flags, "-v") || slices.Contains(flags, "--volumes"))
	case command == "run" && len(rest) > 0:
		return s.runOnce(ctx, rest[0], rest[1:])
	case command == "exec" && len(rest) > 1:
		return s.exec(ctx, rest[0], rest[1:])
	}
	return errors.New(usage)
}

func (s *sandbox) path(names ...string) string {
	return filepath.Join(append([]string{s.state}, names...)...)
}

func attached(cmd *exec.Cmd) *exec.Cmd {
	cmd.Stdin = os.Stdin
	cmd.Stdout = os.Stdout
	cmd.Stderr = os.Stderr
	return cmd
}

// shell runs a script, which gets args as $1 and so on.
func shell(ctx context.Context, script string, args ...string) error {
	cmd := exec.CommandContext(ctx, "sh", append([]string{"-ec", script, "sh"}, args...)...)
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", script, err, out)
	}
	return nil
}

const pollEvery = 100 * time.Millisecond

// up runs all services until ctx ends.
func (s *sandbox) up(ctx context.Context) error {
	if err := s.down(false); err != nil {
		return err
	}
	if err := os.WriteFile(s.path("pid"), []byte(strconv.Itoa(os.Getpid())), 0o600); err != nil {
		return err
	}
	defer os.Remove(s.path("pid")) //nolint:errcheck // down reports a file that stays
	defer os.Remove(s.path("up"))  //nolint:errcheck // the next up removes it too
	stop, err := s.start(ctx, s.ServiceNames())
	defer stop()
	if err == nil {
		err = os.WriteFile(s.path("up"), nil, 0o600)
	}
	if err == nil {
		<-ctx.Done()
	}
	return err
}

func (s *sandbox) upDetached(ctx context.Context) error {
	if err := s.down(false); err != nil {
		return err
	}
	log, err := os.Create(s.path("log"))
	if err != nil {
		return err
	}
	defer log.Close() //nolint:errcheck // only the child writes
	cmd := exec.CommandContext(context.WithoutCancel(ctx), "/proc/self/exe", "compose", "up")
	cmd.Stdout = log
	cmd.Stderr = log
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	if err := cmd.Start(); err != nil {
		return err
	}
	ended := make(chan error, 1)
	go func() { ended <- cmd.Wait() }()
	for !exists(s.path("up")) {
		select {
		case err := <-ended:
			text, _ := os.ReadFile(log.Name()) // only for the message
			return fmt.Errorf("%s%w", text, err)
		case <-time.After(pollEvery):
		}
	}
	return nil
}

func (s *sandbox) down(volumes bool) error {
	if text, err := os.ReadFile(s.path("pid")); err == nil {
		pid, _ := strconv.Atoi(string(text)) // up has written it
		if syscall.Kill(pid, syscall.SIGTERM) == nil {
			for exists(s.path("pid")) && syscall.Kill(pid, 0) == nil {
				time.Sleep(pollEvery)
			}
		}
	}
	err := os.RemoveAll(s.path("up"))
	if volumes {
		err = errors.Join(err, os.RemoveAll(s.path("volumes")))
	}
	return err
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
