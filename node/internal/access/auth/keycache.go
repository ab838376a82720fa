package auth

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"strings"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"

	"github.com/punchclock/punchclock/node/internal/plumbing/atomicfile"
)

// KeyStore keeps the last good key set of a source for all nodes. TokenKeys fails if it has none.
type KeyStore interface {
	TokenKeys(ctx context.Context, source string) ([]byte, error)
	SetTokenKeys(ctx context.Context, source string, keys []byte) error
}

// keyCache holds the current key set of one source. Its goroutine, which alone reads the source after the start, refreshes
// the set periodically and when a token names an unknown key. Refreshes of the second kind are rate limited, so that
// callers cannot flood the issuer. A failed refresh leaves the old keys in use. The last good set is also kept in the
// database and in a file, where these are configured, so that a node can start while the issuer is down.
type keyCache struct {
	source      source
	cacheFile   string   // last good set of a URL, empty for none
	shared      KeyStore // last good set, shared by all nodes; nil for none
	development bool
	log         *slog.Logger
	clock       func() time.Time
	count       func(outcome string)

	current   atomic.Pointer[keySet]
	refreshed atomic.Int64 // time of the last good read of the source, Unix nanoseconds; 0 for never

	raw      []byte // the bytes of current; only the goroutine uses them
	unshared bool   // raw came from the source, and shared may not have it
	limiter  *rate.Limiter
	asked    chan chan struct{} // requests for a refresh; the goroutine closes the inner channel when it is done

	stop    context.CancelFunc // nil before start
	stopped chan struct{}
}

func newKeyCache(cfg Config, deps Deps) *keyCache {
	src := newSource(cfg.JWKS)
	k := &keyCache{
		source: src, cacheFile: cfg.CacheFile, development: cfg.Development,
		log: deps.Log, clock: deps.Clock,
		limiter: rate.NewLimiter(rate.Every(src.onDemand), 1),
		asked:   make(chan chan struct{}), stopped: make(chan struct{}),
	}
	if isURL(cfg.JWKS) { // a missing file is a configuration mistake, not an outage
		k.shared = deps.Keys
	}
	k.current.Store(&keySet{})
	return k
}

// start reads the keys for the first time, and then keeps them fresh until close.
func (k *keyCache) start(ctx context.Context) error {
	if err := k.load(ctx); err != nil {
		return err
	}
	ctx, k.stop = context.WithCancel(context.WithoutCancel(ctx))
	go k.run(ctx)
	return nil
}

func (k *keyCache) close() {
	if k.stop != nil {
		k.stop()
		<-k.stopped
	}
}

// load reads the source, or falls back to the last good set, because a node must be able to start while the issuer is
// down. The copy in the database is tried before the cache file, which may still have a key that has since been removed.
func (k *keyCache) load(ctx context.Context) error {
	err := k.refresh(ctx, true)
	var refused *refusedError
	if err == nil || errors.As(err, &refused) {
		return err
	}
	try := func(place string, raw []byte, failed error) bool {
		if failed == nil {
			failed = k.use(raw, true)
		}
		if failed != nil {
			err = errors.Join(err, fmt.Errorf("token keys: %s: %w", place, failed))
			return false
		}
		k.log.WarnContext(ctx, "token keys cannot be read; using the last good keys", "source", k.source.name, "from", place, "error", err)
		return true
	}
	if k.shared != nil {
		ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
		defer cancel()
		if raw, failed := k.shared.TokenKeys(ctx, k.source.name); try("the database", raw, failed) {
			return nil
		}
	}
	if k.cacheFile != "" {
		if raw, failed := os.ReadFile(k.cacheFile); try(k.cacheFile, raw, failed) {
			return nil
		}
	}
	return err
}

// share stores the latest key set in the database for the other nodes. After a failure, the next periodic refresh tries
// again.
func (k *keyCache) share(ctx context.Context) {
	if k.shared == nil || !k.unshared {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()
	err := k.shared.SetTokenKeys(ctx, k.source.name, k.raw)
	if k.unshared = err != nil; k.unshared {
		k.log.WarnContext(ctx, "token keys cannot be stored; a new node could not start while the issuer is down", "error", err)
	}
}

func (k *keyCache) run(ctx context.Context) {
	defer close(k.stopped)
	ticker := time.NewTicker(k.source.period)
	defer ticker.Stop()
	k.share(ctx)
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
			k.refreshLogged(ctx)
			k.share(ctx)
		case done := <-k.asked:
			if k.limiter.AllowN(k.clock(), 1) {
				k.refreshLogged(ctx)
			}
			close(done)
		}
	}
}

// find returns the key with the id. When the current set does not have it, find waits for a fresh set.
func (k *keyCache) find(ctx context.Context, id string) (verifyKey, *keySet, bool) {
	set := k.current.Load()
	if key, ok := set.byID[id]; ok {
		return key, set, true
	}
	k.ask(ctx)
	set = k.current.Load()
	key, ok := set.byID[id]
	return key, set, ok
}

// ask waits until the goroutine has read the source, or has found that it read the source a moment ago.
func (k *keyCache) ask(ctx context.Context) {
	done := make(chan struct{})
	select {
	case k.asked <- done:
	case <-ctx.Done():
		return
	case <-k.stopped:
		return
	}
	select {
	case <-done:
	case <-ctx.Done():
	case <-k.stopped:
	}
}

func (k *keyCache) refreshLogged(ctx context.Context) {
	if err := k.refresh(ctx, false); err != nil && ctx.Err() == nil {
		k.log.ErrorContext(ctx, "token keys cannot be refreshed; the old keys stay in use", "error", err)
	}
}

func (k *keyCache) refresh(ctx context.Context, first bool) (err error) {
	defer func() {
		if err != nil {
			k.count("failed")
			return
		}
		k.count("read")
		// Share even an unchanged set, because a restore of the database may have brought old keys back.
		k.unshared = true
		k.refreshed.Store(k.clock().UnixNano())
	}()
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()
	raw, err := k.source.read(ctx)
	if err != nil {
		return fmt.Errorf("token keys: %s: %w", k.source.name, err)
	}
	if !first && bytes.Equal(raw, k.raw) {
		return nil
	}
	if err := k.use(raw, first); err != nil {
		return fmt.Errorf("token keys: %s: %w", k.source.name, err)
	}
	k.save(ctx, raw)
	return nil
}

// refusedError reports a key set that was read successfully but contains development keys.
type refusedError struct{ ids []string }

func (e *refusedError) Error() string {
	return fmt.Sprintf("contains the development key %s, which production settings refuse; remove it, or set --development on a test system",
		strings.Join(e.ids, ", "))
}

// use makes raw the current key set. A development key is fatal at the start, where a person is watching. Later it is
// left out and the other keys are used.
func (k *keyCache) use(raw []byte, first bool) error {
	keys, skipped, err := parseKeys(raw)
	for _, reason := range skipped {
		k.log.Warn("a token key is not used", "source", k.source.name, "error", reason)
	}
	if err != nil {
		return err
	}
	if ids := developmentKeys(keys); len(ids) > 0 && !k.development {
		if first {
			return &refusedError{ids: ids}
		}
		for _, id := range ids {
			delete(keys, id)
		}
		k.log.Error("DEVELOPMENT KEY PUBLISHED: its tokens are refused; find out who published it and remove it",
			"source", k.source.name, "keys", ids)
		if len(keys) == 0 {
			return errNoKeys
		}
	}
	k.raw = raw
	k.current.Store(&keySet{byID: keys, generation: k.current.Load().generation + 1})
	return nil
}

// save writes the set to the disk, for a start while the source is down. The mode is strict although public keys are no
// secret: a process that can write the file can sign tokens.
func (k *keyCache) save(ctx context.Context, raw []byte) {
	if k.cacheFile == "" {
		return
	}
	if err := atomicfile.Write(k.cacheFile, raw, 0o600); err != nil {
		k.log.WarnContext(ctx, "token keys cannot be saved; a restart while the issuer is down needs the keys in the database", "file", k.cacheFile, "error", err)
	}
}
