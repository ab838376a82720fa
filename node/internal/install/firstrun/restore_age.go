package firstrun

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"syscall"

	"filippo.io/age"
)

// encryptedSuffix ends the names of the files that a backup has encrypted with age.
const encryptedSuffix = ".age"

// openClear opens a file of a backup for reading, and decrypts it if it is encrypted.
//
// It decrypts the whole file first, so that damage is found before the restore changes anything. The clear text goes into
// a temporary file that has no name, so that not even a killed restore leaves it behind.
func openClear(path, identityFile string) (*os.File, error) {
	file, err := os.Open(path)
	if err != nil || !strings.HasSuffix(path, encryptedSuffix) {
		return file, err
	}
	defer file.Close() //nolint:errcheck // only read
	if identityFile == "" {
		return nil, fmt.Errorf("%s is encrypted: name the file with its secret key in --identity-file", path)
	}

	decrypted, err := os.CreateTemp("", "punchclock-restore-")
	if err != nil {
		return nil, err
	}
	err = os.Remove(decrypted.Name())
	if err == nil {
		err = decrypt(decrypted, file, identityFile)
	}
	if err == nil {
		_, err = decrypted.Seek(0, io.SeekStart)
	}
	if err != nil {
		return nil, errors.Join(err, decrypted.Close())
	}
	return decrypted, nil
}

func decrypt(to, from *os.File, identityFile string) error {
	identities, err := readIdentities(identityFile)
	if err != nil {
		return fmt.Errorf("--identity-file: %w\nname the file that age-keygen wrote, which has the secret key", err)
	}
	inClear, err := age.Decrypt(from, identities...)
	if err == nil {
		_, err = io.Copy(to, inClear)
	}
	var otherKey *age.NoIdentityMatchError
	switch {
	case err == nil:
		return nil
	case errors.As(err, &otherKey):
		return fmt.Errorf("%s was not encrypted to a key in %s: use the identity file of a key that BACKUP_RECIPIENTS had at that time",
			from.Name(), identityFile)
	case errors.Is(err, syscall.ENOSPC):
		return fmt.Errorf("%s has no room to decrypt %s: name another folder in TMPDIR", os.TempDir(), from.Name())
	default:
		return fmt.Errorf("%s cannot be decrypted, and may be truncated: %w\n%s", from.Name(), err, ifDamaged)
	}
}

func readIdentities(path string) ([]age.Identity, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close() //nolint:errcheck // only read
	return age.ParseIdentities(file)
}
