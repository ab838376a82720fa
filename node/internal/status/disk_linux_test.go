package status

import (
	"os"
	"path/filepath"
	"testing"
)

func TestTheDiskIsMeasuredOnlyWhereTheSettingsPlaceIt(t *testing.T) {
	clusters, data := t.TempDir(), t.TempDir()
	for name, c := range map[string]struct {
		settings string
		known    bool
	}{
		"15/main":      {"data_directory = '" + data + "'\t\t# use data in another directory\n", true},
		"15/moved":     {"data_directory = '" + data + "/gone'\ndata_directory = '" + data + "'\n", true},
		"15/gone":      {"data_directory = '" + data + "/gone'\n", false},
		"15/commented": {"#data_directory = '" + data + "'\n", false},
		"":             {"data_directory = '" + data + "'\n", false}, // a server elsewhere
	} {
		if err := os.MkdirAll(filepath.Join(clusters, name), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(clusters, name, "postgresql.conf"), []byte(c.settings), 0o644); err != nil {
			t.Fatal(err)
		}
		if got := localDisk(clusters, name); (got != nil) != c.known || (got != nil && (got.Free <= 0 || got.Free > 1)) {
			t.Errorf("cluster %q with %q: got %+v, want known = %t", name, c.settings, got, c.known)
		}
	}
	if low, enough := describeDisk(9e9, 91e9), describeDisk(11e9, 89e9); low.Warning == "" || enough.Warning != "" || low.String() != "9% free (9.0 GB)" {
		t.Errorf("got %+v and %+v, want a warning only below a tenth", *low, *enough)
	}
}
