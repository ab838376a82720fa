package auth

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"log/slog"
	"slices"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/apikey"
	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/internal/plumbing/tempo"
)

func (i Identity) reachOfKey(a Action) Reach {
	for _, scope := range rights.ScopesOf(string(a)) {
		if i.Has(Role(scope)) {
			return Company
		}
	}
	return None
}

// usePrecision is how far the stored time of a key's last use may lag. It is coarse because the write goes to a GLOBAL table.
const usePrecision = time.Hour

// keyUses records when API keys were last used, without a write for each request. It notes the first use of each key within
// usePrecision, and stores those notes together in the background. A nil *keyUses records nothing.
type keyUses struct {
	store SessionStore
	log   *slog.Logger
	tempo tempo.Tempo

	mu      sync.Mutex // guards the fields below
	noted   map[[sha256.Size]byte]bool
	since   time.Time // when noted was emptied
	pending []string
}

func (k *keyUses) note(id *Identity, digest [sha256.Size]byte) {
	if k == nil || id.Role != apikey.Role {
		return
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	if time.Since(k.since) > usePrecision {
		k.noted = make(map[[sha256.Size]byte]bool)
		k.since = time.Now()
	}
	if !k.noted[digest] {
		k.noted[digest] = true
		k.pending = append(k.pending, base64.RawURLEncoding.EncodeToString(digest[:]))
	}
}

func (k *keyUses) run(ctx context.Context) {
	if k == nil {
		return
	}
	for range routine.Ticks(ctx, k.tempo.Poll(sessionPeriod)) {
		k.flush(ctx)
	}
}

// flush stores the pending notes. After a failure they stay pending.
func (k *keyUses) flush(ctx context.Context) {
	k.mu.Lock()
	slices.Sort(k.pending)
	k.pending = slices.Compact(k.pending)
	digests := slices.Clone(k.pending[:min(len(k.pending), maxAsked)])
	k.mu.Unlock()
	if len(digests) == 0 {
		return
	}

	ctx, cancel := k.tempo.WithTimeout(ctx, sessionTimeout)
	defer cancel()
	if err := k.store.KeysUsed(ctx, digests); err != nil {
		k.log.WarnContext(ctx, "the last use of API keys cannot be stored yet", "error", err)
		return
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	k.pending = k.pending[len(digests):]
}

// refusalsEvery is the least time between two log lines about one refused key, because a program may retry without a pause.
const refusalsEvery = time.Minute

// refusedKeys tells operators whose program keeps sending a key that has ended. The zero value is ready for use.
type refusedKeys struct {
	mu     sync.Mutex // guards the fields below
	logged map[Identity]bool
	since  time.Time // when logged was emptied
}

// log notes a refusal. key is zero if no company has had the key, so invented keys share one line and cannot fill the map.
func (r *refusedKeys) log(ctx context.Context, to *slog.Logger, key *verified) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if time.Since(r.since) >= refusalsEvery {
		r.logged = make(map[Identity]bool)
		r.since = time.Now()
	}
	if r.logged[key.identity] {
		return
	}
	r.logged[key.identity] = true
	if key.identity.Company == "" {
		to.WarnContext(ctx, "an API key was refused because no company has it")
		return
	}
	to.WarnContext(ctx, "an API key was refused because it has ended", "company", key.identity.Company, "key", key.identity.Subject, "ended", key.expires)
}
