package zone

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

// folderOf writes the built-in table as the package tzdata would, except that Berlin has the rules of Tokyo.
func folderOf(t *testing.T, version string, leftOut ...string) string {
	t.Helper()
	folder := t.TempDir()
	write := func(name string, data []byte) {
		path := filepath.Join(folder, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, data, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	index := []string{"# version " + version}
	for _, name := range BuiltIn().Names() {
		index = append(index, "L Etc/UTC "+name)
		data, err := BuiltIn().Data(strings.Replace(name, "Europe/Berlin", "Asia/Tokyo", 1))
		if err != nil {
			t.Fatal(err)
		}
		if !slices.Contains(leftOut, name) {
			write(name, data)
		}
	}
	write(indexFile, []byte(strings.Join(index, "\n")))
	return folder
}

func hoursInDecember(t *testing.T, table *Table, name string) int {
	t.Helper()
	loc, err := table.Load(name)
	if err != nil {
		t.Fatal(err)
	}
	_, seconds := time.Date(2026, 12, 1, 0, 0, 0, 0, loc).Zone()
	return seconds / 3600
}

func TestAnOperatorsTableAppliesOnlyIfItIsNewer(t *testing.T) {
	t.Cleanup(func() { Use(nil) })
	for version, want := range map[string]int{"2099a": 9, "2020a": 1} {
		table, err := ReadFolder(folderOf(t, version))
		if err != nil {
			t.Fatal(err)
		}
		Use(table)
		if got := hoursInDecember(t, Current(), "Europe/Berlin"); got != want {
			t.Errorf("with the table %s, Berlin is %d hours ahead, want %d", version, got, want)
		}
		if Of(version) != table {
			t.Errorf("the table %s is not available for its seals", version)
		}
	}
}

func TestAFolderThatCannotServeIsRefused(t *testing.T) {
	damaged := folderOf(t, "2099a")
	if err := os.WriteFile(filepath.Join(damaged, "Europe/Paris"), []byte("TZif"), 0o600); err != nil {
		t.Fatal(err)
	}
	for want, folder := range map[string]string{
		"lacks 1 zones, such as US/Pacific":  folderOf(t, "2099a", "US/Pacific"),
		"does not begin with a line":         folderOf(t, "unknown"),
		"not a folder of the package tzdata": t.TempDir(),
		"time zone Europe/Paris":             damaged,
	} {
		if _, err := ReadFolder(folder); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestAnEarlierTableHasEveryZone(t *testing.T) {
	for name, want := range map[string]int{"America/Vancouver": -8, "Europe/Berlin": 1} {
		if got := hoursInDecember(t, Of("2025c"), name); got != want {
			t.Errorf("by 2025c, %s is %d hours ahead, want %d", name, got, want)
		}
	}
}
