package web

import (
	"embed"
	"encoding/json/v2"
	"fmt"
	"io/fs"
	"strings"
)

//go:generate go run ./bundle

//go:embed dist
var dist embed.FS

// addressesFile maps the name under which each asset is committed to the name under which it is served.
const addressesFile = "dist/assets.json"

// read returns the embedded files that are wanted, by the path at which each is served.
func read(wanted func(name string) bool) (map[string][]byte, error) {
	addresses, err := readAddresses()
	if err != nil {
		return nil, fmt.Errorf("pages: %w", err)
	}
	content := make(map[string][]byte)
	err = fs.WalkDir(dist, "dist", func(file string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || file == addressesFile {
			return err
		}
		path := strings.TrimPrefix(file, "dist")
		if name, isAsset := strings.CutPrefix(path, assetsPath); isAsset {
			path = assetsPath + addresses[name]
		}
		if wanted(path) {
			content[path], err = dist.ReadFile(file)
		}
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("pages: %w", err)
	}
	return content, nil
}

func readAddresses() (addresses map[string]string, err error) {
	text, err := dist.ReadFile(addressesFile)
	if err != nil {
		return nil, err
	}
	err = json.Unmarshal(text, &addresses)
	return addresses, err
}
