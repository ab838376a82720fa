package auth

import (
	"encoding/base64"
	"encoding/json/v2"
	"strings"

	"github.com/punchclock/punchclock/node/punch"
)

// Unverified is the prefix of a company that a token claims, see CompanyHint. No id of a company has a space.
const Unverified = "unverified "

// CompanyHint returns the company of a token without verifying its signature, which costs more than all the rest of a
// refused request. The hint only decides whose share of a busy node the request uses.
//
// For a token that was verified before, the hint is its company. For an unverified token it is the claimed company with
// the prefix Unverified, so that forged tokens cannot use up the share of a company whose tokens are known. It is "" if
// the token claims no valid company.
func (v *Verifier) CompanyHint(token string) string {
	if checkLength(token) != nil {
		return ""
	}
	if got, ok := v.cached(digestOf(token)); ok {
		return got.identity.Company
	}
	if p := v.providers.of(token); p != nil && p.Company != "" {
		return Unverified + p.Company
	}
	_, rest, _ := strings.Cut(token, ".")
	payload, _, ok := strings.Cut(rest, ".")
	if !ok {
		return ""
	}
	raw, err := base64.RawURLEncoding.DecodeString(payload)
	if err != nil {
		return ""
	}
	var claim struct {
		Company string `json:"company"`
	}
	if json.Unmarshal(raw, &claim) != nil || !punch.ValidCompany(claim.Company) { // operators see the hint in a terminal
		return ""
	}
	return Unverified + claim.Company
}
