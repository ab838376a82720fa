// Package zone is the one table of time zones that this project uses. The table is part of the binary, and an operator
// can supply a newer one.
//
// The standard library prefers the host's table. Because hosts have different versions of it, two nodes could store
// different offsets for the same company. Hosts also know names that mean something else on each machine, such as
// localtime. Therefore no other package may call time.LoadLocation.
package zone

import (
	"time"
)

// Version returns the release of the IANA time zone database in the table, such as 2026a.
func Version() string { return Current().Version }

// Load returns the location with exactly this name in the table, such as Europe/Berlin. Calls with the same name return
// the same pointer, so locations can be compared with ==.
func Load(name string) (*time.Location, error) { return Current().Load(name) }
