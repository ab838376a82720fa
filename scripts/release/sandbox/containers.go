package main

import (
	"bufio"
	"cmp"
	"context"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/compose-spec/compose-go/v2/types"
	"golang.org/x/sys/unix"
)

// container is a running service.
type container struct {
	*types.ServiceConfig
	image *image
	cmd   *exec.Cmd
	ended chan struct{}
}

// starter starts services after those on which they depend.
type starter struct {
	*sandbox
	imageRoot   string // the folder in which it builds the image
	projectIsUp bool   // another process runs all services already
	built       *image
	started     []*container
}

// start returns when the named services are ready. stop ends them in the reverse order, and must be called after an error too.
func (s *sandbox) start(ctx context.Context, names []string) (stop func(), err error) {
	all := &starter{sandbox: s, imageRoot: s.path("image")}
	for i := 0; err == nil && i < len(names); i++ {
		err = all.ensure(ctx, names[i])
	}
	return all.stop, err
}

func (s *starter) stop() {
	for _, c := range slices.Backward(s.started) {
		_ = shell(context.Background(), `pkill --signal "$1" --parent "$2"`, c.image.stopSignal, strconv.Itoa(c.cmd.Process.Pid)) // it may have ended
		<-c.ended
	}
}

func (s *starter) ensure(ctx context.Context, name string) error {
	if s.projectIsUp || slices.ContainsFunc(s.started, func(c *container) bool { return c.Name == name }) {
		return nil
	}
	c, err := s.create(ctx, name, nil)
	if err != nil {
		return err
	}
	output, err := c.cmd.StdoutPipe()
	if err != nil {
		return err
	}
	c.cmd.Stderr = c.cmd.Stdout
	if err := c.cmd.Start(); err != nil {
		return err
	}
	s.started = append(s.started, c)
	go func() {
		for lines := bufio.NewScanner(output); lines.Scan(); {
			fmt.Printf("%-10s | %s\n", name+"-1", lines.Text())
		}
		_ = c.cmd.Wait() // await reads the exit status
		close(c.ended)
	}()
	if err := os.WriteFile(s.path(name+".pid"), []byte(strconv.Itoa(c.cmd.Process.Pid)), 0o600); err != nil {
		return err
	}
	if err := s.await(ctx, c); err != nil {
		return err
	}
	for _, port := range c.Ports {
		l, err := new(net.ListenConfig).Listen(ctx, "tcp", net.JoinHostPort(port.HostIP, port.Published))
		if err != nil {
			return err
		}
		go publish(l, c.cmd.Process.Pid, port.Target)
	}
	return nil
}

// create starts what a service depends on, and prepares its container. args replaces the service's command.
func (s *starter) create(ctx context.Context, name string, args []string) (*container, error) {
	service, err := s.GetService(name)
	for other := range service.DependsOn {
		if err == nil {
			err = s.ensure(ctx, other)
		}
	}
	c := &container{ServiceConfig: &service, image: s.built, ended: make(chan struct{})}
	switch {
	case err != nil:
	case service.Build == nil:
		c.image, err = postgresImage(ctx, service.Image)
	case s.built == nil:
		s.built, err = s.build(ctx, service.Build, s.imageRoot)
		c.image = s.built
	}
	if err != nil {
		return nil, err
	}

	// All that a container writes outside its volumes ends with it.
	script := fmt.Sprintf(`ip link set lo up; mkdir -p %[1]q; cd %[1]q; mount -t tmpfs tmpfs .; cd %[1]q; mkdir upper work root
		mount -t overlay overlay -o lowerdir=%[2]q,upperdir=upper,workdir=work root
		mount -t proc proc root/proc; mount --rbind /dev root/dev; mount -t tmpfs tmpfs root/dev/shm`, s.path("containers"), c.image.root)
	for _, v := range service.Volumes {
		source := v.Source
		target := "root" + strings.Replace(v.Target, "/var/run/", "/run/", 1) // the link would lead out of the root
		script += fmt.Sprintf("\nmkdir -p %q", target)
		if v.Type == types.VolumeTypeVolume { // a new volume begins as a copy of the image's folder
			source = s.path("volumes", v.Source)
			script += fmt.Sprintf("\nmkdir -p %q; [ -e %q ] || cp --archive %q %[2]q", s.path("volumes"), source, target)
		}
		script += fmt.Sprintf("\nmkdir -p %q; mount --bind -o %s %[1]q %[3]q", source, access(v.ReadOnly), target)
	}
	script += "\nmount -o remount,bind," + access(service.ReadOnly) + ` root; exec "$@"`
	entrypoint := c.image.entrypoint
	if service.Entrypoint != nil {
		entrypoint = service.Entrypoint
	}
	if len(args) == 0 {
		args = service.Command
	}
	c.cmd = exec.CommandContext(context.WithoutCancel(ctx), "unshare", slices.Concat(
		[]string{"--mount", "--net", "--pid", "--kill-child", "sh", "-ec", script, "sh"},
		asService(&service, "root", cmp.Or(service.User, c.image.user)), entrypoint, args)...)
	c.cmd.SysProcAttr = &unix.SysProcAttr{Setpgid: true} // Ctrl-C must not stop the database first
	return c, nil
}

func access(readOnly bool) string {
	if readOnly {
		return "ro"
	}
	return "rw"
}

// asService returns the beginning of a command line that has only a service's files, user and environment.
func asService(service *types.ServiceConfig, root, user string) []string {
	line := []string{"chroot", "--userspec=" + user, root, "env", "--ignore-environment", "PATH=/usr/local/bin:/usr/sbin:/usr/bin"}
	for name, value := range service.Environment {
		line = append(line, name+"="+*value)
	}
	return line
}

// await waits until a container is healthy, or has ended well if it has no restart policy.
func (s *sandbox) await(ctx context.Context, c *container) error {
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-c.ended:
			if c.Restart == "" && c.cmd.ProcessState.Success() {
				return nil
			}
			return fmt.Errorf("the service %s has ended with %s", c.Name, c.cmd.ProcessState)
		case <-time.After(pollEvery):
		}
		if c.Restart != "" && (c.HealthCheck == nil || s.inside(ctx, c.ServiceConfig, c.HealthCheck.Test[1:]).Run() == nil) {
			return nil
		}
	}
}

// inside prepares a command in a running container.
func (s *sandbox) inside(ctx context.Context, service *types.ServiceConfig, command []string) *exec.Cmd {
	const enter = `pid=$(pgrep --parent "$(cat "$1")"); shift; exec nsenter --target "$pid" --mount --net --pid --root --wd "$@"`
	user := service.User
	if user == "" { // the image's, which the container's first process has
		user = "$(stat --format=%u:%g /proc/1)"
	}
	line := asService(service, "/", "USER")
	return exec.CommandContext(ctx, "sh", slices.Concat(
		[]string{"-ec", enter, "sh", s.path(service.Name + ".pid"), "sh", "-c", `shift 2; exec chroot --userspec="` + user + `" "$@"`, "sh"}, line, command)...)
}

func (s *sandbox) exec(ctx context.Context, name string, command []string) error {
	service, err := s.GetService(name)
	if err != nil {
		return err
	}
	return attached(s.inside(ctx, &service, command)).Run()
}

// runOnce is `docker compose run`. Like Compose, it leaves the running services alone, so it builds an image of its own.
func (s *sandbox) runOnce(ctx context.Context, name string, args []string) error {
	all := &starter{sandbox: s, imageRoot: s.path("one-off-image"), projectIsUp: exists(s.path("pid"))}
	defer all.stop()
	c, err := all.create(ctx, name, args)
	if err != nil {
		return err
	}
	return attached(c.cmd).Run()
}

// publish forwards connections to a port in the network of a process.
func publish(l net.Listener, pid int, port uint32) {
	runtime.LockOSThread() // the thread changes its network, and so must end with this goroutine
	network, err := os.Open(fmt.Sprintf("/proc/%d/ns/net", pid))
	if err == nil {
		err = unix.Setns(int(network.Fd()), unix.CLONE_NEWNET)
	}
	for err == nil {
		var outside, inside net.Conn
		if outside, err = l.Accept(); err != nil {
			break
		}
		if inside, err = new(net.Dialer).Dial("tcp", fmt.Sprint("127.0.0.1:", port)); err == nil {
			go relay(inside, outside)
			go relay(outside, inside)
		}
	}
	fmt.Fprintln(os.Stderr, "sandbox: the port is no longer published:", err)
}

func relay(to, from net.Conn) {
	_, _ = io.Copy(to, from) // either end may hang up
	_ = to.Close()
}
