package seal

import (
	"crypto/ed25519"
	"crypto/rand"
	"encoding/base64"
	"errors"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/mod/sumdb/note"
)

const (
	keyName       = "punchclock"
	privatePrefix = "PRIVATE+KEY+"
	// MaxKeyText bounds a key file, in bytes. A key has about 90.
	MaxKeyText = 16 << 10
	// maxKeys keeps a checkpoint, which every private key signs, below the 100 signatures that note.Open accepts.
	maxKeys = 64
)

// Keys are the Ed25519 keys of a key file. Every private key signs each checkpoint, which allows key rotation: a reader who
// trusts the old key learns the new one from a checkpoint that has both signatures. Public keys in the file are used only
// to verify.
type Keys struct {
	signers   []note.Signer
	verifiers []note.Verifier
	public    []string
}

// NewKey returns the line of a new private key.
func NewKey() string {
	private, _, err := note.GenerateKey(rand.Reader, keyName)
	if err != nil {
		panic(err) // crypto/rand does not fail
	}
	return private
}

// ParseKeys reads one key from each line, apart from empty lines and comments. Its errors never quote a key.
func ParseKeys(text string) (*Keys, error) {
	if len(text) > MaxKeyText {
		return nil, fmt.Errorf("a key file may have at most %d bytes", MaxKeyText)
	}
	k := &Keys{}
	for i, line := range strings.Split(strings.TrimPrefix(text, "\ufeff"), "\n") {
		if line = strings.TrimSpace(line); line == "" || line[0] == '#' {
			continue
		}
		if err := k.add(line); err != nil {
			return nil, fmt.Errorf("line %d is no seal key, such as punchclock+1a2b3c4d+AbC…, or is incomplete: %w", i+1, err)
		}
	}
	if n := len(k.public); n == 0 || n > maxKeys {
		return nil, fmt.Errorf("there must be 1 to %d keys, not %d; `punchclock seal-key add` makes a new file", maxKeys, n)
	}
	return k, nil
}

func (k *Keys) add(line string) (err error) {
	if strings.HasPrefix(line, privatePrefix) {
		signer, err := note.NewSigner(line)
		if err != nil {
			return err
		}
		k.signers = append(k.signers, signer)
		// NewSigner has checked the fields PRIVATE, KEY, name, id and key. The key is an algorithm byte and the seed.
		raw, _ := base64.StdEncoding.DecodeString(strings.SplitN(line, "+", 5)[4])
		if line, err = note.NewEd25519VerifierKey(signer.Name(), ed25519.NewKeyFromSeed(raw[1:]).Public().(ed25519.PublicKey)); err != nil {
			return err
		}
	}
	verifier, err := note.NewVerifier(line)
	if err == nil && !slices.Contains(k.public, line) {
		k.verifiers = append(k.verifiers, verifier)
		k.public = append(k.public, line)
	}
	return err
}

// Public returns the public keys in the order of the file. It returns nil if k is nil.
func (k *Keys) Public() []string {
	if k == nil {
		return nil
	}
	return slices.Clone(k.public)
}

// Signs reports whether there is a private key. It returns false if k is nil.
func (k *Keys) Signs() bool { return k != nil && len(k.signers) > 0 }

// ErrUnknownKey means that none of the trusted keys has signed a checkpoint.
var ErrUnknownKey = errors.New("the checkpoint is signed by another key")

// Open verifies a signed checkpoint.
func (k *Keys) Open(signed string) (Checkpoint, error) {
	n, err := note.Open([]byte(signed), note.VerifierList(k.verifiers...))
	if other, ok := errors.AsType[*note.UnverifiedNoteError](err); ok {
		var ids []string
		for _, s := range other.Note.UnverifiedSigs {
			ids = append(ids, fmt.Sprintf("%08x", s.Hash))
		}
		return Checkpoint{}, fmt.Errorf("%w, with the id %s", ErrUnknownKey, strings.Join(ids, ", "))
	}
	if err != nil {
		return Checkpoint{}, fmt.Errorf("the checkpoint was altered after it was signed: %w", err)
	}
	return ParseCheckpoint(n.Text)
}

func (k *Keys) sign(c Checkpoint) (string, error) {
	signed, err := note.Sign(&note.Note{Text: fmt.Sprintf("%s%s\n%d\n%s\n", originPrefix, c.Company, c.Size, c.Root)}, k.signers...)
	return string(signed), err
}

// Countersign returns a company's stored checkpoint with the signatures of all private keys added, so that a file verifies
// with a key that is newer than the company's latest entry. The earlier signatures stay, for readers who know only those
// keys. A checkpoint that none of the keys has signed is returned as it is, because anyone may have stored it.
func (k *Keys) Countersign(company string, head Head) string {
	if !k.Signs() {
		return head.Checkpoint
	}
	signed, err := k.Endorse(company, head)
	if err != nil {
		return head.Checkpoint
	}
	return signed
}

// Endorse is like Countersign, but returns ErrDamaged for a checkpoint that it will not sign.
func (k *Keys) Endorse(company string, head Head) (string, error) {
	n, err := note.Open([]byte(head.Checkpoint), note.VerifierList(k.verifiers...))
	if err != nil {
		return "", ErrDamaged
	}
	if c, err := ParseCheckpoint(n.Text); err != nil || c.Company != company || c.Size != head.Size {
		return "", ErrDamaged
	}
	signed, err := note.Sign(n, k.signers...)
	return string(signed), err
}
