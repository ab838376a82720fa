package signin

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/go-webauthn/webauthn/protocol"
	"github.com/go-webauthn/webauthn/webauthn"
	"golang.org/x/net/publicsuffix"

	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/punch"
)

// Party is the WebAuthn relying party: passkeys belong to Domain, and are accepted from Origins.
type Party struct {
	Domain  string
	Origins []string
}

// PartyOf returns the relying party for a deployment's URLs. If domain is empty, it uses the common parent domain of the
// URLs. It leaves out a first label that is the node's region, so that passkeys keep working once a second region is
// added.
func PartyOf(domain, region string, urls []string) (Party, error) {
	p := Party{Domain: strings.ToLower(domain)}
	for _, text := range urls {
		u, err := url.Parse(strings.ToLower(text))
		if err != nil || u.Host == "" || net.ParseIP(u.Hostname()) != nil {
			continue
		}
		if domain == "" && p.Origins == nil {
			p.Domain = strings.TrimPrefix(u.Hostname(), region+".")
		}
		within := func() bool { return strings.HasSuffix("."+u.Hostname(), "."+p.Domain) }
		for domain == "" && p.Domain != "" && !within() {
			_, p.Domain, _ = strings.Cut(p.Domain, ".")
		}
		if within() {
			p.Origins = append(p.Origins, u.Scheme+"://"+u.Host)
		}
	}
	suffix, _ := publicsuffix.PublicSuffix(p.Domain)
	if _, err := p.open(); err == nil && (suffix != p.Domain || p.Domain == "localhost") {
		return p, nil
	}
	if domain != "" {
		return Party{}, fmt.Errorf("%q must be the host of --public-url or --public-origins, or a domain of yours above it", domain)
	}
	return Party{}, nil
}

func (p Party) open() (*webauthn.WebAuthn, error) {
	return webauthn.New(&webauthn.Config{
		RPID: p.Domain, RPDisplayName: "Punchclock", RPOrigins: p.Origins,
		AuthenticatorSelection: protocol.AuthenticatorSelection{
			ResidentKey: protocol.ResidentKeyRequirementRequired, RequireResidentKey: new(true), UserVerification: protocol.VerificationRequired,
		},
	})
}

// holder implements webauthn.User.
type holder struct {
	id   []byte
	name string
	keys []webauthn.Credential
}

func (h holder) WebAuthnID() []byte                         { return h.id }
func (h holder) WebAuthnName() string                       { return h.name }
func (h holder) WebAuthnDisplayName() string                { return h.name }
func (h holder) WebAuthnCredentials() []webauthn.Credential { return h.keys }

func noPasskeys() error {
	return punch.Errorf(punch.NotFound, "this deployment has no domain for passkeys; see --passkey-domain")
}

// keep stores the state of a WebAuthn ceremony in the database, so that any node can finish it, and returns the options
// as JSON. purpose is part of the key, which keeps another session from finishing the ceremony.
func (s *Service) keep(ctx context.Context, purpose string, options any, ceremony *webauthn.SessionData) ([]byte, error) {
	state, err := json.Marshal(ceremony)
	if err == nil {
		_, err = s.AddChallenge(ctx, Challenge{Digest: Digest(purpose, ceremony.Challenge), Answer: string(state)})
	}
	if err != nil {
		return nil, err
	}
	return json.Marshal(options)
}

func (s *Service) resume(ctx context.Context, purpose, challenge string) (ceremony webauthn.SessionData, err error) {
	if s.party == nil {
		return ceremony, noPasskeys()
	}
	c, err := s.TryChallenge(ctx, Digest(purpose, challenge), "", 1)
	if err == nil {
		err = json.Unmarshal([]byte(c.Answer), &ceremony)
	}
	return ceremony, err
}

// CheckNewPasskey returns an error if the caller cannot add a passkey.
func (a Account) CheckNewPasskey() error {
	switch {
	case !a.CanAdd:
		return punch.Errorf(punch.Forbidden, "this sign-in cannot add a passkey; ask for an invitation")
	case len(a.Passkeys) >= maxPasskeys:
		return punch.Errorf(punch.Conflict, "you have %d passkeys, which is the limit; remove one first", maxPasskeys)
	}
	return nil
}

// BeginRegistration returns the options of navigator.credentials.create as JSON.
func (s *Service) BeginRegistration(ctx context.Context, by Caller) ([]byte, error) {
	if s.party == nil {
		return nil, noPasskeys()
	}
	a, err := s.OwnAccount(ctx, by)
	if err != nil {
		return nil, err
	}
	// An authenticator overwrites its existing passkey for the same user id. So every check that could refuse the new
	// passkey must come before the browser creates it.
	if err := a.CheckNewPasskey(); err != nil {
		return nil, err
	}

	known := make(webauthn.Credentials, len(a.Passkeys))
	for i, key := range a.Passkeys {
		if err := json.Unmarshal([]byte(key.Document), &known[i]); err != nil {
			return nil, err
		}
	}

	h := holder{id: []byte(Digest("holder", by.Company, by.Person(), strconv.FormatBool(a.Limited))), name: a.Name + " (" + a.CompanyName + ")"}
	options, ceremony, err := s.party.BeginRegistration(h, webauthn.WithExclusions(known.CredentialDescriptors()))
	if err != nil {
		return nil, err
	}
	return s.keep(ctx, "registration "+by.Token, options, ceremony)
}

// Register stores the passkey that the browser has made.
func (s *Service) Register(ctx context.Context, by Caller, response []byte, platform string) error {
	made, err := protocol.ParseCredentialCreationResponseBytes(response)
	if err != nil {
		return punch.InvalidField("credential", "must be the JSON of a new PublicKeyCredential: %v", err)
	}
	ceremony, err := s.resume(ctx, "registration "+by.Token, made.Response.CollectedClientData.Challenge)
	if err != nil {
		return err
	}
	h := holder{id: ceremony.UserID}
	key, err := s.party.CreateCredential(h, ceremony, made)
	if err != nil {
		return punch.InvalidField("credential", "was not accepted: %v", err)
	}
	key.Attestation = webauthn.CredentialAttestation{} // large, and never checked again
	document, err := json.Marshal(key)
	if err != nil {
		return err
	}
	digest := Digest(Passkey, string(h.WebAuthnID()), string(key.ID))
	return s.AddCredentials(ctx, by, Passkey, []Credential{{Digest: digest, Platform: platform, Document: string(document)}})
}

// BeginPasskey returns the options of navigator.credentials.get as JSON. The options do not name a user.
func (s *Service) BeginPasskey(ctx context.Context) ([]byte, error) {
	if s.party == nil {
		return nil, noPasskeys()
	}
	key, err := s.Store.ChallengeKey(ctx)
	if err != nil {
		return nil, err
	}
	options, _, err := s.party.BeginDiscoverableLogin(webauthn.WithChallenge(newChallenge(key, time.Now())))
	if err != nil {
		return nil, err
	}
	return json.Marshal(options)
}

// resumeAssertion returns the ceremony that began with a challenge. For a signed challenge it also returns the value for
// Credential.Spends. During an upgrade, nodes of 0.7 store their challenges instead, and such a one is spent here.
func (s *Service) resumeAssertion(ctx context.Context, text string) (ceremony webauthn.SessionData, spends string, err error) {
	challenge, err := base64.RawURLEncoding.DecodeString(text)
	if err != nil || len(challenge) != challengeBytes || s.party == nil {
		ceremony, err = s.resume(ctx, "assertion", text)
		return ceremony, "", err
	}
	key, err := s.Store.ChallengeKey(ctx)
	if err != nil {
		return ceremony, "", err
	}
	if !isOpen(challenge, key, time.Now()) {
		return ceremony, "", Refused()
	}
	_, begun, err := s.party.BeginDiscoverableLogin(webauthn.WithChallenge(challenge))
	if err != nil {
		return ceremony, "", err
	}
	return *begun, Digest("spent", string(challenge)), nil
}

// ByPasskey checks an assertion. It keeps no signature counter, because synced passkeys have none.
func (s *Service) ByPasskey(ctx context.Context, response []byte, arrival Arrival) (Ticket, error) {
	signed, err := protocol.ParseCredentialRequestResponseBytes(response)
	if err != nil {
		return Ticket{}, punch.InvalidField("credential", "must be the JSON of a PublicKeyCredential: %v", err)
	}
	ceremony, spends, err := s.resumeAssertion(ctx, signed.Response.CollectedClientData.Challenge)
	if err != nil {
		return Ticket{}, err
	}

	c, err := s.FindCredential(ctx, Digest(Passkey, string(signed.Response.UserHandle), string(signed.RawID)))
	if err != nil {
		return Ticket{}, err
	}
	h := holder{id: signed.Response.UserHandle, keys: make([]webauthn.Credential, 1)}
	if err := json.Unmarshal([]byte(c.Document), &h.keys[0]); err != nil {
		return Ticket{}, err
	}
	// The library refuses a passkey whose eligibility for backup has changed since it was registered, which happens with
	// some password managers. No rule here depends on that flag, and the signature covers it.
	h.keys[0].Flags.BackupEligible = signed.Response.AuthenticatorData.Flags.HasBackupEligible()
	if _, err := s.party.ValidateDiscoverableLogin(func(_, _ []byte) (webauthn.User, error) { return h, nil }, ceremony, signed); err != nil {
		// The response gives no reason, so the log is the only way to tell a faulty authenticator from a wrong origin.
		s.deps.Log.WarnContext(ctx, "sign-in: a passkey was refused", "company", c.Company, "platform", c.Platform, "error", err)
		return Ticket{}, Refused()
	}
	c.Spends = spends
	// The challenge is spent, so only the device that has got the session can repeat the request, by naming its token.
	code := enrol.NewCode()
	if arrival.Token != "" {
		code = ticketCode(signed.Response.CollectedClientData.Challenge, arrival.Token)
	}
	return s.unlessBegun(ctx, code, arrival, func() (Ticket, error) { return s.OfferToCredential(ctx, c, code, arrival) })
}
