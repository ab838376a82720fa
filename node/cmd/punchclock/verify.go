package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/punchclock/punchclock/node/client"
	"github.com/punchclock/punchclock/node/internal/seal"
	"github.com/punchclock/punchclock/node/internal/seal/report"
	"github.com/punchclock/punchclock/node/internal/seal/sealing"
	"github.com/punchclock/punchclock/node/internal/text/names"
)

// verifyCommand is `punchclock verify`.
type verifyCommand struct {
	File string `arg:"" help:"A person's statement or a whole period, as downloaded." type:"existingfile"`
	Key  string `help:"The public key that you trust, such as punchclock+1a2b3c4d+AbC…, or a file of keys." placeholder:"KEY"`
	Days bool   `help:"Also print each day, with its punches and corrections."`
}

const exitNotRecomputed = 3

// Run implements the command.
func (c *verifyCommand) Run(out io.Writer) error {
	file, err := os.Open(c.File)
	if err != nil {
		return err
	}
	defer file.Close() //nolint:errcheck // only read
	keys, err := c.keys(file)
	if err != nil {
		return &client.ExitError{Status: exitInvalid, Err: errors.New(names.Printable(err.Error()))}
	}
	err = report.Write(out, file, keys, c.Days)
	if errors.Is(err, report.ErrPartly) {
		return &client.ExitError{Status: exitNotRecomputed, Err: err}
	}
	return err
}

// keys returns the keys that --key names. It never falls back on the keys in the file, because whoever forges a file can
// sign it with a key of their own.
func (c *verifyCommand) keys(file io.Reader) (k *seal.Keys, err error) {
	if c.Key == "" {
		h, err := seal.ReadHeader(file)
		if err != nil {
			return nil, err
		}
		return nil, fmt.Errorf("--key is required. The file names %.400s, but anyone can sign a file with a key of their own. "+
			"Get the key in another way: from the operator, or from a phone that has checked earlier periods", cmp.Or(strings.Join(h.Keys, " and "), "no key"))
	}
	if _, missing := os.Stat(c.Key); missing != nil && strings.Count(c.Key, "+") > 1 {
		k, err = seal.ParseKeys(c.Key)
	} else {
		k, err = sealing.ReadKeys(c.Key)
	}
	if err != nil {
		return nil, fmt.Errorf("--key: %w", err)
	}
	return k, nil
}
