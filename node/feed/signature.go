package feed

import (
	"cmp"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"
)

const standardPrefix = "whsec_"

// NewSecret returns a random secret in the form that Standard Webhooks libraries take. The letters and digits after its
// prefix are valid base64.
func NewSecret() string { return standardPrefix + (rand.Text() + rand.Text())[:52] }

// sign sets the signature headers, both Punchclock's own and those of Standard Webhooks. While a secret is being rotated,
// the standard header carries a signature for each secret. Punchclock's header has room for only one, so it keeps using
// the old secret until the overlap ends.
func (w *Webhook) sign(h http.Header, id string, at time.Time, body []byte) {
	h.Set(DeliveryHeader, id)
	h.Set(SignatureHeader, Sign(cmp.Or(w.OldSecret, w.Secret), at, body))

	// Dots in the id are escaped, because dots separate the signed parts.
	id = strings.ReplaceAll(id, ".", "%2E")
	seconds := strconv.FormatInt(at.Unix(), 10)
	signed := fmt.Appendf(nil, "%s.%s.%s", id, seconds, body)
	signatures := signStandard(w.Secret, signed)
	if w.OldSecret != "" {
		signatures += " " + signStandard(w.OldSecret, signed)
	}
	h.Set("Webhook-Id", id)
	h.Set("Webhook-Timestamp", seconds)
	h.Set("Webhook-Signature", signatures)
}

// signStandard returns a signature in the format of Standard Webhooks. A secret that is not in the standard's form is
// used as the key unchanged.
func signStandard(secret string, signed []byte) string {
	encoded, standard := strings.CutPrefix(secret, standardPrefix)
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

// Verify checks a signature and its age. Receivers in Go may use it.
func Verify(secret, signature string, body []byte, now time.Time, tolerance time.Duration) error {
	rest, ok := strings.CutPrefix(signature, "t=")
	seconds, _, found := strings.Cut(rest, ",")
	n, err := strconv.ParseInt(seconds, 10, 64)
	if !ok || !found || err != nil {
		return errors.New("the signature is not of the form t=SECONDS,v1=HEX")
	}
	at := time.Unix(n, 0)
	if age := now.Sub(at); age > tolerance || age < -tolerance {
		return fmt.Errorf("the signature is %s old, more than %s", age.Round(time.Second), tolerance)
	}
	if !hmac.Equal([]byte(Sign(secret, at, body)), []byte(signature)) {
		return errors.New("the signature does not fit the body and the secret")
	}
	return nil
}
