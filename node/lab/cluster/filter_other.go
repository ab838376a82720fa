//go:build unix && !linux

package cluster

import (
	"context"
	"errors"
	"fmt"
)

func (*network) nft(context.Context, int, string, ...string) ([]byte, error) {
	return nil, fmt.Errorf("nftables: %w", errors.ErrUnsupported)
}
