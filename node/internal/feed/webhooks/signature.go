package webhooks

import (
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"
)

// StandardPrefix begins a secret in the form of Standard Webhooks.
const StandardPrefix = "whsec_"

// Secrets sign a webhook's deliveries. Old is set only during the overlap after a rotation.
type Secrets struct{ Current, Old string }

// SetHeaders sets the headers of a delivery, with Punchclock's own signature and that of Standard Webhooks. While a secret is
// being rotated, the standard header carries a signature for each secret. Punchclock's header has room for only one, so it
// keeps using the old secret until the overlap ends.
func SetHeaders(h http.Header, secrets Secrets, id string, at time.Time, body []byte) {
	h.Set("Content-Type", "application/json")
	h.Set("User-Agent", "Punchclock")
	h.Set("Punchclock-Delivery", id)
	h.Set("Punchclock-Signature", Sign(cmp.Or(secrets.Old, secrets.Current), at, body))

	// Dots in the id are escaped, because dots separate the signed parts.
	id = strings.ReplaceAll(id, ".", "%2E")
	seconds := strconv.FormatInt(at.Unix(), 10)
	signed := fmt.Appendf(nil, "%s.%s.%s", id, seconds, body)
	signatures := signStandard(secrets.Current, signed)
	if secrets.Old != "" {
		signatures += " " + signStandard(secrets.Old, signed)
	}
	h.Set("Webhook-Id", id)
	h.Set("Webhook-Timestamp", seconds)
	h.Set("Webhook-Signature", signatures)
}

// signStandard returns a signature in the format of Standard Webhooks. A secret that is not in the standard's form is
// used as the key unchanged.
func signStandard(secret string, signed []byte) string {
	encoded, standard := strings.CutPrefix(secret, StandardPrefix)
	key, err := base64.StdEncoding.DecodeString(encoded)
	if !standard || err != nil {
		key = []byte(secret)
	}
	mac := hmac.New(sha256.New, key)
	_, _ = mac.Write(signed) // never fails
	return "v1," + base64.StdEncoding.EncodeToString(mac.Sum(nil))
}

// Sign returns the signature of a body at a time: t=SECONDS,v1=HEX of the HMAC-SHA256 over "SECONDS.BODY". The time is
// signed too, so a receiver can refuse a delivery that a third party repeats later.
func Sign(secret string, at time.Time, body []byte) string {
	seconds := strconv.FormatInt(at.Unix(), 10)
	mac := hmac.New(sha256.New, []byte(secret))
	_, _ = mac.Write([]byte(seconds + ".")) // never fails
	_, _ = mac.Write(body)
	return "t=" + seconds + ",v1=" + hex.EncodeToString(mac.Sum(nil))
}
