package zone

import (
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// HostFolder is where Debian, Ubuntu and Red Hat install the package tzdata.
const HostFolder = "/usr/share/zoneinfo"

const (
	// indexFile is the text from which the zones of a folder were compiled. It names their release and lists them.
	indexFile = "tzdata.zi"
	// maxFileBytes is about ten times the size of the index, which is the largest file.
	maxFileBytes = 1 << 20
	maxZones     = 5000
)

var versionLine = regexp.MustCompile(`^# version (20\d\d[a-z]+)\b`)

// VersionIn returns the release of the table in a folder such as HostFolder.
func VersionIn(folder string) (string, error) {
	version, _, err := readIndex(folder)
	return version, err
}

func readIndex(folder string) (version string, names []string, err error) {
	path := filepath.Join(folder, indexFile)
	text, err := readSmallFile(path)
	if err != nil {
		return "", nil, fmt.Errorf("%s is not a folder of the package tzdata: %w", folder, err)
	}
	found := versionLine.FindSubmatch(text)
	if found == nil {
		return "", nil, fmt.Errorf("%s does not begin with a line such as \"# version 2026a\"", path)
	}
	for line := range strings.Lines(string(text)) {
		switch fields := strings.Fields(line); {
		case len(fields) >= 2 && fields[0] == "Z":
			names = append(names, fields[1])
		case len(fields) >= 3 && fields[0] == "L":
			names = append(names, fields[2])
		}
	}
	if len(names) > maxZones {
		return "", nil, fmt.Errorf("%s lists more than %d zones", path, maxZones)
	}
	return string(found[1]), names, nil
}

func readSmallFile(path string) ([]byte, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close() //nolint:errcheck // it was only read
	data, err := io.ReadAll(io.LimitReader(file, maxFileBytes+1))
	if len(data) > maxFileBytes {
		return nil, fmt.Errorf("%s is larger than %d bytes", path, maxFileBytes)
	}
	return data, err
}

// ReadFolder reads the table in a folder such as HostFolder. It reads all zones at once, because an update of the package
// may replace them later. A table that would replace the built-in one must have all of its names, since companies may use
// any of them.
func ReadFolder(folder string) (*Table, error) {
	version, names, err := readIndex(folder)
	if err != nil {
		return nil, err
	}
	table := &Table{Version: version, zones: make(map[string]func() ([]byte, error))}
	for _, name := range names {
		if slices.Contains(excluded, name) || !fs.ValidPath(name) {
			continue
		}
		data, err := readSmallFile(filepath.Join(folder, name))
		if os.IsNotExist(err) {
			continue // Some systems move the older names into a package of their own.
		}
		if err != nil {
			return nil, err
		}
		table.zones[name] = func() ([]byte, error) { return data, nil }
		if _, err := table.Load(name); err != nil {
			return nil, fmt.Errorf("the table %s in %s: %w", version, folder, err)
		}
	}
	missing := slices.DeleteFunc(BuiltIn().Names(), func(name string) bool { return table.zones[name] != nil })
	if len(missing) > 0 && version > BuiltIn().Version {
		return nil, fmt.Errorf("the table %s in %s lacks %d zones, such as %s; add the package tzdata-legacy", version, folder, len(missing), missing[0])
	}
	return table, nil
}
