package main

import (
	"bytes"
	"fmt"
	"html/template"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	extensionast "github.com/yuin/goldmark/v2/extension/ast"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/renderer/html"
	"github.com/yuin/goldmark/v2/text"
)

// This file turns the users' manuals into the pages that a node serves below /help. They are built from the same Markdown
// that is read in the repository, so the two cannot differ. All paths here are relative to the root of the repository.

const (
	manualsFolder = "docs/using"
	contentsPage  = manualsFolder + "/README.md"
	// The reference is served too, because the manuals link to it for their limits and rare cases.
	referenceFolder = "docs/reference"
)

var (
	markdown = parser.New(parser.WithExtensions(extension.NewTableParser()), parser.WithAutoHeadingID(), parser.WithAttribute())
	// Cells are aligned by an attribute, because the content security policy forbids inline styles.
	toHTML = html.New(html.WithExtensions(extension.NewTableHTMLRenderer(extension.WithTableCellAlignMethod(extension.TableCellAlignAttribute))))
)

// helpPage is what the template help.html shows.
type helpPage struct {
	Title string
	Body  template.HTML
	Moved []movedSection
}

// helpBuilder adds the help pages and their pictures to the files of dist.
type helpBuilder struct {
	root   string
	layout *template.Template
	files  map[string][]byte
	moved  map[string][]movedSection // by the address of the page that had them
}

// buildHelp replaces the template help.html in files with one page for each manual.
func buildHelp(root string, files map[string][]byte) error {
	layout, err := template.New("help").Parse(string(files["help.html"]))
	if err != nil {
		return err
	}
	delete(files, "help.html")
	builder := &helpBuilder{root: root, layout: layout, files: files, moved: movedSections()}

	for _, folder := range []string{manualsFolder, referenceFolder} {
		entries, err := os.ReadDir(filepath.Join(root, folder))
		if err != nil {
			return err
		}
		for _, entry := range entries {
			manual := path.Join(folder, entry.Name())
			if err := builder.addPage(manual); err != nil {
				return fmt.Errorf("%s: %w", manual, err)
			}
		}
	}
	if err := builder.addReference(); err != nil {
		return err
	}
	return builder.addFormerPages()
}

// addressOf returns the path at which a node serves a file of the documentation, or "" if it does not serve that file.
func addressOf(file string) string {
	switch {
	case file == contentsPage:
		return "/help"
	case file == contractFile:
		return referenceAddress
	case path.Dir(file) == referenceFolder:
		return "/help/reference/" + strings.TrimSuffix(path.Base(file), ".md")
	case path.Dir(file) == manualsFolder:
		return "/help/" + strings.TrimSuffix(path.Base(file), ".md")
	}
	return ""
}

func (b *helpBuilder) addPage(manual string) error {
	source, err := os.ReadFile(filepath.Join(b.root, manual))
	if err != nil {
		return err
	}
	return b.render(addressOf(manual), source, path.Dir(manual))
}

// render adds a page at an address. Relative links in its Markdown start from the given folder.
func (b *helpBuilder) render(address string, source []byte, folder string) error {
	document := markdown.Parse(source)
	heading, ok := document.FirstChild().(*ast.Heading)
	if !ok {
		return fmt.Errorf("the page begins with a %s instead of its title", document.FirstChild().Kind())
	}
	if err := b.adapt(document, source, folder); err != nil {
		return err
	}
	var body, page bytes.Buffer
	if err := toHTML.Render(&body, source, document); err != nil {
		return err
	}
	content := helpPage{
		Title: text.NewLinesFromSegments(heading.Source()).Str(source),
		Body:  template.HTML(body.String()), //nolint:gosec // goldmark escapes all text, and leaves out raw HTML
		Moved: b.moved[address],
	}
	if err := b.layout.Execute(&page, content); err != nil {
		return err
	}
	b.files[strings.TrimPrefix(address, "/")+".html"] = page.Bytes()
	return nil
}

// adapt points the links and pictures of a manual in the given folder at what a node serves.
func (b *helpBuilder) adapt(document ast.Node, source []byte, folder string) error {
	// Links are changed after the walk, because some of them are taken out of the tree.
	var links []*ast.Link
	err := ast.Walk(document, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		if !entering {
			return ast.WalkContinue, nil
		}
		switch n := n.(type) {
		case *ast.Link:
			links = append(links, n)
		case *ast.Image:
			return ast.WalkContinue, b.addPicture(n, source, folder)
		case *extensionast.Table:
			n.SetAttribute("tabindex", text.NewMultiLineValue("0", text.IdentityDecoder)) // a wide table scrolls, which must be possible by keyboard
		}
		return ast.WalkContinue, nil
	})
	for _, link := range links {
		if served := redirect(link, source, folder); !served && folder == manualsFolder {
			return fmt.Errorf("it links to %s, which a reader of /help cannot open", link.Destination.Value(source))
		}
	}
	return err
}

func (b *helpBuilder) addPicture(picture *ast.Image, source []byte, folder string) error {
	file := path.Join(folder, picture.Destination.Value(source))
	content, err := os.ReadFile(filepath.Join(b.root, file)) //nolint:gosec // our own manual names the picture, when the pages are built
	if err != nil {
		return err
	}
	name := "help/" + path.Base(file)
	b.files[name] = content
	picture.Destination = text.NewSingleLineValue("/"+name, text.IdentityDecoder)
	return nil
}

// redirect points a link at the served page. A node does not have the technical documentation, so a link to it becomes
// text that names the file, which the reader can pass on to whoever runs Punchclock.
func redirect(link *ast.Link, source []byte, folder string) (served bool) {
	target, anchor, hasAnchor := strings.Cut(link.Destination.Value(source), "#")
	if target == "" || path.IsAbs(target) || strings.Contains(target, "://") {
		return true
	}
	file := path.Join(folder, target)
	if address := addressOf(file); address != "" {
		if hasAnchor {
			address += "#" + anchor
		}
		link.Destination = text.NewSingleLineValue(address, text.IdentityDecoder)
		return true
	}
	parent := link.Parent()
	for link.HasChildren() {
		parent.InsertBefore(link, link.FirstChild())
	}
	parent.ReplaceChild(link, ast.NewText(text.NewSingleLineValue(" ("+file+" in the technical documentation)", text.IdentityDecoder)))
	return false
}
