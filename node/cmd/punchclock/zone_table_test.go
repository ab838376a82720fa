package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestTheDoctorSaysWhenTheHostHasANewerZoneTable(t *testing.T) {
	for version, newer := range map[string]bool{"2025b": false, "2099a": true} {
		host := t.TempDir()
		if err := os.WriteFile(filepath.Join(host, "tzdata.zi"), []byte("# version "+version+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		if found := examineZoneTable(host); strings.Contains(found.Note, "newer table "+version) != newer || found.Wrong != "" {
			t.Errorf("the host has %s, and the doctor says %+v", version, found)
		}
	}
}
