package compression

import (
	"bytes"
	"compress/gzip"
	"io"
	"slices"
	"testing"

	"github.com/andybalholm/brotli"
)

func TestEveryFormDecodesToItsFile(t *testing.T) {
	var c Compressor
	for _, size := range []int{0, 1, 1023, 1024, 70_000} {
		text := bytes.Repeat([]byte("Clock in. "), size/10+1)[:size]
		for _, form := range slices.Concat(c.Smallest(text), Quick(text)) {
			var decoder io.Reader = brotli.NewReader(bytes.NewReader(form.Bytes()))
			if form.Encoding == "gzip" {
				var err error
				if decoder, err = gzip.NewReader(bytes.NewReader(form.Bytes())); err != nil {
					t.Fatalf("%d bytes in gzip: %v", size, err)
				}
			}
			if got, err := io.ReadAll(decoder); err != nil || !bytes.Equal(got, text) {
				t.Errorf("%d bytes in %s decode to %d others (%v)", size, form.Encoding, len(got), err)
			}
			first := form.Bytes()
			if second := form.Bytes(); &first[0] != &second[0] {
				t.Errorf("%d bytes are compressed with %s again for each request", size, form.Encoding)
			}
		}
	}
}
