package cluster

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/gofrs/flock"
)

// BinariesVariable names the environment variable with a folder in which the tests of all packages share their builds.
// A program in it is not built again, so each run of the tests needs a new folder.
const BinariesVariable = "PUNCHCLOCK_LAB_TEST_BINARIES"

// Build compiles the punchclock command into dir and returns its path. Flags such as -race go to go build. Linking takes
// seconds, so a package calls it once, from the first test that needs the program. See WatchSources for why not earlier.
func Build(ctx context.Context, dir string, flags ...string) (string, error) {
	return build(ctx, dir, "punchclock", flags)
}

// BuildLab compiles the punchclock-lab command into dir and returns its path.
func BuildLab(ctx context.Context, dir string, flags ...string) (string, error) {
	return build(ctx, dir, "punchclock-lab", flags)
}

// ErrNoHistory is returned when no release before this one can be found: git is missing, or the clone is shallow.
var ErrNoHistory = errors.New("the git history has no release before this one")

// BuildPrevious compiles the punchclock command of the release before this one into dir. That is the last commit in
// scripts/compat/releases. BuildPrevious returns the path and that commit, or ErrNoHistory if the clone lacks it.
func BuildPrevious(ctx context.Context, dir string, flags ...string) (path, release string, err error) {
	root, err := moduleRoot(ctx)
	if err != nil {
		return "", "", err
	}
	if release, err = lastRelease(root); err != nil {
		return "", "", err
	}
	built := filepath.Join(root, ".cache", "releases", release, "bin", "punchclock") // by `make compat`
	if _, err := os.Stat(built); err == nil && len(flags) == 0 {
		if path, err = filepath.Abs(filepath.Join(dir, "punchclock")); err != nil {
			return "", "", err
		}
		return path, release, exec.CommandContext(ctx, "cp", built, path).Run()
	}
	git := func(args ...string) error {
		cmd := exec.CommandContext(ctx, "git", args...)
		cmd.Dir = root
		if out, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("git %s: %w\n%s", strings.Join(args, " "), err, out)
		}
		return nil
	}
	if err := git("cat-file", "-e", release+"^{commit}"); err != nil {
		return "", "", fmt.Errorf("%w (run git fetch --unshallow): %w", ErrNoHistory, err)
	}
	source, err := os.MkdirTemp(dir, "source-")
	if err != nil {
		return "", "", err
	}
	defer os.RemoveAll(source) //nolint:errcheck // the caller removes dir
	archive := filepath.Join(source, "source.tar")
	if err := git("archive", "--output="+archive, release); err != nil {
		return "", "", err
	}
	if out, err := exec.CommandContext(ctx, "tar", "-xf", archive, "-C", source).CombinedOutput(); err != nil {
		return "", "", fmt.Errorf("tar: %w\n%s", err, out)
	}
	// With -trimpath Go takes all packages from its cache that are the same in both releases.
	flags = append([]string{"-trimpath", "-ldflags=-X github.com/punchclock/punchclock/node.Version=" + release}, flags...)
	path, err = compile(ctx, source, dir, "punchclock", flags)
	return path, release, err
}

// LastRelease returns the last commit in scripts/compat/releases.
func LastRelease(ctx context.Context) (string, error) {
	root, err := moduleRoot(ctx)
	if err != nil {
		return "", err
	}
	return lastRelease(root)
}

func lastRelease(root string) (string, error) {
	file := filepath.Join(root, "scripts", "compat", "releases")
	list, err := os.ReadFile(file)
	if err != nil {
		return "", err
	}
	commits := regexp.MustCompile(`(?m)^[0-9a-f]+`).FindAll(list, -1)
	if len(commits) == 0 {
		return "", fmt.Errorf("%s lists no release", file)
	}
	return string(commits[len(commits)-1]), nil
}

// build compiles a command of the module that the working folder belongs to.
func build(ctx context.Context, dir, name string, flags []string) (string, error) {
	root, err := moduleRoot(ctx)
	if err == nil {
		err = WatchSources(root)
	}
	if err != nil {
		return "", fmt.Errorf("build %s: %w", name, err)
	}
	folder := os.Getenv(BinariesVariable)
	if folder == "" {
		return compile(ctx, root, dir, name, flags)
	}
	kept := filepath.Join(folder, name+url.PathEscape(strings.Join(flags, " ")))
	// Packages that need the program at the same moment would otherwise each link it.
	turn := flock.New(kept + ".lock")
	defer func() { _ = turn.Close() }() // which also unlocks it
	if err := turn.Lock(); err != nil {
		return "", fmt.Errorf("build %s: %w", name, err)
	}
	binary := filepath.Join(dir, name)
	if os.Link(kept, binary) == nil {
		return filepath.Abs(binary)
	}
	binary, err = compile(ctx, root, dir, name, flags)
	if err == nil {
		_ = os.Link(binary, kept) // if this fails, the next package links the program again
	}
	return binary, err
}

// WatchSources makes the cached result of the calling test depend on every file below a folder. Go reuses a test's result
// until a package that it imports or a file that it has opened changes, and it cannot see what a child process such as
// `go build` reads. Reading a folder counts as reading the size and modification time of each of its files. Go records
// this only while tests run, so a call from TestMain before m.Run has no effect.
func WatchSources(root string) error {
	return filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		if errors.Is(err, fs.ErrNotExist) {
			return nil // another process has removed the folder meanwhile
		}
		if err != nil {
			return err
		}
		hidden := strings.HasPrefix(entry.Name(), ".") && path != root
		if entry.IsDir() && (hidden || entry.Name() == "node_modules") {
			return fs.SkipDir
		}
		return nil
	})
}

// moduleRoot returns the root of the module that the working folder belongs to.
func moduleRoot(ctx context.Context) (string, error) {
	mod, err := exec.CommandContext(ctx, "go", "env", "GOMOD").Output()
	if err != nil {
		return "", fmt.Errorf("go env: %w", err)
	}
	root := filepath.Dir(strings.TrimSpace(string(mod)))
	if root == "." || root == filepath.Dir(os.DevNull) { // the output of go outside of a module
		return "", errors.New("the working folder is in no module")
	}
	return root, nil
}

// compile compiles a command of the module in root into dir.
func compile(ctx context.Context, root, dir, name string, flags []string) (string, error) {
	binary, err := filepath.Abs(filepath.Join(dir, name))
	if err != nil {
		return "", fmt.Errorf("build %s: %w", name, err)
	}
	// Without tables for debuggers (-w) a link takes half of the time. Stack traces do not need them. With the node's
	// profile Go would compile every package a second time.
	cmd := exec.CommandContext(ctx, "go", slices.Concat([]string{"build", "-pgo=off", "-ldflags=-w", "-o", binary}, flags, []string{"./node/cmd/" + name})...)
	cmd.Dir = root
	if slices.Contains(flags, "-race") {
		cmd.Env = append(os.Environ(), "CGO_ENABLED=1") // scripts/go-env turns it off, and the race detector needs it
	}
	if out, err := cmd.CombinedOutput(); err != nil {
		return "", fmt.Errorf("build %s: %w\n%s", name, err, out)
	}
	return binary, nil
}
