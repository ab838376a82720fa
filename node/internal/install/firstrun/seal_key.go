package firstrun

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/punchclock/punchclock/node/internal/seal"
	"github.com/punchclock/punchclock/node/internal/seal/sealing"
)

const (
	sealKeyName = "seal.key"
	sealSetting = "seal-key-file"
)

var sealVariable = regexp.MustCompile(`(?m)^\s*PUNCHCLOCK_SEAL_KEY_FILE=`)

// AddSealKey adds the setting for a seal key to the saved settings, and returns the key file. It makes a key only if the
// folder has none. If the setting exists already, it does nothing and returns "", even if the key file is missing,
// because a new key would hide the loss of the key that the stored seals need.
func (m Machine) AddSealKey() (path string, err error) {
	text, err := m.read()
	if err != nil {
		return "", err
	}
	variables, _ := os.ReadFile(filepath.Join(m.Folder, "node.env")) // the service's optional environment file
	if hasSetting(text, sealSetting) || sealVariable.Match(variables) {
		return "", nil
	}
	path = filepath.Join(m.Folder, sealKeyName)
	line, err := yaml.Marshal(Settings{sealSetting: path})
	if err != nil {
		return "", err
	}
	if !bytes.HasSuffix(text, []byte("\n")) {
		line = append([]byte("\n"), line...)
	}
	if !hasSetting(slices.Concat(text, line), sealSetting) {
		return "", fmt.Errorf("no line can be appended to %s; run `punchclock seal-key add`, and set %s yourself", m.File(), sealSetting)
	}
	if err := m.ensureSealKey(path); err != nil {
		return "", err
	}
	return path, appendTo(m.File(), line)
}

func hasSetting(text []byte, name string) bool {
	var have map[string]any
	err := yaml.Unmarshal(text, &have)
	_, found := have[name]
	return err == nil && found
}

// ensureSealKey creates the key file if it is missing or empty. In the package's folder it lets the service read the file
// through its group, but not change it.
func (m Machine) ensureSealKey(path string) error {
	info, err := os.Stat(path)
	if errors.Is(err, fs.ErrNotExist) || (err == nil && info.Size() == 0) { // empty after an interruption
		_, err = sealing.AddKey(path)
	} else {
		_, err = sealing.ReadKeys(path)
	}
	switch {
	case err != nil:
		return err
	case m.Folder != packageFolder:
		return os.Chmod(path, 0o600)
	}
	return errors.Join(os.Chown(path, -1, groupOf("punchclock")), os.Chmod(path, 0o640))
}

// mergeSealKeys appends the keys from a backup that the machine's own file lacks, which happens if init ran before the
// restore. The restored seals cannot be extended without those keys. A key that was retired or revoked since the backup
// stays so.
func mergeSealKeys(path string, own, saved []byte) (merged bool, err error) {
	have, errOwn := seal.ParseKeys(string(own))
	if _, errSaved := seal.ParseKeys(string(saved)); errOwn != nil || errSaved != nil {
		return false, nil //nolint:nilerr // the caller then keeps both files
	}
	var missing []byte
	for line := range strings.Lines(string(saved)) {
		k, err := seal.ParseKeys(line)
		if err != nil {
			continue
		}
		public := k.Public()[0]
		mentioned := strings.Contains(string(own), public) // a revoked key is in a comment
		if !mentioned && !slices.Contains(have.Public(), public) {
			missing = fmt.Appendln(missing, strings.Trim(line, "\ufeff \t\r\n"))
		}
	}
	if missing == nil {
		return true, nil
	}
	return true, appendTo(path, append([]byte("\n# From a backup.\n"), missing...))
}

// appendTo keeps the file's owner, mode and links, which replacing it would not.
func appendTo(path string, text []byte) error {
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return err
	}
	_, err = file.Write(text)
	return errors.Join(err, file.Sync(), file.Close())
}
