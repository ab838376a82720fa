// Package compression makes the compressed forms of files that never change while a node runs. Each form is made for its
// first request and then kept, because making all of them would take seconds of a node's start, and most are never asked
// for. The package does not choose among the forms, and does not compress the API's responses.
package compression

import (
	"bytes"
	"compress/gzip"
	"io"
	"math/bits"
	"sync"

	"github.com/andybalholm/brotli"
)

// Form is a file in one encoding.
type Form struct {
	// Encoding is the name that the header Content-Encoding gives it.
	Encoding string
	// Bytes returns the encoded file. Its first call compresses the file, and concurrent calls wait for that.
	Bytes func() []byte
}

// Quick returns the forms of a file that is not worth much processor time, such as a help page.
func Quick(text []byte) []Form {
	return []Form{{Encoding: "gzip", Bytes: sync.OnceValue(func() []byte { return zip(text, gzip.DefaultCompression) })}}
}

// Compressor makes the smallest forms of files. Its zero value is ready for use.
type Compressor struct {
	// turn lets one file be compressed at a time. A page asks for several at once, which would otherwise take all processors
	// from the punches.
	turn sync.Mutex
}

// Smallest returns the forms of a file that many devices download, the smallest first.
func (c *Compressor) Smallest(text []byte) []Form {
	return []Form{
		c.form("br", func() []byte { return squeeze(text) }),
		c.form("gzip", func() []byte { return zip(text, gzip.BestCompression) }),
	}
}

func (c *Compressor) form(encoding string, compress func() []byte) Form {
	inTurn := func() []byte {
		c.turn.Lock()
		defer c.turn.Unlock()
		return compress()
	}
	return Form{Encoding: encoding, Bytes: sync.OnceValue(inTurn)}
}

// smallestWindow is the logarithm of the smallest window that Brotli allows.
const smallestWindow = 10

// squeeze compresses with Brotli. The encoder's memory grows with its window, so that is no larger than the file needs.
func squeeze(text []byte) []byte {
	var out bytes.Buffer
	window := max(smallestWindow, bits.Len(uint(len(text))))
	writeAll(brotli.NewWriterOptions(&out, brotli.WriterOptions{Quality: brotli.BestCompression, LGWin: window}), text)
	return out.Bytes()
}

func zip(text []byte, level int) []byte {
	var out bytes.Buffer
	w, _ := gzip.NewWriterLevel(&out, level) // only an unknown level is an error
	writeAll(w, text)
	return out.Bytes()
}

// writeAll reports no error, because every writer of this package ends in a bytes.Buffer, which never fails.
func writeAll(w io.WriteCloser, text []byte) {
	_, _ = w.Write(text)
	_ = w.Close()
}
