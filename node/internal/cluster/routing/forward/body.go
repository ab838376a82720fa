package forward

import (
	"bytes"
	"errors"
	"io"
	"net/http"
	"sync/atomic"
)

// maxHeld is how much of a request body is buffered, so that the entry node can serve the request itself if forwarding
// fails. Every form fits, but uploaded files do not.
const maxHeld = 32 << 10

// body is a request body whose start is buffered in memory, while the rest has not yet been read from the client.
type body struct {
	start []byte
	rest  io.Reader // nil if start is everything
	// owner records whether the peer or this node has claimed the rest. It is needed because the transport may go on
	// reading the body after it has reported a failure.
	owner  atomic.Int32
	broken atomic.Bool // the client's upload failed, which is no fault of the peer
}

const (
	nobody = iota
	thePeer
	thisNode
)

func holdBody(r *http.Request) *body {
	b := new(body)
	if r.ContentLength == 0 {
		return b
	}
	var err error
	b.start, err = io.ReadAll(io.LimitReader(r.Body, maxHeld))
	b.broken.Store(err != nil)
	if len(b.start) == maxHeld {
		b.rest = r.Body
	}
	return b
}

// stream returns the whole body for the peer.
func (b *body) stream() io.ReadCloser {
	return io.NopCloser(io.MultiReader(bytes.NewReader(b.start), b))
}

// Read reads the rest for the peer.
func (b *body) Read(p []byte) (int, error) {
	if b.rest == nil {
		return 0, io.EOF
	}
	b.owner.CompareAndSwap(nobody, thePeer)
	if b.owner.Load() != thePeer {
		return 0, http.ErrBodyReadAfterClose
	}
	n, err := b.rest.Read(p)
	if err != nil && !errors.Is(err, io.EOF) {
		b.broken.Store(true)
	}
	return n, err
}

// restore gives the body back to its request, so that this node can serve it. It returns false if the transport has
// already begun to read the part that is not buffered.
func (b *body) restore(r *http.Request) bool {
	if !b.owner.CompareAndSwap(nobody, thisNode) {
		return false
	}
	if len(b.start) > 0 {
		r.Body = io.NopCloser(io.MultiReader(bytes.NewReader(b.start), r.Body))
	}
	return true
}
