package executable_test

import (
	"context"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"

	"go.uber.org/goleak"

	"github.com/punchclock/punchclock/node/lab/executable"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func TestAScriptStartsWhileOthersFork(t *testing.T) {
	folder := t.TempDir()
	// A long script stays open for longer, so that a fork is likely to meet it.
	script := []byte("#!/bin/sh\nexit 0" + strings.Repeat("\n", 64<<10))
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	var writers sync.WaitGroup
	for writer := range 8 {
		writers.Go(func() {
			for i := 0; i < 40 && ctx.Err() == nil; i++ {
				path := filepath.Join(folder, strconv.Itoa(writer)+"-"+strconv.Itoa(i))
				err := executable.Write(path, script)
				if err == nil {
					err = exec.Command(path).Run()
				}
				if err != nil {
					t.Errorf("writing and starting a script: %v", err)
					stop()
				}
			}
		})
	}
	writers.Wait()
}
