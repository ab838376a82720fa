package gateway_test

import (
	"net/http"
	"strings"
	"testing"
)

// FuzzUpload sends any bytes as an upload, twice. The second one must have the same answer and must store nothing.
func FuzzUpload(f *testing.F) {
	for _, body := range []string{
		"7\t2026-11-28 08:51:00\t0\t1\n", "7 2026-11-28 08:51:00 255\r\n\r\n8\t2026-10-25 02:30:00\t1", "data=7%092026-11-28+08%3A51%3A00%090", "data=%zz", "a=b&data=", "\xff\xfe7\x00",
		"\x00", "data=" + strings.Repeat("x", 5000),
	} {
		f.Add("&table=ATTLOG", body)
	}
	f.Add("&OpStamp=1", "USER PIN=1\n")
	f.Add("&table=attlog&data=7%2C8", "")
	cfg := config(f.TempDir())
	g, box := mustGateway(f, cfg), mustOutbox(f, cfg)
	stored := func(t *testing.T) int {
		aside, err := box.Aside(t.Context())
		waiting, quarantined, err2 := box.Len(t.Context())
		if err != nil || err2 != nil {
			t.Fatal(err, err2)
		}
		return len(aside) + waiting + quarantined
	}
	f.Fuzz(func(t *testing.T, query, body string) {
		if strings.ContainsFunc(query, func(c rune) bool { return c <= ' ' || c > '~' }) {
			t.Skip("net/http refuses it")
		}
		target := "/t/" + secret + "/iclock/cdata?SN=" + serial + query
		first := ask(g, http.MethodPost, target, "", body)
		before := stored(t)
		again := ask(g, http.MethodPost, target, "", body)
		if first.Code == http.StatusOK && (again.Code != first.Code || again.Body.String() != first.Body.String() || stored(t) != before) {
			t.Errorf("%s with %q: first %d %q, then %d %q, with %d and %d stored", query, body, first.Code, first.Body, again.Code, again.Body, before, stored(t))
		}
	})
}
