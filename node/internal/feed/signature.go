package feed

import (
	"crypto/rand"
	"net/http"
	"time"

	"github.com/punchclock/punchclock/node/internal/feed/webhooks"
)

// NewSecret returns a random secret in the form that Standard Webhooks libraries take. The letters and digits after its
// prefix are valid base64.
func NewSecret() string { return webhooks.StandardPrefix + (rand.Text() + rand.Text())[:52] }

func (w *Webhook) sign(h http.Header, id string, at time.Time, body []byte) {
	webhooks.SetHeaders(h, webhooks.Secrets{Current: w.Secret, Old: w.OldSecret}, id, at, body)
}
