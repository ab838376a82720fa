// Package bearer reads the claims of a token, and forms its subject. It does not verify the token; package auth does that.
package bearer

import (
	"encoding/base64"
	"encoding/json/v2"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

// Company returns the company in a token, or "". It keeps a device from sending the punches of one company under the
// token of another by mistake.
func Company(token string) string {
	var claims struct {
		Company string `json:"company"`
	}
	if !readClaims(token, &claims) || !punch.ValidCompany(claims.Company) {
		return ""
	}
	return claims.Company
}

// IssuedAt returns the second in which a token was signed, or the zero time if the token does not say.
func IssuedAt(token string) time.Time {
	var claims struct {
		Seconds float64 `json:"iat"`
	}
	if !readClaims(token, &claims) || claims.Seconds == 0 {
		return time.Time{}
	}
	return time.Unix(int64(claims.Seconds), 0)
}

func readClaims(token string, claims any) bool {
	parts := strings.Split(token, ".")
	if len(parts) != 3 {
		return false
	}
	payload, err := base64.RawURLEncoding.DecodeString(parts[1])
	return err == nil && json.Unmarshal(payload, claims) == nil
}
