package firstrun

import (
	"archive/tar"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/seal"
)

func machineWith(t *testing.T, files map[string]string) (m Machine, read func(name string) string) {
	t.Helper()
	m.Folder = filepath.Join(t.TempDir(), "a: #b") // YAML needs quotes for it
	if err := os.Mkdir(m.Folder, 0o700); err != nil {
		t.Fatal(err)
	}
	for name, content := range files {
		if err := os.WriteFile(filepath.Join(m.Folder, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return m, func(name string) string {
		text, _ := os.ReadFile(filepath.Join(m.Folder, name)) // empty if it is missing
		return string(text)
	}
}

func TestTheSealKeyIsAddedOnceAndNeverReplaced(t *testing.T) {
	const old = "alone: true # of release 0.3"
	for name, c := range map[string]struct {
		files        map[string]string
		added, fails bool
	}{
		"an upgrade":       {files: map[string]string{"node.yaml": old}, added: true},
		"an interruption":  {files: map[string]string{"node.yaml": old, "seal.key": ""}, added: true},
		"after a rollback": {files: map[string]string{"node.yaml": old + "\n# seal-key-file: x\n", "seal.key": seal.NewKey()}, added: true},
		"a lost key":       {files: map[string]string{"node.yaml": "seal-key-file: seal.key\n"}},
		"turned off":       {files: map[string]string{"node.yaml": "seal-key-file: \"\"\n"}},
		"a variable":       {files: map[string]string{"node.yaml": old, "node.env": "A=b\nPUNCHCLOCK_SEAL_KEY_FILE=/x\n"}},
		"another file":     {files: map[string]string{"node.yaml": old, "seal.key": "no key"}, fails: true},
		"JSON":             {files: map[string]string{"node.yaml": `{"alone": true}`}, fails: true},
	} {
		t.Run(name, func(t *testing.T) {
			m, read := machineWith(t, c.files)
			path, err := m.AddSealKey()
			settings, key := read("node.yaml"), read("seal.key")
			if (path != "") != c.added || (err != nil) != c.fails {
				t.Fatalf("AddSealKey = %q, %v; want %+v", path, err, c)
			}
			if keys, _ := seal.ParseKeys(key); c.added && (!keys.Signs() || !hasSetting([]byte(settings), sealSetting)) {
				t.Errorf("the key file is %q and the settings are %q; want a key and its setting", key, settings)
			}
			if had := c.files["seal.key"]; (had != "" || !c.added) && key != had {
				t.Errorf("the key file changed from %q to %q", had, key)
			}
			if had := c.files["node.yaml"]; !strings.HasPrefix(settings, had) || (!c.added && settings != had) {
				t.Errorf("the settings changed from %q to %q", had, settings)
			}
			if path, _ := m.AddSealKey(); path != "" || read("node.yaml") != settings || read("seal.key") != key {
				t.Errorf("a second run added %q, or changed a file", path)
			}
		})
	}
}

func TestARestoreMergesSealKeys(t *testing.T) {
	own, retired, saved := seal.NewKey(), seal.NewKey(), seal.NewKey()
	keys, _ := seal.ParseKeys(retired)
	stolen := seal.NewKey()
	revoked, _ := seal.ParseKeys(stolen)
	had := "# revoked: " + revoked.Public()[0] + "\n" + keys.Public()[0] + "\n" + own
	m, read := machineWith(t, map[string]string{"node.yaml": "alone: true\n", "seal.key": had})
	backup := []SavedFile{{&tar.Header{Typeflag: tar.TypeReg, Mode: 0o640}, "seal.key", []byte("# ours\r\n" + stolen + "\n" + retired + "\r\n" + saved)}}
	for range 2 {
		notes, err := m.RestoreSettings(backup)
		if want := had + "\n# From a backup.\n" + saved + "\n"; err != nil || len(notes) != 1 || read("seal.key") != want {
			t.Fatalf("RestoreSettings = %q, %v, and left %q; want a note and %q", notes, err, read("seal.key"), want)
		}
	}
	m, read = machineWith(t, map[string]string{"node.yaml": "alone: true\n", "seal.key": "damaged"})
	if _, err := m.RestoreSettings(backup); err != nil || read("seal.key.from-backup") != string(backup[0].content) {
		t.Errorf("beside a damaged file the backup's is %q, %v", read("seal.key.from-backup"), err)
	}
}
