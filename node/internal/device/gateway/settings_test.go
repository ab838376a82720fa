package gateway_test

import (
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/device/gateway"
)

func TestSettingsNameTheirMistake(t *testing.T) {
	for text, want := range map[string]string{
		"{A: {zone: Europe/Berlin, secret: k4Hd82mPq1}}":                                                       "",
		"{0316144680030: {zone: Asia/Kolkata, from: 10.1.0.0/16, repeated-hour: first, options: {Delay: 10}}}": "",
		"{A: {zon: UTC, secret: k4Hd82mPq1}}":                                                                  "A: yaml: construct errors: line 1: field zon not found",
		"[A]":                                                                                                  "must map each terminal's serial number",
		"A: {zone: UTC, from: 10.0.0.1}\n---\nB: {zone: UTC, from: 10.0.0.2}":                                  "---",
		"{}":                        "terminals: at least one",
		"{A: {secret: k4Hd82mPq1}}": "terminals: A: zone: is needed",
		"{A: {zone: Berlin, secret: k4Hd82mPq1}}":                     "terminals: A: zone: ",
		"{A: {zone: UTC}}":                                            "terminals: A: secret: is needed",
		"{A: {zone: UTC, secret: short}}":                             "terminals: A: secret: must have at least 8",
		"{A: {zone: UTC, secret: a/b/c/d/e}}":                         "terminals: A: secret: ",
		"{A: {zone: UTC, from: gate}}":                                "terminals: A: from: ",
		"{A: {zone: UTC, from: 10.0.0.1, repeated-hour: third}}":      "terminals: A: repeated-hour: ",
		"{A: {zone: UTC, from: 10.0.0.1, options: {A: \"1\\nB=2\"}}}": "terminals: A: options: ",
		"{../A: {zone: UTC, from: 10.0.0.1}}":                         "terminals: ../A: ",
	} {
		cfg := gateway.Config{Company: "acme", Folder: "f"}
		err := cfg.Terminals.UnmarshalText([]byte(text))
		if err == nil {
			err = cfg.Validate()
		}
		if (want == "" && err != nil) || (want != "" && (err == nil || !strings.Contains(err.Error(), want))) {
			t.Errorf("%s: %v, want %q", text, err, want)
		}
	}
	cfg := gateway.Config{Company: "acme", Folder: "f", CertFile: "cert.pem", Terminals: gateway.Terminals{"A": {Zone: "UTC", From: "::1"}}}
	if err := cfg.Validate(); err == nil || !strings.Contains(err.Error(), "key-file") {
		t.Errorf("a certificate without a key: %v", err)
	}
}
