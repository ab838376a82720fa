package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/punchclock/punchclock/node/internal/seal"
	"github.com/punchclock/punchclock/node/internal/seal/sealing"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/takeout"
)

// exportCompanyCommand is `punchclock company export`.
type exportCompanyCommand struct {
	privacy
	ID          string `arg:"" name:"company" help:"Company's id."`
	File        string `arg:"" help:"ZIP file to create, or - for standard output."`
	SealKeyFile string `help:"The nodes' key file. With it, the seals name their public keys and are also signed with the newest key. They can be verified either way." type:"path"`
}

// Run implements the command.
func (c *exportCompanyCommand) Run(ctx context.Context, out io.Writer) (err error) {
	var keys *seal.Keys
	if c.SealKeyFile != "" {
		if keys, err = sealing.ReadKeys(c.SealKeyFile); err != nil {
			return fmt.Errorf("--seal-key-file: %w", err)
		}
	}
	if c.File == "-" {
		_, err := c.write(ctx, out, keys)
		return err
	}
	// An earlier export may be the only copy of an erased company, so no file is replaced.
	file, err := os.OpenFile(c.File, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	manifest, err := c.write(ctx, file, keys)
	if err = errors.Join(err, file.Sync(), file.Close()); err != nil {
		return errors.Join(err, os.Remove(c.File))
	}
	_, err = fmt.Fprintf(out, "wrote %s with the seals of %d periods, and %s\n", c.File, len(manifest.Seals), counted(manifest.Rows))
	return err
}

func (c *exportCompanyCommand) write(ctx context.Context, w io.Writer, keys *seal.Keys) (manifest *takeout.Manifest, err error) {
	err = c.run(ctx, func(ctx context.Context, db *store.DB) error {
		if _, err := db.Switches(ctx); err != nil { // Switches also loads the value that ResendSince returns
			return err
		}
		export, err := takeout.Begin(ctx, db, c.actor(), c.ID, keys, db.ResendSince())
		if err == nil {
			manifest, err = export.Write(ctx, w)
		}
		return err
	})
	return manifest, err
}
