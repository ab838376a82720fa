package store

import (
	"fmt"

	fastjson "github.com/goccy/go-json"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/store/compact"
)

// decodeDay reads a stored day in either form. A node of a newer release may have added members.
//
// Decoding days is the largest cost of an export, so this uses a faster JSON library than the rest of the node. That library
// is more lenient, and must therefore see only documents that a node has written. The day's strings share the memory of its
// JSON, so clone one that is kept for much longer than the day.
func decodeDay(d *attendance.Day, document string) error {
	text, err := compact.Unpack(document)
	if err == nil {
		err = fastjson.UnmarshalWithOption(text, d, fastjson.DecodeNoCopyString())
	}
	if err != nil {
		return fmt.Errorf("a stored day cannot be read: %w", err)
	}
	return nil
}
