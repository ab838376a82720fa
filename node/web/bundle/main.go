// Command bundle builds the pages: it bundles the sources in node/web/src and app, and gives each asset an address that has a
// hash of its content. It also renders the users' manuals and the API's reference as help pages. `go generate` runs it, and
// the result is committed. It neither compresses nor serves anything.
package main

import (
	"bytes"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/evanw/esbuild/pkg/api"
)

var pages = []string{"index.html", "board.html", "kiosk.html", "console.html", "inspect.html", "help.html"}

func main() {
	files, err := build("src")
	if err == nil {
		err = write("dist", files)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// write replaces the folder.
func write(dir string, files map[string][]byte) error {
	if err := os.RemoveAll(dir); err != nil {
		return err
	}
	for name, content := range files {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			return err
		}
		if err := os.WriteFile(path, content, 0o644); err != nil {
			return err
		}
	}
	return nil
}

// build returns the files of the folder dist.
func build(src string) (map[string][]byte, error) {
	src, err := filepath.Abs(src)
	if err != nil {
		return nil, err
	}
	assets, err := bundleAll(src)
	if err != nil {
		return nil, err
	}
	files := make(map[string][]byte)
	if err := copyFiles(files, src, append(pages, "sw.js", "manifest.webmanifest", "icon.svg", "icon.png")...); err != nil {
		return nil, err
	}
	if err := inlineReload(files, src); err != nil {
		return nil, err
	}
	addresses := make(map[string]string)
	for _, asset := range assets {
		name, err := addAsset(files, addresses, asset)
		if err != nil {
			return nil, err
		}
		for _, page := range pages {
			files[page] = bytes.ReplaceAll(files[page], []byte(`"`+name+`"`), []byte(`"/assets/`+addresses[name]+`"`))
		}
	}
	if files["assets.json"], err = json.Marshal(addresses, json.Deterministic(true), jsontext.WithIndent("\t")); err != nil {
		return nil, err
	}
	if err := buildHelp(filepath.Join(src, "../../.."), files); err != nil {
		return nil, err
	}
	return files, finishWorker(files)
}

// bundleAll builds all scripts and styles. The modules that load on demand come first, because the scripts that load
// them need their hashed file names. No page refers to these modules, so the service worker does not fetch
// them.
func bundleAll(src string) ([]api.OutputFile, error) {
	modules, err := bundle(src, nil, false, "../app/account/account.tsx", "../app/rota/myrota.tsx", "../app/record/record.tsx",
		"../app/reminders/reminders.ts", "../app/overtime/overtime.ts")
	if err != nil {
		return nil, err
	}
	names := make(map[string]string) // such as ACCOUNT.js and ACCOUNT.css
	for _, f := range modules {
		module, _, _ := strings.Cut(filepath.Base(f.Path), "-")
		names[strings.ToUpper(module)+filepath.Ext(f.Path)] = strconv.Quote(filepath.Base(f.Path))
	}
	rest, err := bundle(src, names, false, "app.js", "style.css", "kiosk.js", "kiosk.css", "console.js", "console.css", "openid.js",
		"../app/day/explain.ts", "../app/inspect/inspect.tsx", "../app/help/help.css")
	if err != nil {
		return nil, err
	}
	// This yields board.js, rare.js and what they share, chunk.js. board.css has the styles of all three.
	board, err := bundle(src, names, true, "../app/board.tsx")
	board = slices.DeleteFunc(board, func(f api.OutputFile) bool {
		return filepath.Ext(f.Path) == ".css" && !strings.HasPrefix(filepath.Base(f.Path), "board-")
	})
	return slices.Concat(modules, rest, board), err
}

func bundle(src string, constants map[string]string, split bool, entries ...string) ([]api.OutputFile, error) {
	result := api.Build(api.BuildOptions{
		AbsWorkingDir: src, EntryNames: "[name]-[hash]", Outdir: "assets", EntryPoints: entries, Define: constants,
		// Preact is vendored so that building needs no Node.js. Keep its version equal to that in package.json.
		Alias: map[string]string{
			"preact": "./vendor/preact.js", "preact/hooks": "./vendor/preact-hooks.js", "preact/jsx-runtime": "./vendor/preact-jsx-runtime.js",
		},
		Bundle: true, Splitting: split, Format: api.FormatESModule, Target: api.ES2022, Charset: api.CharsetUTF8,
		MinifyWhitespace: true, MinifyIdentifiers: true, MinifySyntax: true,
	})
	return result.OutputFiles, failure(result.Errors)
}

func failure(messages []api.Message) error {
	var errs []error
	for _, text := range api.FormatMessages(messages, api.FormatMessagesOptions{}) {
		errs = append(errs, errors.New(text))
	}
	return errors.Join(errs...)
}

func copyFiles(files map[string][]byte, src string, names ...string) error {
	for _, name := range names {
		content, err := os.ReadFile(filepath.Join(src, name))
		if err != nil {
			return err
		}
		files[name] = content
	}
	return nil
}

// inlineReload puts reload.ts into the pages. A function wraps it, so that its names do not become global.
func inlineReload(files map[string][]byte, src string) error {
	source, err := os.ReadFile(filepath.Join(src, "reload.ts"))
	if err != nil {
		return err
	}
	result := api.Transform(string(source), api.TransformOptions{
		Loader: api.LoaderTS, Format: api.FormatIIFE, Target: api.ES2022,
		MinifyWhitespace: true, MinifyIdentifiers: true, MinifySyntax: true,
	})
	for _, page := range pages {
		files[page] = bytes.Replace(files[page], []byte("RELOAD"), bytes.TrimSpace(result.Code), 1)
	}
	return failure(result.Errors)
}

// named matches the files that a page refers to.
var named = regexp.MustCompile(`(?:href|src)="(/[^"]+)"`)

// finishWorker tells the service worker which files make up each page that opens offline. The board needs a
// network anyway.
func finishWorker(files map[string][]byte) error {
	lists := make(map[string][]string)
	for path, page := range map[string]string{"/": "index.html", "/kiosk": "kiosk.html"} {
		lists[path] = []string{path}
		for _, match := range named.FindAllSubmatch(files[page], -1) {
			lists[path] = append(lists[path], string(match[1]))
		}
	}
	list, err := json.Marshal(lists, json.Deterministic(true))
	if err != nil {
		return err
	}
	worker := bytes.Replace(files["sw.js"], []byte("FILES"), list, 1)
	result := api.Transform(string(worker), api.TransformOptions{MinifyWhitespace: true, MinifySyntax: true})
	files["sw.js"] = result.Code
	return failure(result.Errors)
}

// hashedName matches the name of an asset, and has the parts before and after its hash as groups.
var hashedName = regexp.MustCompile(`^(.+)-[A-Z0-9]{8}(\.\w+)$`)

// addAsset stores an asset under its name without the hash, and returns that name. Git stores a changed file as a difference
// only if its name stays the same. The node serves the asset under its hashed name, which it finds in addresses.
func addAsset(files map[string][]byte, addresses map[string]string, asset api.OutputFile) (name string, err error) {
	hashed := filepath.Base(asset.Path)
	name = hashedName.ReplaceAllString(hashed, "$1$2")
	if other, taken := addresses[name]; taken {
		return "", fmt.Errorf("the assets %s and %s would both be stored as %s: give one of them another name", other, hashed, name)
	}
	addresses[name] = hashed
	files["assets/"+name] = asset.Contents
	return name, nil
}
