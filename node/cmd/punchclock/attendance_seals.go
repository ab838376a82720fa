package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/internal/seal"
	"github.com/punchclock/punchclock/node/internal/seal/sealing"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/text/names"
)

// sealChecks is the part of `punchclock attendance check` that compares rows with their seals.
type sealChecks struct {
	SealKeyFile string   `help:"The nodes' key file, or a file of its public keys. Without it the seals' signature is not checked." type:"path"`
	Witness     []string `help:"A sealed file that was downloaded earlier. The check fails unless the company's current seals continue that file, which even the holder of the key cannot fake. It needs --seal-key-file." type:"path" sep:"none" placeholder:"FILE"`

	keys      *seal.Keys
	witnesses []seal.Checkpoint
	found     sealFindings
}

type sealFindings struct {
	Statements int            `json:"statements"`
	Removed    int            `json:"removed"`
	Findings   []seal.Finding `json:"findings"`
}

func (f *sealFindings) faults() int {
	return len(slices.DeleteFunc(slices.Clone(f.Findings), func(f seal.Finding) bool { return !f.Fault }))
}

var errOtherSeals = errors.New("some rows or seals were changed past Punchclock, or lost; see docs/reference/seals.md")

// load reads the keys and the witnesses. Without companies, a witness may be of any company.
func (c *sealChecks) load(companies []string) (err error) {
	if c.SealKeyFile != "" {
		if c.keys, err = sealing.ReadKeys(c.SealKeyFile); err != nil {
			return fmt.Errorf("--seal-key-file: %w", err)
		}
	}
	for _, name := range c.Witness {
		head, err := c.readWitness(name)
		if err == nil && len(companies) > 0 && !slices.Contains(companies, head.Company) {
			err = fmt.Errorf("it is of the company %s", head.Company)
		}
		if err != nil {
			return fmt.Errorf("--witness %s: %s", name, names.Printable(err.Error()))
		}
		c.witnesses = append(c.witnesses, head)
	}
	return nil
}

func (c *sealChecks) readWitness(name string) (seal.Checkpoint, error) {
	if c.keys == nil {
		return seal.Checkpoint{}, errors.New("anyone can write such a file, so it needs --seal-key-file")
	}
	file, err := os.Open(name)
	if err != nil {
		return seal.Checkpoint{}, err
	}
	defer file.Close() //nolint:errcheck // only read
	h, err := seal.ReadHeader(file)
	if err != nil {
		return seal.Checkpoint{}, err
	}
	return c.keys.Open(h.Checkpoint)
}

func (c *sealChecks) checkSeals(ctx context.Context, db *store.DB, check sealing.Check) error {
	check.Store = db
	check.Keys = c.keys
	check.Now = time.Now()
	check.Witnesses = slices.DeleteFunc(slices.Clone(c.witnesses), func(w seal.Checkpoint) bool { return w.Company != check.Company })
	if len(check.Witnesses) > 0 {
		if _, err := db.Switches(ctx); err != nil { // Switches also loads the value that ResendSince returns
			return err
		}
		check.RestoredFrom = db.ResendSince()
	}
	err := check.Run(ctx)
	c.found.Statements += check.Statements
	c.found.Removed += check.Removed
	c.found.Findings = append(c.found.Findings, check.Findings...)
	return err
}

func (c *sealChecks) printTotals(out io.Writer) {
	found := &c.found
	if found.Statements+found.Removed+found.faults() == 0 && c.keys == nil { // a company without seals
		return
	}
	fmt.Fprintf(out, "%d sealed statements compared with their rows, %d faults; %d were removed by erasure or retention\n",
		found.Statements, found.faults(), found.Removed)
	if c.keys == nil {
		fmt.Fprintln(out, "The signature was not checked: that needs --seal-key-file.")
	}
}
