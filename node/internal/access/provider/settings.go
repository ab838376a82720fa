// Package provider talks to OpenID Connect identity providers: their settings, discovery and the code exchange. It
// verifies no signature and grants nothing; package auth does both.
package provider

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/internal/plumbing/yamltext"
	"github.com/punchclock/punchclock/node/punch"
)

// maxProviders is bounded because every node polls the issuer and the roster of each provider.
const maxProviders = 100

// Settings is one entry of --identity-providers. docs/integrating/identity-providers.md explains each key.
type Settings struct {
	ID       string `yaml:"-"`
	Issuer   string `yaml:"issuer"`
	Audience string `yaml:"audience"`

	Label      string            `yaml:"label"`
	Unlisted   bool              `yaml:"unlisted"`
	ClientID   string            `yaml:"client-id"`
	SecretFile string            `yaml:"client-secret-file"`
	ClientAuth string            `yaml:"client-auth"`
	Scope      string            `yaml:"scope"`
	Parameters map[string]string `yaml:"parameters"`

	Company       string            `yaml:"company"`
	CompanyClaim  string            `yaml:"company-claim"`
	SubjectClaim  string            `yaml:"subject-claim"`
	EmployeeClaim string            `yaml:"employee-claim"` // empty to match the e-mail address instead
	EmailClaim    string            `yaml:"email-claim"`
	VerifiedClaim string            `yaml:"email-verified-claim"`
	TrustEmail    bool              `yaml:"trust-email"`
	RolesClaim    string            `yaml:"roles-claim"`
	Roles         map[string]string `yaml:"roles"`
	TeamClaim     string            `yaml:"team-claim"`
	Require       map[string]string `yaml:"require"`

	plainHTTP bool
}

var validID = regexp.MustCompile(`^[a-z0-9][a-z0-9-]{0,39}$`)

// ValidID reports whether id can name a provider. It is then safe in a URL.
func ValidID(id string) bool { return validID.MatchString(id) }

// Parse reads a YAML map of ids to settings, fills in the defaults and sorts by id. plainHTTP allows http URLs.
func Parse(text string, plainHTTP bool) ([]Settings, error) {
	byID, err := yamltext.Map[Settings]([]byte(text))
	if err != nil {
		return nil, fmt.Errorf("must map each provider's id to its settings: %w", err)
	}
	if len(byID) > maxProviders {
		return nil, fmt.Errorf("has %d providers; the limit is %d", len(byID), maxProviders)
	}
	var list []Settings
	for _, id := range slices.Sorted(maps.Keys(byID)) {
		s := byID[id]
		s.ID = id
		s.plainHTTP = plainHTTP
		s.Audience = cmp.Or(s.Audience, s.ClientID)
		s.Scope = cmp.Or(s.Scope, "openid email")
		s.SubjectClaim = cmp.Or(s.SubjectClaim, "sub")
		s.TeamClaim = cmp.Or(s.TeamClaim, "team")
		s.EmailClaim = cmp.Or(s.EmailClaim, "email")
		s.VerifiedClaim = cmp.Or(s.VerifiedClaim, "email_verified")

		if err := s.checkClient(); err != nil {
			return nil, fmt.Errorf("%q: %w", id, err)
		}
		if err := s.checkClaims(); err != nil {
			return nil, fmt.Errorf("%q: %w", id, err)
		}
		for _, other := range list {
			if other.Issued(s.Issuer, []string{s.Audience}) {
				return nil, fmt.Errorf("%q and %q have the same issuer and audience; register a client for each", other.ID, id)
			}
		}
		list = append(list, s)
	}
	return list, nil
}

func (s *Settings) checkClient() error {
	switch {
	case !ValidID(s.ID):
		return errors.New("the id must be 1 to 40 lower-case letters, digits and dashes")
	case !s.secure(s.Issuer) || strings.Contains(s.Issuer, "?"):
		return fmt.Errorf("issuer must be an https URL without a query, is %q", s.Issuer)
	case s.ClientID == "" && (s.Audience == "" || s.SecretFile != ""):
		return errors.New("client-id is required")
	case !slices.Contains([]string{"", "basic", "post"}, s.ClientAuth):
		return fmt.Errorf("client-auth must be basic or post, is %q", s.ClientAuth)
	case !slices.Contains(strings.Fields(s.Scope), "openid"):
		return fmt.Errorf("scope must include openid, is %q", s.Scope)
	case len(s.Label) > 100:
		return errors.New("label must have at most 100 bytes")
	}
	for name := range strings.FieldsSeq("client_id client_secret scope redirect_uri response_type response_mode state nonce code_challenge code_challenge_method") {
		if _, set := s.Parameters[name]; set {
			return fmt.Errorf("parameters must not set %s", name)
		}
	}
	return nil
}

func (s *Settings) checkClaims() error {
	switch {
	case (s.Company == "") == (s.CompanyClaim == ""):
		return errors.New("set either company, or company-claim for an issuer that may speak for every company")
	case s.Company != "" && !punch.ValidCompany(s.Company):
		return fmt.Errorf("company %q is not a valid company id", s.Company)
	case s.Company == "" && s.EmployeeClaim == "":
		return errors.New("company-claim needs employee-claim; e-mail addresses are matched only within a fixed company")
	case len(s.Roles) > 0 && s.RolesClaim == "":
		return errors.New("roles needs roles-claim")
	}
	for value, role := range s.Roles {
		if !slices.Contains(s.Grantable(), role) {
			return fmt.Errorf("roles: %q maps to %q, but this provider can grant only %s", value, role, strings.Join(s.Grantable(), ", "))
		}
	}
	return nil
}

// Grantable lists the roles that the provider may give. Operators administer the whole deployment, so one company's
// provider cannot appoint them.
func (s *Settings) Grantable() []string {
	roles := []string{"employee", "kiosk", "manager", "payroll"}
	if s.Company == "" {
		roles = append(roles, "operator")
	}
	return roles
}

// Issued reports whether a token with these iss and aud claims belongs to this provider.
func (s *Settings) Issued(issuer string, audience []string) bool {
	if issuer == "accounts.google.com" { // Google documents both spellings
		issuer = "https://" + issuer
	}
	return issuer == s.Issuer && slices.Contains(audience, s.Audience)
}

func (s *Settings) secure(location string) bool {
	u, err := url.Parse(location)
	return err == nil && u.Host != "" && u.User == nil && u.Fragment == "" && (u.Scheme == "https" || (u.Scheme == "http" && s.plainHTTP))
}
