package main

import (
	"fmt"

	"github.com/punchclock/punchclock/node/internal/status"
	"github.com/punchclock/punchclock/node/internal/zone"
)

// zoneTableFlag is --zone-table. Every command has it, because many of them calculate days or read local times.
type zoneTableFlag string

func (folder zoneTableFlag) use() error {
	if folder == "" {
		return nil
	}
	table, err := zone.ReadFolder(string(folder))
	if err != nil {
		return fmt.Errorf("--zone-table: %w", err)
	}
	zone.Use(table)
	return nil
}

// examineZoneTable says whether the host has a newer table. That is only a note, because few updates concern any one
// deployment, and `doctor` is used to decide whether a node may start.
func examineZoneTable(hostFolder string) status.Finding {
	current := zone.Current().Version
	finding := status.Finding{Subject: "time zones", Note: current}
	if host, err := zone.VersionIn(hostFolder); err == nil && host > current {
		finding.Note += fmt.Sprintf(", but this host has the newer table %s: set --zone-table=%s, see docs/operations/time-zones.md", host, hostFolder)
	}
	return finding
}
