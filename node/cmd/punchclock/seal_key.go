package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/punchclock/punchclock/node/internal/seal"
	"github.com/punchclock/punchclock/node/internal/seal/sealing"
	"github.com/punchclock/punchclock/node/internal/store"
)

// sealKeyCommand is `punchclock seal-key`.
type sealKeyCommand struct {
	Add    sealKeyAdd    `cmd:"" help:"Add a new key to a file, or make the file, and print its public key. Nodes sign with every private key of their file."`
	Show   sealKeyShow   `cmd:"" help:"Print the public keys of a file, for those who verify."`
	Retire sealKeyRetire `cmd:"" help:"Replace the oldest private key by its public key, which still verifies earlier seals. First give every node a newer key."`
	Revoke sealKeyRevoke `cmd:"" help:"Sign every company's newest seal with the file's private keys, and then stop trusting the file's retired keys. It needs the migrator's account."`
}

type sealKeyFile struct {
	File string `arg:"" help:"The file of --seal-key-file." type:"path"`
}

type (
	sealKeyAdd    struct{ sealKeyFile }
	sealKeyShow   struct{ sealKeyFile }
	sealKeyRetire struct{ sealKeyFile }
)

// Run implements the command.
func (c *sealKeyAdd) Run(out io.Writer) error {
	public, err := sealing.AddKey(c.File)
	if err == nil {
		_, err = fmt.Fprintln(out, public)
	}
	return err
}

// Run implements the command.
func (c *sealKeyShow) Run(out io.Writer) error {
	k, err := sealing.ReadKeys(c.File)
	if err == nil {
		_, err = fmt.Fprintln(out, strings.Join(k.Public(), "\n"))
	}
	return err
}

// Run implements the command.
func (c *sealKeyRetire) Run(out io.Writer) error {
	public, err := sealing.RetireKey(c.File)
	if errors.Is(err, sealing.ErrLastKey) {
		return fmt.Errorf("%w: run `punchclock seal-key add` first, and copy the file to every node", err)
	}
	if err == nil {
		_, err = fmt.Fprintln(out, "retired", public)
	}
	return err
}

type sealKeyRevoke struct {
	database
	sealKeyFile
}

// Run implements the command.
func (c *sealKeyRevoke) Run(ctx context.Context, out io.Writer) error {
	k, err := sealing.ReadKeys(c.File)
	if err != nil {
		return err
	}
	if !k.Signs() {
		return errors.New("the file has no private key: run `punchclock seal-key add` first, and copy the file to every node")
	}
	ctx, db, done, err := c.beginFor(ctx, eraseTimeout, 1)
	if err != nil {
		return err
	}
	defer done()
	if err := countersignAll(ctx, db, k, out); err != nil {
		return fmt.Errorf("%w; no key was revoked, so run the command again", err)
	}
	revoked, err := sealing.RevokeKeys(c.File)
	if err != nil {
		return err
	}
	if len(revoked) == 0 {
		return errors.New("the file has no retired key: run `punchclock seal-key retire` first")
	}
	_, err = fmt.Fprintf(out, "revoked %s\nCopy the file to every node.\n", strings.Join(revoked, ", "))
	return err
}

// countersignAll passes over a company whose checkpoint is damaged. Nodes cannot extend its seals with any of the keys, and
// it must not keep a stolen key valid for all other companies.
func countersignAll(ctx context.Context, db *store.DB, k *seal.Keys, out io.Writer) error {
	companies, err := companiesWithData(ctx, db)
	if err != nil {
		return err
	}
	for _, company := range companies {
		err := db.Countersign(ctx, company, k)
		if errors.Is(err, seal.ErrDamaged) {
			fmt.Fprintf(out, "company %s was not signed: %s\n", company, err)
		} else if err != nil {
			return fmt.Errorf("company %s: %w", company, err)
		}
	}
	return nil
}
