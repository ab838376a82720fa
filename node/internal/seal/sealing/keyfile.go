package sealing

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/punchclock/punchclock/node/internal/seal"
)

// A key file is changed in place by one small write. That keeps its owner and mode, and a crash cannot leave it empty.

// ReadKeys reads a key file.
func ReadKeys(name string) (*seal.Keys, error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close() //nolint:errcheck // only read
	_, k, err := parseFile(file)
	return k, err
}

func parseFile(file *os.File) (string, *seal.Keys, error) {
	text, err := io.ReadAll(io.LimitReader(file, seal.MaxKeyText+1))
	if err != nil {
		return "", nil, err
	}
	k, err := seal.ParseKeys(string(text))
	if err != nil {
		err = fmt.Errorf("%s: %w", file.Name(), err)
	}
	return string(text), k, err
}

// AddKey appends a new private key to a key file, and returns its public key. If the file does not exist, it is created so
// that only its owner can read and write it.
func AddKey(name string) (public string, err error) {
	file, err := os.OpenFile(name, os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	text, _, err := parseFile(file)
	// Leave a file alone if it has content that cannot be parsed, because it may not be a key file at all.
	if err != nil && strings.TrimSpace(text) != "" {
		return "", err
	}
	line := seal.NewKey() + "\n"
	if text != "" && !strings.HasSuffix(text, "\n") {
		line = "\n" + line
	}
	k, err := seal.ParseKeys(text + line)
	if err != nil {
		return "", err
	}
	_, err = file.WriteAt([]byte(line), int64(len(text)))
	return k.Public()[len(k.Public())-1], errors.Join(err, file.Sync())
}

// ErrLastKey means that RetireKey would leave the file without a key that can sign.
var ErrLastKey = errors.New("the file has no second private key")

// RetireKey overwrites the first private key with its public key, and returns that.
func RetireKey(name string) (public string, err error) {
	file, err := os.OpenFile(name, os.O_RDWR, 0)
	if err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	text, _, err := parseFile(file)
	if err != nil {
		return "", err
	}
	at := 0
	for line := range strings.Lines(text) {
		if k, _ := seal.ParseKeys(line); k.Signs() {
			if rest, _ := seal.ParseKeys(text[at+len(line):]); !rest.Signs() {
				break
			}
			public = k.Public()[0]
			_, err = file.WriteAt(fmt.Appendf(nil, "%-*s", len(strings.TrimRight(line, "\r\n")), public), int64(at))
			return public, errors.Join(err, file.Sync())
		}
		at += len(line)
	}
	return "", ErrLastKey
}

// RevokeKeys turns the public keys of a file into comments, and returns them. They stay in the file because older witnesses
// and backups need them, and so that a restore does not bring their private keys back.
func RevokeKeys(name string) (revoked []string, err error) {
	file, err := os.OpenFile(name, os.O_RDWR, 0)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	text, _, err := parseFile(file)
	if err != nil {
		return nil, err
	}
	var edited []byte
	for line := range strings.Lines(text) {
		if k, err := seal.ParseKeys(line); err == nil && !k.Signs() {
			revoked = append(revoked, k.Public()[0])
			edited = append(edited, "# revoked: "...)
		}
		edited = append(edited, line...)
	}
	if _, err := seal.ParseKeys(string(edited)); err != nil {
		return nil, err
	}
	_, err = file.WriteAt(edited, 0)
	return revoked, errors.Join(err, file.Sync())
}
