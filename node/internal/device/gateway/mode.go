package gateway

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"time"
)

var errAccessControl = errors.New("the terminal is in access-control mode and delivers no punches; " +
	"set its device type to T&A PUSH, or have attendance firmware installed")

// accessControlTable reports whether a table belongs to the access-control protocol and may hold punches.
func accessControlTable(table string) bool {
	return table == "RTLOG" || table == "TABLEDATA" || table == "TRANSACTION"
}

// hear counts a request as a sign of life, unless the terminal is in access-control mode. In that mode it keeps its
// punches, so heartbeats would make its employees appear absent. Polls look the same in both modes, so the recorded mode
// stays until a request proves the other one.
func (d *device) hear(ctx context.Context, method, action string, query map[string]string) {
	kind := strings.ToLower(query["devicetype"])
	table := ""
	if action == "cdata" && (method == http.MethodPost || query["data"] != "") {
		table = tableOf(query)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	switch {
	case kind == "acc" || action == "registry" || accessControlTable(table):
		if !d.accessControl {
			d.log.ErrorContext(ctx, "a terminal speaks the wrong protocol", "error", errAccessControl)
		}
		d.accessControl = true
		d.heard = time.Time{}
	case !d.accessControl || kind == "att" || table == "ATTLOG":
		d.accessControl = false
		d.heard = d.deps.Clock()
	}
}
