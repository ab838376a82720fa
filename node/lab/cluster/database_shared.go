package cluster

import (
	"encoding/json/v2"
	"errors"
	"fmt"
	"path/filepath"

	"github.com/punchclock/punchclock/node/internal/plumbing/certs"
)

// ServerVariable names the environment variable in which a run of the tests shares its PostgreSQL server.
const ServerVariable = "PUNCHCLOCK_LAB_TEST_SERVER"

var errBorrowed = errors.New("others use this database server too: start one with StartDatabase to make it fail")

// Sibling returns another database on the same server, and does not create it. Its Stop does nothing, and it refuses to
// make the server fail.
func (d *Database) Sibling(name string) *Database {
	return &Database{
		Engine: d.Engine, Version: d.Version, Name: name,
		engine: d.engine, cfg: d.cfg, ws: d.ws, hosts: d.all(), borrowed: true,
	}
}

// sharedServer is what another process needs to reach a single PostgreSQL server.
type sharedServer struct {
	Version string `json:"version"`
	Addr    string `json:"addr"`
	Dir     string `json:"dir"`
}

// Share describes a single PostgreSQL server for Borrow in another process of the same account.
func (d *Database) Share() (string, error) {
	if d.Engine != Postgres {
		return "", fmt.Errorf("sharing a server of the engine %s: %w", d.Engine, errors.ErrUnsupported)
	}
	text, err := json.Marshal(sharedServer{Version: d.Version, Addr: d.addrs()[0], Dir: d.Dir()})
	return string(text), err
}

// Borrow returns a Sibling on the server that Share has described.
func Borrow(description string) (*Database, error) {
	var shared sharedServer
	if err := json.Unmarshal([]byte(description), &shared); err != nil {
		return nil, fmt.Errorf("%q does not describe a database server: %w", description, err)
	}
	return &Database{
		Engine: Postgres, Version: shared.Version, Name: DatabaseName,
		ws:       &workspace{dir: shared.Dir, certs: certs.Dir(filepath.Join(shared.Dir, "certs"))},
		hosts:    []*host{{addr: shared.Addr}},
		borrowed: true,
	}, nil
}
