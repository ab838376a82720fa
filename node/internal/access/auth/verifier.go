package auth

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/maypok86/otter/v2"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"

	"github.com/punchclock/punchclock/node/internal/access/provider"
	"github.com/punchclock/punchclock/node/internal/plumbing/lookback"
	"github.com/punchclock/punchclock/node/internal/plumbing/tempo"
	"github.com/punchclock/punchclock/tracing"
)

// DefaultEmployeeClaim names the employee in the tokens of most issuers.
const DefaultEmployeeClaim = "sub"

// Config says which tokens are valid. JWKS, Issuer and Audience are required, unless Deps has Providers.
type Config struct {
	// JWKS is a file or an http(s) URL of a JSON Web Key Set (RFC 7517).
	JWKS     string
	Issuer   string // required "iss"
	Audience string // required among "aud"
	// EmployeeClaim is the claim that names the employee in the token of an employee. Empty is DefaultEmployeeClaim.
	EmployeeClaim string
	// CacheFile keeps the last good key set of a URL over restarts; empty for none.
	CacheFile string
	// Development accepts keys whose id starts with "dev-".
	Development bool
}

// Validate names each setting that is missing.
func (c *Config) Validate() error {
	var missing []error
	for _, setting := range []struct{ name, value string }{{"JWKS", c.JWKS}, {"issuer", c.Issuer}, {"audience", c.Audience}} {
		if setting.value == "" {
			missing = append(missing, fmt.Errorf("tokens: the %s is not set", setting.name))
		}
	}
	return errors.Join(missing...)
}

// Deps is what a Verifier works with.
type Deps struct {
	Log   *slog.Logger
	Meter metric.MeterProvider
	Clock func() time.Time
	// Sessions has the sessions of devices that have signed in by a code. With nil there are none.
	Sessions SessionStore
	// Keys lets a node on a new machine start while the issuer is down. It may be nil.
	Keys KeyStore
	// Providers are trusted beside the issuer of Config, each with its own keys.
	Providers []*provider.Provider
	// Accounts returns a company's people by lower-case e-mail address. Providers without an employee claim need it.
	Accounts func(ctx context.Context, company string) (map[string]Account, error)
	Tempo    tempo.Tempo
}

// cacheCapacity bounds the verified tokens in memory; each one takes a few hundred bytes. With more devices on one node the
// signatures are verified again, which costs CPU alone.
const cacheCapacity = 100_000

// verified is a token that passed. It is valid until it expires, and only with the key set that verified it. So a
// removed key stops working at the next refresh, however long its tokens would live.
type verified struct {
	identity   Identity
	expires    time.Time
	keys       *keyCache
	generation uint64
	// issued and person find the revocation of a signed token.
	issued time.Time
	person string
	// session says that sessionCache keeps the entry, and removes it when the session ends. No key verifies it.
	session bool
}

// Verifier verifies tokens. It is safe for concurrent use.
type Verifier struct {
	cfg       Config
	clock     func() time.Time
	keys      *keyCache
	providers *providerSet
	// sessions is nil without a store.
	sessions *sessionCache
	revoked  *revocations
	uses     *keyUses
	// tokens is keyed by the digest of each token, so a dump of the memory is no list of tokens.
	tokens *otter.Cache[[sha256.Size]byte, verified]

	fromCache, accepted, rejected *tracing.Counter
}

// New makes a Verifier. It verifies nothing before Start.
func New(cfg Config, deps Deps) (*Verifier, error) {
	if err := cfg.Validate(); err != nil && (cfg.JWKS != "" || len(deps.Providers) == 0) {
		return nil, err
	}
	cfg.EmployeeClaim = cmp.Or(cfg.EmployeeClaim, DefaultEmployeeClaim)
	tokens, err := otter.New(&otter.Options[[sha256.Size]byte, verified]{MaximumSize: cacheCapacity})
	if err != nil {
		return nil, fmt.Errorf("tokens: %w", err)
	}
	v := &Verifier{cfg: cfg, clock: deps.Clock, tokens: tokens, keys: newKeyCache(cfg, deps)}
	if deps.Sessions != nil {
		v.sessions = newSessionCache(deps.Sessions, deps)
		v.revoked = &revocations{store: deps.Sessions, changes: lookback.Cursor{FullEvery: rereadRevocations}}
		v.sessions.revoked = v.revoked
		v.uses = &keyUses{store: deps.Sessions, log: deps.Log, tempo: deps.Tempo}
		v.sessions.uses = v.uses
	}
	if v.providers, err = newProviderSet(cfg, deps, func(outcome string) { v.keys.count(outcome) }); err != nil {
		return nil, err
	}
	v.register(tracing.NewMeter(deps.Meter, "punchclock/auth"))
	return v, nil
}

// Start reads the keys and keeps them fresh until Close. It fails without any key, and for a development key that the
// configuration does not allow.
func (v *Verifier) Start(ctx context.Context) error {
	if err := v.revoked.follow(ctx, firstRevocationsTimeout); err != nil { // a restart must not bring revoked links back
		return fmt.Errorf("tokens: read the revocations: %w", err)
	}
	if v.cfg.JWKS != "" {
		if err := v.keys.start(ctx); err != nil {
			return err
		}
	}
	v.providers.start(ctx)
	if v.sessions != nil {
		v.sessions.start(ctx)
	}
	return nil
}

func (v *Verifier) register(meter tracing.Meter) {
	checked := meter.Counters("punchclock.auth.tokens", "{token}",
		"Tokens checked, by outcome: cached, verified or refused.")
	outcomeKey := attribute.Key("outcome")
	v.fromCache = checked.With(outcomeKey.String("cached"))
	v.accepted = checked.With(outcomeKey.String("verified"))
	v.rejected = checked.With(outcomeKey.String("refused"))
	refreshes := meter.Int64Counter("punchclock.auth.key_refreshes", "{refresh}",
		"Reads of the token keys, by outcome: read or failed.")
	v.keys.count = func(name string) {
		refreshes.Add(context.Background(), 1, metric.WithAttributes(outcomeKey.String(name)))
	}

	age := meter.Float64ObservableGauge("punchclock.auth.keys_age", "s",
		"Age of the token keys; missing until their source has answered.")
	meter.Observe(func(_ context.Context, o metric.Observer) {
		at := v.keys.refreshed.Load()
		for _, p := range v.providers.list { // the oldest counts
			if other := p.keys.refreshed.Load(); other != 0 && (at == 0 || other < at) {
				at = other
			}
		}
		if at != 0 {
			o.ObserveFloat64(age, v.clock().Sub(time.Unix(0, at)).Seconds())
		}
	}, age)
}

// Close ends the refreshing and waits for its end. Verify goes on with the keys in memory.
func (v *Verifier) Close() {
	v.keys.close()
	v.providers.close()
	if v.sessions != nil {
		v.sessions.close()
	}
}

// digestOf returns the SHA-256 digest of a token.
func digestOf(token string) [sha256.Size]byte { return sha256.Sum256([]byte(token)) }

// parseDigest decodes a digest from package enrol, which is the result of digestOf in base64.
func parseDigest(text string) (digest [sha256.Size]byte) {
	_, _ = base64.RawURLEncoding.Decode(digest[:], []byte(text)) // a text that is no digest fits no token
	return digest
}

func (v *Verifier) cached(digest [sha256.Size]byte) (verified, bool) {
	if v.sessions != nil {
		if got, ok := v.sessions.known.get(digest); ok {
			return got, true
		}
	}
	return v.tokens.GetIfPresent(digest)
}

// Verify returns the identity of a token, or an Unauthenticated *punch.Error whose message says what is wrong with the
// token. For an unknown key it may wait until the keys are read again, at most as long as ctx lives. The error is
// Unavailable if a session cannot be looked up.
func (v *Verifier) Verify(ctx context.Context, token string) (Identity, error) {
	if err := checkLength(token); err != nil {
		v.rejected.Add(1)
		return Identity{}, err
	}
	digest := digestOf(token)
	if got, ok := v.cached(digest); ok &&
		(got.session || got.generation == got.keys.current.Load().generation) && v.clock().Before(got.expires) && !v.revoked.covers(&got) {
		v.fromCache.Add(1)
		v.uses.note(&got.identity, digest)
		return got.identity, nil
	}
	got, err := v.check(ctx, token)
	if err == nil && v.revoked.covers(&got) {
		err = refuse("the token has been revoked; sign in again")
	}
	if err != nil {
		// Refusals are not kept. Otherwise bad tokens would push good ones out of the cache.
		v.rejected.Add(1)
		return Identity{}, err
	}
	if !got.session {
		v.tokens.Set(digest, got)
	}
	v.accepted.Add(1)
	v.uses.note(&got.identity, digest)
	return got.identity, nil
}
