// Package signin lets people sign in again without help: with a code by e-mail, a passkey, a recovery code, or from
// another device. It has no SQL.
//
// Every one of these ways ends in a Ticket, which is an ordinary one-time code. So all sessions begin, are cached and end
// in the same way. A ticket's code is derived from the secret that the person presented,
// which makes a repeated request harmless and lets each secret begin only one session.
//
// The tables of signing in are GLOBAL on CockroachDB, where each commit to them takes most of a second. So a passkey's
// challenge is signed instead of stored, and a device can have its ticket redeemed in the commit that stores the ticket
// (see Arrival). A sign-in then needs one such commit, and one more for a code by e-mail.
package signin

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base32"
	"encoding/base64"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/punch"
)

// The limits of signing in. The limits on e-mails apply to each address, across all nodes.
const (
	TicketValid    = 5 * time.Minute
	ChallengeValid = 15 * time.Minute
	MailsAtOnce    = 3 // within ChallengeValid
	MailsPerDay    = 10
	MaxCompanies   = 20 // of one address
	maxPasskeys    = 10
	mailGuesses    = 5
	recoveryCodes  = 8
)

// The kinds of credentials. The values are stored.
const (
	Passkey  = "passkey"
	Recovery = "recovery"
)

// Refused is the response to every secret that is not accepted. It is the same for all causes, so that it reveals none.
func Refused() error {
	return punch.Errorf(punch.NotFound, "this code or passkey is wrong, already used or expired; ask for a new one")
}

// Ticket is a one-time code, and whom it signs in. The API calls it an offer.
type Ticket struct {
	Code        string      `json:"code"`
	Company     string      `json:"company"`
	CompanyName string      `json:"company_name"`
	Subject     string      `json:"subject"`
	Name        string      `json:"name"`
	Role        auth.Role   `json:"role"`
	Roles       []auth.Role `json:"roles"`
}

// Caller is a person who manages their own devices and credentials.
type Caller struct {
	access.Actor
	Token string // the digest of a session's token; empty for a link or a provider's token
}

// Account is what a caller may see of their own devices and credentials.
type Account struct {
	Name            string   `json:"name"`
	CompanyName     string   `json:"company_name"`
	Email           string   `json:"email,omitempty"`
	EmailConfirmed  bool     `json:"email_confirmed"`
	CanAdd          bool     `json:"can_add"`
	Limited         bool     `json:"limited"`
	FewerRoles      bool     `json:"fewer_roles"`
	RequireProvider bool     `json:"require_provider"`
	RecoveryCodes   int      `json:"recovery_codes"`
	Devices         []Device `json:"devices"`
	Passkeys        []Key    `json:"passkeys"`
}

// Device is a session.
type Device struct {
	ID       string    `json:"id"`
	Platform string    `json:"device,omitempty"`
	Current  bool      `json:"current"`
	SignedIn time.Time `json:"signed_in_at"`
	Ends     time.Time `json:"ends_at"`
}

// Key is a passkey in a list.
type Key struct {
	ID       string    `json:"id"`
	Platform string    `json:"device,omitempty"`
	MadeAt   time.Time `json:"made_at"`
	Document string    `json:"-"`
}

// Credential is a passkey or a recovery code. Document holds the public key of a passkey, or the digest of the ticket that
// a recovery code leads to.
type Credential struct {
	Digest, Company, Subject, Platform, Document string
	// Spends is the digest of the signed challenge with which a passkey was just presented, and otherwise empty.
	// OfferToCredential stores it with the ticket, and refuses a challenge that is already stored.
	Spends string
}

// Arrival describes a device that wants its session at once. If a sign-in leads to only one company, its ticket is then
// redeemed for the device's token. POST /v1/session with that code and token only repeats the result. With
// the zero value, no ticket is redeemed.
type Arrival struct {
	Token    string // a digest
	Platform string
}

// Challenge is a sign-in that has begun. Address is a digest, and empty for a passkey.
type Challenge struct{ Digest, Address, Answer string }

// Holders are the people of a company who have had an address.
type Holders struct {
	Company   string
	Employees []string
	Suspended bool
}

// Store is what a Service needs of the database. Its methods return Refused for whatever they do not find.
type Store interface {
	// ChallengeKey returns the deployment's key for signing challenges, and creates it on first use.
	ChallengeKey(ctx context.Context) (string, error)
	// PreviewCode returns the ticket of a code that is unused, or that the arriving device has redeemed.
	PreviewCode(ctx context.Context, code string, arrival Arrival) (Ticket, error)
	// AddChallenge stores a challenge, within the limits on e-mails. It returns false if an earlier request has already
	// stored the challenge.
	AddChallenge(ctx context.Context, c Challenge) (bool, error)
	// TryChallenge uses up one of a challenge's tries, unless the answer is right.
	TryChallenge(ctx context.Context, digest, answer string, tries int) (Challenge, error)
	PruneChallenges(ctx context.Context) error

	// IndexAddresses makes the addresses that have changed since a time known to HoldersOf.
	IndexAddresses(ctx context.Context, home string, since time.Time, owns func(company string) bool) error
	// HoldersOf reads the index of addresses, which is only a hint. CheckAddress and OfferToAddress check the roster.
	HoldersOf(ctx context.Context, address string) ([]Holders, error)
	CheckAddress(ctx context.Context, h Holders, address string) error
	OfferToAddress(ctx context.Context, h Holders, address, code string, arrival Arrival) (Ticket, error)
	FindCredential(ctx context.Context, digest string) (Credential, error)
	OfferToCredential(ctx context.Context, c Credential, code string, arrival Arrival) (Ticket, error)

	OwnAccount(ctx context.Context, by Caller) (Account, error)
	AddDeviceCode(ctx context.Context, by Caller, code string) error
	// AddCredentials adds a passkey, or replaces the recovery codes.
	AddCredentials(ctx context.Context, by Caller, kind string, list []Credential) error
	// RemoveOwn signs out one of the caller's devices, or removes one of the caller's passkeys.
	RemoveOwn(ctx context.Context, by Caller, id string) error
	ConfirmAddress(ctx context.Context, by Caller, email string) error
	RequireProvider(ctx context.Context, by Caller, required bool) error
}

// Digest returns what is stored of a secret or an address. The first part keeps different uses apart.
func Digest(parts ...string) string {
	sum := sha256.Sum256([]byte(strings.Join(parts, "\x00")))
	return base64.RawURLEncoding.EncodeToString(sum[:])
}

// AddressDigest takes an address in lower case, as the roster stores it.
func AddressDigest(email string) string { return Digest("address", email) }

// letters is the alphabet of one-time codes.
var letters = base32.NewEncoding("0123456789ABCDEFGHJKMNPQRSTVWXYZ")

// derive hashes a secret into a code that has the given number of groups of four letters.
func derive(groups int, secret ...string) string {
	sum := sha256.Sum256([]byte("code\x00" + strings.Join(secret, "\x00")))
	text := letters.EncodeToString(sum[:])
	parts := make([]string, groups)
	for i := range parts {
		parts[i] = text[4*i : 4*i+4]
	}
	return strings.Join(parts, "-")
}

func ticketCode(secret ...string) string { return derive(3, secret...) }

// newRecoveryCode returns a random code. It has 100 bits, because a recovery code never expires.
func newRecoveryCode() string { return derive(5, rand.Text()) }
