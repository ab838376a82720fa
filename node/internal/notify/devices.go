package notify

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/internal/feed/webhooks"
	"github.com/punchclock/punchclock/node/internal/notify/webpush"
	"github.com/punchclock/punchclock/node/punch"
)

// MaxDevices bounds a person's devices, because each multiplies the requests that a notice causes.
const MaxDevices = 5

// Choice is how a person wants to be told at once. It is independent of her Preference for e-mail, except that she gets no
// e-mail at all after she has unsubscribed.
type Choice struct {
	// Devices has the name of a member that exports leave out.
	Devices []Device `json:"secret,omitempty"`
	// Mail asks for reminders by e-mail.
	Mail bool `json:"mail,omitzero"`
}

// Device is a browser that has subscribed.
type Device struct {
	webpush.Subscription
	Language string `json:"language,omitempty"`
	// Session is the digest of the session with which the subscription ends. It is empty for a link or a provider's token, and
	// the subscription then ends when the person is signed out everywhere after MadeAt.
	Session string    `json:"session,omitempty"`
	MadeAt  time.Time `json:"made_at"`
}

// ID names a device without revealing its endpoint.
func (d *Device) ID() string {
	sum := sha256.Sum256([]byte(d.Endpoint))
	return hex.EncodeToString(sum[:8])
}

// Check names the field that is wrong.
func (d *Device) Check() error {
	if err := webhooks.CheckURL("endpoint", d.Endpoint); err != nil {
		return err
	}
	if err := d.Keys.Check(); err != nil {
		return punch.InvalidField("keys", "%v", err)
	}
	if d.Language != "" && !slices.Contains(Languages, d.Language) {
		return punch.InvalidField("language", "must be one of %v", Languages)
	}
	return nil
}

// Add adds or renews a device. The oldest gives way if there are too many, because people do not unsubscribe lost phones.
func (c *Choice) Add(d Device) {
	c.Remove(d.ID())
	c.Devices = append(c.Devices, d)
	c.Devices = c.Devices[max(0, len(c.Devices)-MaxDevices):]
}

// Remove removes a device, if the person has it.
func (c *Choice) Remove(id string) {
	c.Devices = slices.DeleteFunc(c.Devices, func(d Device) bool { return d.ID() == id })
}
