package main

import (
	"context"
	"os"
	"regexp"
	"strings"
	"sync"

	"github.com/rogpeppe/go-internal/testscript"
)

// process guards what all scripts share while one of their commands runs in this process: the working folder, the
// environment, and the standard output and error.
var process sync.Mutex

// settingName finds the settings that a script puts into its environment.
var settingName = regexp.MustCompile(`\b(PUNCHCLOCK_\w+)=`)

// scriptText is the key of a script's own text among its values.
type scriptText struct{}

// runInProcess is the scripts' command punchclock. It calls run as main does, and so saves starting a program. Scripts
// use `exec punchclock` instead for a command that runs in the background, reads its standard input, is traced, or ends
// or replaces its process, as `help` does.
func runInProcess(ts *testscript.TestScript, neg bool, args []string) {
	process.Lock()
	defer process.Unlock()
	defer enterFolder(ts)()
	defer adoptEnvironment(ts)()
	defer capture(ts, &os.Stdout, func(text []byte) { _, _ = ts.Stdout().Write(text) })() // both write to memory
	defer capture(ts, &os.Stderr, func(text []byte) { _, _ = ts.Stderr().Write(text) })()

	status := run(context.Background(), args)
	if failed := status != 0; failed != neg {
		ts.Fatalf("unexpected exit status %d", status)
	}
}

func enterFolder(ts *testscript.TestScript) (leave func()) {
	before, err := os.Getwd()
	ts.Check(err)
	ts.Check(os.Chdir(ts.MkAbs(".")))
	return func() { ts.Check(os.Chdir(before)) }
}

// adoptEnvironment gives this process the settings that the script has set so far, and no others. Those of the developer's
// shell could lead a command to a real database.
func adoptEnvironment(ts *testscript.TestScript) (restore func()) {
	removeAll := func() {
		for name := range settingsOfProcess() {
			ts.Check(os.Unsetenv(name))
		}
	}
	before := settingsOfProcess()
	removeAll()
	for _, match := range settingName.FindAllStringSubmatch(ts.Value(scriptText{}).(string), -1) {
		if value := ts.Getenv(match[1]); value != "" {
			ts.Check(os.Setenv(match[1], value))
		}
	}
	return func() {
		removeAll()
		for name, value := range before {
			ts.Check(os.Setenv(name, value))
		}
	}
}

// settingsOfProcess leaves out the lab's variables, which the fixtures of other scripts may be reading.
func settingsOfProcess() map[string]string {
	settings := make(map[string]string)
	for _, entry := range os.Environ() {
		name, value, _ := strings.Cut(entry, "=")
		if strings.HasPrefix(name, "PUNCHCLOCK_") && !strings.HasPrefix(name, "PUNCHCLOCK_LAB_") {
			settings[name] = value
		}
	}
	return settings
}

// capture replaces a standard stream by a file. The function that it returns puts the stream back, and delivers what was
// written.
func capture(ts *testscript.TestScript, stream **os.File, deliver func([]byte)) (finish func()) {
	file, err := os.CreateTemp(ts.Getenv("TMPDIR"), "output-")
	ts.Check(err)
	before := *stream
	*stream = file
	return func() {
		*stream = before
		ts.Check(file.Close())
		text, err := os.ReadFile(file.Name())
		ts.Check(err)
		deliver(text)
	}
}
