package node

import (
	"crypto/rand"
	"fmt"
	"log/slog"

	"github.com/punchclock/punchclock/node/internal/config"
	"github.com/punchclock/punchclock/node/internal/plumbing/certs"
	"github.com/punchclock/punchclock/region/gossip"
)

// gossipKeys reads the keyring file, and returns the keys and a function that reloads them. Without a file there are no
// keys. With --alone the node uses a random key, so that no other program can join it.
func gossipKeys(cfg *config.Node, log *slog.Logger) (keys [][]byte, again func() ([][]byte, error), err error) {
	if cfg.Alone {
		key := make([]byte, 32)
		_, _ = rand.Read(key) // never fails
		return [][]byte{key}, nil, nil
	}
	path := cfg.Gossip.KeyFile
	if path == "" {
		return nil, nil, nil
	}
	again = func() ([][]byte, error) { return gossip.ReadKeys(path) }
	if keys, err = again(); err != nil {
		return nil, nil, fmt.Errorf("--gossip-key-file: %w", err)
	}
	if certs.Exposed(path) {
		log.Warn("every user of this machine can read or change the gossip keys", "path", path)
	}
	return keys, again, nil
}
