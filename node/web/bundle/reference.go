package main

import (
	"bytes"
	"cmp"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"
)

// This file turns the OpenAPI document into help pages: an overview, a page for each tag, and a page of schemas. It writes
// Markdown, because the document's descriptions are Markdown already. Fields are lists instead of tables, because they nest,
// and because their descriptions may contain tables.

const (
	contractFile     = "node/internal/api/openapi.yaml"
	referenceAddress = "/help/api"
	schemasAddress   = referenceAddress + "/schemas"
)

func (b *helpBuilder) addReference() error {
	source, err := os.ReadFile(filepath.Join(b.root, contractFile))
	if err != nil {
		return err
	}
	reference, err := referencePages(source)
	if err != nil {
		return fmt.Errorf("%s: %w", contractFile, err)
	}
	for address, page := range reference {
		if page.err != nil {
			return fmt.Errorf("%s: %w", address, page.err)
		}
		if err := b.render(address, page.text.Bytes(), path.Dir(contractFile)); err != nil {
			return fmt.Errorf("%s: %w", address, err)
		}
	}
	return nil
}

// referencePages returns the pages of an OpenAPI document by their addresses.
func referencePages(source []byte) (map[string]*referencePage, error) {
	api := new(contract)
	if err := yaml.Unmarshal(source, api); err != nil {
		return nil, err
	}
	byTag := make(map[string][]operation)
	for _, op := range operationsOf(api.Paths) {
		if len(op.Tags) != 1 || !slices.ContainsFunc(api.Tags, func(t tag) bool { return t.Name == op.Tags[0] }) {
			return nil, fmt.Errorf("%s %s has the tags %v; give it one of the tags in base.yaml", op.method, op.path, op.Tags)
		}
		byTag[op.Tags[0]] = append(byTag[op.Tags[0]], op)
	}
	reference := map[string]*referencePage{referenceAddress: {api: api}, schemasAddress: {api: api}}
	reference[referenceAddress].overview()
	reference[schemasAddress].schemas()
	for _, subject := range api.Tags {
		page := &referencePage{api: api}
		page.subject(subject, byTag[subject.Name])
		reference[subject.address()] = page
	}
	return reference, nil
}

func (t tag) address() string { return referenceAddress + "/" + strings.ToLower(t.Name) }

// referencePage collects the Markdown of one page.
type referencePage struct {
	api  *contract
	text bytes.Buffer
	err  error
}

func (p *referencePage) line(format string, args ...any) { fmt.Fprintf(&p.text, format+"\n", args...) }

func (p *referencePage) paragraph(format string, args ...any) { p.line("\n"+format+"\n", args...) }

// item writes an entry of a nested list, with its description on a line of its own.
func (p *referencePage) item(depth int, title, description string) {
	description = strings.TrimSpace(description)
	switch {
	case strings.HasPrefix(description, "|"), strings.HasPrefix(description, "- "):
		title += "\n\n" + description
	case description != "":
		title += "  \n" + description
	}
	indent := strings.Repeat("  ", depth)
	p.line("%s- %s", indent, strings.ReplaceAll(title, "\n", "\n  "+indent))
}

func (p *referencePage) overview() {
	p.paragraph("# API reference")
	p.paragraph("These pages are built from the OpenAPI document at `/openapi.yaml`, from which you can also generate a client.")
	p.line("| Subject | Covers |\n|---|---|")
	for _, subject := range p.api.Tags {
		p.line("| [%s](%s) | %s |", subject.Name, subject.address(), subject.Description)
	}
	p.line("| [Schemas](%s) | The fields of all requests and responses. |", schemasAddress)
	p.paragraph("## Authentication")
	p.paragraph("Send `Authorization: Bearer TOKEN` with each request, unless its operation needs no token.")
	for _, scheme := range p.api.Components.SecuritySchemes {
		p.paragraph("%s", scheme.value.Description)
	}
	p.paragraph("## Conventions")
	p.paragraph("%s", p.api.Info.Description)
}

func (p *referencePage) schemas() {
	p.paragraph("# Schemas")
	p.paragraph("The types that the operations of the [API reference](%s) send and receive.", referenceAddress)
	for _, name := range slices.Sorted(maps.Keys(p.api.Components.Schemas)) {
		s := p.api.Components.Schemas[name]
		p.paragraph("## %s", name)
		p.paragraph("%s", s.Description)
		p.paragraph("Type: %s", s.summary())
		p.fields(0, s)
	}
}

func (p *referencePage) subject(subject tag, operations []operation) {
	p.paragraph("# API: %s", subject.Name)
	p.paragraph("%s The [API reference](%s) has the other subjects and the conventions.", subject.Description, referenceAddress)
	p.line("| Operation | Request |\n|---|---|")
	for _, op := range operations {
		p.line("| [%s](#%s) | `%s %s` |", op.Summary, op.ID, op.method, op.path)
	}
	for _, op := range operations {
		p.paragraph("## %s {#%s}", op.Summary, op.ID)
		p.operation(op)
	}
}

func (p *referencePage) operation(op operation) {
	p.paragraph("```\n%s %s\n```", op.method, op.path)
	p.paragraph("%s", op.Description)
	if op.Security != nil && len(*op.Security) == 0 {
		p.paragraph("This request needs no token.")
	}
	if len(op.Parameters) > 0 {
		p.paragraph("### Parameters")
	}
	for _, parameter := range op.Parameters {
		parameter = parameter.resolve(p.api.Components.Parameters)
		p.item(0, fieldTitle(parameter.Name, parameter.Schema, parameter.Required)+" · in the "+parameter.In, parameter.Description)
	}
	if op.RequestBody != nil {
		p.paragraph("### Request body")
		p.paragraph("%s", op.RequestBody.Description)
		p.content(0, op.RequestBody.Content)
	}
	p.paragraph("### Responses")
	for _, response := range op.Responses {
		p.response(response.name, response.value)
	}
	for _, callback := range op.Callbacks {
		for _, delivery := range operationsOf(callback.value) {
			p.paragraph("## Sent to your server: %s", cmp.Or(delivery.Summary, callback.name))
			p.operation(delivery)
		}
	}
}

// response writes a shared response in one line, because most operations repeat the same errors.
func (p *referencePage) response(status string, response element) {
	shared := response.Ref != ""
	response = response.resolve(p.api.Components.Responses)
	title := "**" + strings.Replace(status, "default", "Otherwise", 1) + "** "
	if shared && len(response.Content) > 0 {
		title += response.Content[0].value.Schema.summary() + " · "
	}
	p.item(0, title+strings.TrimSpace(response.Description), "")
	if shared {
		return
	}
	p.content(1, response.Content)
	for _, header := range response.Headers {
		p.item(1, "Header `"+header.name+"`: "+strings.TrimSpace(header.value.resolve(p.api.Components.Headers).Description), "")
	}
}

func (p *referencePage) content(depth int, content ordered[element]) {
	for _, entry := range content {
		media := entry.value
		p.item(depth, "`"+entry.name+"`: "+media.Schema.summary(), "")
		p.fields(depth+1, media.Schema)
		p.example(depth+1, "Example", media.Example)
		for _, example := range media.Examples {
			p.example(depth+1, "Example: "+example.name, example.value.resolve(p.api.Components.Examples).Value)
		}
	}
}

func (p *referencePage) example(depth int, title string, value any) {
	if value == nil {
		return
	}
	text, isText := value.(string)
	if !isText {
		encoded, err := json.Marshal(value, json.Deterministic(true), jsontext.WithIndent("  "))
		p.err = errors.Join(p.err, err)
		text = string(encoded)
	}
	p.item(depth, title, "```\n"+strings.TrimSpace(text)+"\n```")
}

// fields lists the properties that a schema declares in place. Those of a named schema are behind its link.
func (p *referencePage) fields(depth int, s *schema) {
	if s == nil {
		return
	}
	for _, field := range s.Properties {
		p.item(depth, fieldTitle(field.name, field.value, slices.Contains(s.Required, field.name)), field.value.Description)
		p.fields(depth+1, field.value)
	}
	for _, part := range append([]*schema{s.Items, s.Values}, s.AllOf...) {
		p.fields(depth, part)
	}
	for i, alternative := range slices.Concat(s.AnyOf, s.OneOf) {
		if len(alternative.Properties) > 0 {
			p.item(depth, fmt.Sprint("Alternative ", i+1), alternative.Description)
			p.fields(depth+1, alternative)
		}
	}
}

func fieldTitle(name string, s *schema, required bool) string {
	title := "**`" + name + "`** · " + s.summary()
	if required {
		title += " · *required*"
	}
	return title
}

// constraints are the keywords of a schema that the reference shows, each with its wording.
var constraints = ordered[string]{
	{"minimum", "at least %v"},
	{"maximum", "at most %v"},
	{"minLength", "length at least %v"},
	{"maxLength", "length at most %v"},
	{"minItems", "%v or more items"},
	{"maxItems", "at most %v items"},
	{"pattern", "matches `%v`"},
	{"nullable", "nullable: %v"},
	{"default", "`%v` by default"},
}

// summary describes a type and its constraints in one line.
func (s *schema) summary() string {
	if s == nil {
		return "any value"
	}
	parts := []string{s.typeName()}
	for _, constraint := range constraints {
		if value, has := s.Keywords[constraint.name]; has {
			parts = append(parts, fmt.Sprintf(constraint.value, value))
		}
	}
	return strings.Join(parts, ", ")
}

func (s *schema) typeName() string {
	switch {
	case s.Ref != "":
		name := path.Base(s.Ref)
		return fmt.Sprintf("[%s](%s#%s)", name, schemasAddress, strings.ToLower(name))
	case len(s.AllOf) > 0:
		return joinAs(s.AllOf, " and ", (*schema).summary)
	case len(s.AnyOf)+len(s.OneOf) > 0:
		return joinAs(slices.Concat(s.AnyOf, s.OneOf), " or ", (*schema).summary)
	case len(s.Enum) > 0:
		return joinAs(s.Enum, " or ", func(value any) string { return fmt.Sprintf("`%#v`", value) })
	case s.Items != nil:
		return "array of " + s.Items.summary()
	case s.Values != nil && (s.Values.Type != "" || s.Values.Ref != ""):
		return "map of " + s.Values.summary()
	case s.Format != "":
		return s.Type + " (" + s.Format + ")"
	}
	return cmp.Or(s.Type, "any value")
}

func joinAs[T any](values []T, separator string, describe func(T) string) string {
	texts := make([]string, len(values))
	for i, value := range values {
		texts[i] = describe(value)
	}
	return strings.Join(texts, separator)
}
