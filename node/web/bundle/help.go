package main

import (
	"bytes"
	"fmt"
	"html/template"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	extensionast "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
)

// This file turns the users' manuals into the pages that a node serves below /help. They are built from the same Markdown
// that is read in the repository, so the two cannot differ. All paths here are relative to the root of the repository.

const (
	manualsFolder = "docs/using"
	contentsPage  = manualsFolder + "/README.md"
	// The reference is served too, because the manuals link to it for their limits and rare cases.
	referenceFolder = "docs/reference"
)

// helpPage is what the template help.html shows.
type helpPage struct {
	Title string
	Body  template.HTML
	Moved []movedSection
}

// helpBuilder adds the help pages and their pictures to the files of dist.
type helpBuilder struct {
	root     string
	layout   *template.Template
	markdown goldmark.Markdown
	files    map[string][]byte
	moved    map[string][]movedSection // by the address of the page that had them
}

// buildHelp replaces the template help.html in files with one page for each manual.
func buildHelp(root string, files map[string][]byte) error {
	layout, err := template.New("help").Parse(string(files["help.html"]))
	if err != nil {
		return err
	}
	delete(files, "help.html")
	markdown := goldmark.New(goldmark.WithExtensions(
		extension.NewTable(extension.WithTableCellAlignMethod(extension.TableCellAlignAttribute)), // the policy forbids inline styles
	), goldmark.WithParserOptions(parser.WithAutoHeadingID(), parser.WithHeadingAttribute()))
	builder := &helpBuilder{root: root, layout: layout, markdown: markdown, files: files, moved: movedSections()}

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
	document := b.markdown.Parser().Parse(text.NewReader(source))
	heading, ok := document.FirstChild().(*ast.Heading)
	if !ok {
		return fmt.Errorf("the page begins with a %s instead of its title", document.FirstChild().Kind())
	}
	if err := b.adapt(document, folder); err != nil {
		return err
	}
	var body, page bytes.Buffer
	if err := b.markdown.Renderer().Render(&body, source, document); err != nil {
		return err
	}
	content := helpPage{
		Title: string(heading.Lines().Value(source)),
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
func (b *helpBuilder) adapt(document ast.Node, folder string) error {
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
			return ast.WalkContinue, b.addPicture(n, folder)
		case *extensionast.Table:
			n.SetAttributeString("tabindex", "0") // a wide table scrolls, which must be possible by keyboard
		}
		return ast.WalkContinue, nil
	})
	for _, link := range links {
		if served := redirect(link, folder); !served && folder == manualsFolder {
			return fmt.Errorf("it links to %s, which a reader of /help cannot open", link.Destination)
		}
	}
	return err
}

func (b *helpBuilder) addPicture(picture *ast.Image, folder string) error {
	file := path.Join(folder, string(picture.Destination))
	content, err := os.ReadFile(filepath.Join(b.root, file))
	if err != nil {
		return err
	}
	name := "help/" + path.Base(file)
	b.files[name] = content
	picture.Destination = []byte("/" + name)
	return nil
}

// redirect points a link at the served page. A node does not have the technical documentation, so a link to it becomes
// text that names the file, which the reader can pass on to whoever runs Punchclock.
func redirect(link *ast.Link, folder string) (served bool) {
	target, anchor, hasAnchor := strings.Cut(string(link.Destination), "#")
	if target == "" || path.IsAbs(target) || strings.Contains(target, "://") {
		return true
	}
	file := path.Join(folder, target)
	if address := addressOf(file); address != "" {
		if hasAnchor {
			address += "#" + anchor
		}
		link.Destination = []byte(address)
		return true
	}
	parent := link.Parent()
	for link.HasChildren() {
		parent.InsertBefore(parent, link, link.FirstChild())
	}
	parent.ReplaceChild(parent, link, ast.NewString([]byte(" ("+file+" in the technical documentation)")))
	return false
}
