package cluster

import (
	"github.com/alecthomas/kong"

	"github.com/punchclock/punchclock/node/internal/config"
)

// CheckNodeFlags returns the error with which `punchclock node` would refuse these flags, without starting a node. It serves
// the tests outside the folder node, which cannot import the node's settings.
func CheckNodeFlags(flags ...string) error {
	var app struct {
		Settings kong.ConfigFlag
		Node     config.Node `cmd:""`
	}
	parser, err := kong.New(&app, config.Options()...)
	if err != nil {
		return err
	}
	if _, err := parser.Parse(append([]string{"node"}, flags...)); err != nil {
		return err
	}
	return app.Node.Validate()
}
