package main

import (
	"path"
	"slices"

	"go.yaml.in/yaml/v4"
)

// These types hold the parts of an OpenAPI document that the reference shows. OpenAPI libraries load a document into maps,
// which lose the order in which its author explains operations and fields.

type contract struct {
	Info       struct{ Description string }
	Tags       []tag
	Paths      ordered[pathItem]
	Components struct {
		SecuritySchemes ordered[element] `yaml:"securitySchemes"`
		Schemas         map[string]*schema
		Headers         map[string]element
		Parameters      map[string]element
		Responses       map[string]element
		Examples        map[string]element
	}
}

type tag struct{ Name, Description string }

type pathItem struct {
	Parameters                          []element
	Get, Head, Post, Put, Patch, Delete *operation
}

type operation struct {
	ID                   string `yaml:"operationId"`
	Summary, Description string
	Tags                 []string
	Security             *[]any // empty, rather than nil, if the operation needs no token
	Parameters           []element
	RequestBody          *element `yaml:"requestBody"`
	Responses            ordered[element]
	Callbacks            ordered[ordered[pathItem]]

	method, path string
}

// element is a parameter, header, body, response, media type or example. They share most of their fields.
type element struct {
	Ref                        string `yaml:"$ref"`
	Name, In, Description      string
	Required                   bool
	Schema                     *schema
	Content, Headers, Examples ordered[element]
	Example, Value             any
}

type schema struct {
	Ref                       string `yaml:"$ref"`
	Type, Format, Description string
	Required                  []string
	Enum                      []any
	Properties                ordered[*schema]
	Items                     *schema
	Values                    *schema        `yaml:"additionalProperties"`
	AllOf                     []*schema      `yaml:"allOf"`
	AnyOf                     []*schema      `yaml:"anyOf"`
	OneOf                     []*schema      `yaml:"oneOf"`
	Keywords                  map[string]any `yaml:",inline"`
}

// UnmarshalYAML also accepts the booleans that additionalProperties may have in place of a schema.
func (s *schema) UnmarshalYAML(node *yaml.Node) error {
	if node.Kind == yaml.ScalarNode {
		return nil
	}
	type plain schema
	return node.Decode((*plain)(s))
}

// ordered is a YAML mapping in the order of the file.
type ordered[T any] []member[T]

type member[T any] struct {
	name  string
	value T
}

// UnmarshalYAML implements yaml.Unmarshaler.
func (o *ordered[T]) UnmarshalYAML(node *yaml.Node) error {
	for i := 0; i+1 < len(node.Content); i += 2 {
		if node.Content[i].Tag == "!!merge" {
			var inherited ordered[T]
			if err := node.Content[i+1].Decode(&inherited); err != nil {
				return err
			}
			*o = append(*o, inherited...)
			continue
		}
		next := member[T]{name: node.Content[i].Value}
		if err := node.Content[i+1].Decode(&next.value); err != nil {
			return err
		}
		*o = append(*o, next)
	}
	return nil
}

// resolve follows the element's reference, if it has one.
func (e element) resolve(components map[string]element) element {
	if e.Ref == "" {
		return e
	}
	return components[path.Base(e.Ref)]
}

// operationsOf lists the operations of the paths, each with the parameters that it inherits from its path.
func operationsOf(paths ordered[pathItem]) (list []operation) {
	for _, entry := range paths {
		item := entry.value
		methods := ordered[*operation]{
			{"GET", item.Get}, {"HEAD", item.Head}, {"POST", item.Post}, {"PUT", item.Put}, {"PATCH", item.Patch}, {"DELETE", item.Delete},
		}
		for _, method := range methods {
			if method.value == nil {
				continue
			}
			op := *method.value
			op.method = method.name
			op.path = entry.name
			op.Parameters = slices.Concat(item.Parameters, op.Parameters)
			list = append(list, op)
		}
	}
	return list
}
