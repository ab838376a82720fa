// Package monitoring holds rules for Prometheus, dashboards for Grafana and a configuration of OpenTelemetry's
// collector. The Go code lets tests and drills compare these files with running nodes. A node does not contain it.
package monitoring

import (
	"embed"
	"fmt"
	"io/fs"

	"go.yaml.in/yaml/v4"
)

// Files holds rules/*.yaml, dashboards/*.json and collector/*.yaml.
//
//go:embed rules/*.yaml dashboards/*.json collector/*.yaml
var Files embed.FS

// Rule is a recording or an alerting rule.
type Rule struct {
	File        string            `yaml:"-"`
	Record      string            `yaml:"record"`
	Alert       string            `yaml:"alert"`
	Expr        string            `yaml:"expr"`
	For         string            `yaml:"for"`
	Labels      map[string]string `yaml:"labels"`
	Annotations map[string]string `yaml:"annotations"`
}

// Rules returns all rules in the order of files and groups.
func Rules() (rules []Rule, err error) {
	files, err := fs.Glob(Files, "rules/*.yaml")
	if err != nil {
		return nil, err
	}
	for _, file := range files {
		content, err := Files.ReadFile(file)
		if err != nil {
			return nil, err
		}
		var doc struct {
			Groups []struct {
				Rules []Rule `yaml:"rules"`
			} `yaml:"groups"`
		}
		if err := yaml.Unmarshal(content, &doc); err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
		for _, g := range doc.Groups {
			for _, r := range g.Rules {
				r.File = file
				rules = append(rules, r)
			}
		}
	}
	return rules, nil
}
