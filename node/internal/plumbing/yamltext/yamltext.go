// Package yamltext reads the YAML that operators write, and ignores no part of it.
package yamltext

import (
	"errors"

	"go.yaml.in/yaml/v4"
)

// Map reads a mapping, which is nil if the text is empty. It refuses a field that V lacks, and entries in a second document.
func Map[V any](text []byte) (first map[string]V, _ error) {
	var documents []map[string]V
	// The defaults of version 3 word a syntax error more plainly.
	if err := yaml.Load(text, &documents, yaml.WithV3Defaults(), yaml.WithAllDocuments(), yaml.WithKnownFields()); err != nil {
		return nil, err
	}
	for i, document := range documents {
		if i == 0 {
			first = document
		} else if len(document) > 0 {
			return nil, errors.New("a line with --- begins a second YAML document; remove that line, or the settings after it")
		}
	}
	return first, nil
}
