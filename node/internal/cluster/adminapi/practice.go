package adminapi

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"github.com/punchclock/punchclock/region"
)

// practice sets one step of a practice evacuation, or ends the practice if the share is 0.
func (d Deps) practice(w http.ResponseWriter, r *http.Request) {
	var req shareRequest
	switch {
	case !decode(w, r, &req):
	case req.Share < 0 || req.Share > 100:
		answer(w, http.StatusBadRequest, Answer{Error: fmt.Sprintf("share: must be 0 to 100, is %d", req.Share)})
	case req.Share > 0 && (req.For <= 0 || req.For > time.Hour):
		answer(w, http.StatusBadRequest, Answer{Error: "for_nanoseconds: a step of a practice must end by itself within 1h"})
	default:
		d.set(w, r, region.Switch{Kind: region.Evacuation, Share: uint8(req.Share), Practice: true}, r.PathValue("region"), req.Request)
	}
}

// Practice evacuates a share of a region for a limited time. A share of 0 ends the practice. The node refuses it while an
// operator's own evacuation is in force. Even at 100 the region's nodes stay ready, so traffic can return immediately.
func (c Client) Practice(ctx context.Context, name string, share int, r Request) ([]region.Switch, error) {
	return c.set(ctx, http.MethodPut, "/regions/"+name+"/practice", shareRequest{Request: r, Share: share})
}
