package api

import (
	"bytes"
	"sync"
)

// maxKeptBuffer is the capacity of the largest buffer that is returned to a pool. It has room for a page of receipts.
// Larger buffers, such as those of full batches, are dropped so that they do not pile up.
const maxKeptBuffer = 512 << 10

// bufferPool reuses the buffers for the bodies of one route. Routes do not share a pool, because a buffer never shrinks:
// in time, each of the hundreds of punches that wait for a commit would hold a buffer the size of a manager's board.
type bufferPool struct {
	pool sync.Pool // of *bytes.Buffer
}

func (p *bufferPool) get() *bytes.Buffer {
	if b, found := p.pool.Get().(*bytes.Buffer); found {
		return b
	}
	return new(bytes.Buffer)
}

func (p *bufferPool) put(b *bytes.Buffer) {
	if b.Cap() <= maxKeptBuffer {
		b.Reset()
		p.pool.Put(b)
	}
}
