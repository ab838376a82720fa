package sqlrelay

import (
	"bufio"
	"encoding/binary"
	"io"
	"slices"
)

// A message begins with one byte for its type, except for a client's first message, which has no type. Its length
// follows, which includes itself but not the type.
const (
	untyped     = 0
	typed       = 1
	lengthBytes = 4
	headerBytes = typed + lengthBytes
)

// readMessage returns a whole message without decoding it. It reuses buffer if that is large enough. typeBytes is typed or
// untyped.
func readMessage(from *bufio.Reader, buffer []byte, typeBytes int) ([]byte, error) {
	header, err := from.Peek(typeBytes + lengthBytes)
	if err != nil {
		return nil, err
	}
	size := typeBytes + int(binary.BigEndian.Uint32(header[typeBytes:]))
	message := slices.Grow(buffer[:0], size)[:size]
	_, err = io.ReadFull(from, message)
	return message, err
}
