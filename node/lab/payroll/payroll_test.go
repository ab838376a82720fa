package payroll

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
)

// changes are those of a company, as the feed sends them. Each line is one change.
var changes = []string{
	`"kind":"day","employee":"anna","date":"2026-11-02","document":{"totals":{"worked_seconds":3600}}`,
	`"kind":"day","employee":"anna","date":"2026-11-02","document":{"totals":{"worked_seconds":7200}}`, // replaces the first
	`"kind":"day","employee":"ben","date":"2026-11-30","document":{"totals":{"worked_seconds":100}}`,
	`"kind":"day","employee":"anna","date":"2026-12-01","document":{"totals":{"worked_seconds":50}}`,
	`"kind":"correction","employee":"anna","date":"2026-12-01","document":{"op":"void"}`,
	`"kind":"period","document":{"period":"2026-11","from":"2026-11-01","to":"2026-11-30","closed":true}`,
	`"kind":"adjustment","employee":"anna","date":"2026-11-02","document":{"totals":{"worked_seconds":-1200},"day":{"totals":{"worked_seconds":6000}}}`,
	`"kind":"adjustment","employee":"cleo","date":"2026-11-03","document":{"totals":{"worked_seconds":10},"day":{"totals":{"worked_seconds":10}}}`,
	`"kind":"period","document":{"period":"2026-12","from":"2026-12-01","to":"2026-12-31","closed":true}`,
	`"kind":"period","document":{"period":"2026-12","from":"2026-12-01","to":"2026-12-31","closed":false}`,
	`"kind":"day","employee":"ben","date":"2026-12-02","document":{"totals":{"worked_seconds":7}}`,
	`"kind":"period","document":{"period":"2026-12","from":"2026-12-01","to":"2026-12-31","closed":true}`,
}

var want = []Payment{
	{"anna", "2026-11-02", 6, 7200}, {"ben", "2026-11-30", 6, 100}, // November
	{"anna", "2026-11-02", 9, -1200}, {"cleo", "2026-11-03", 9, 10}, // what November has become
	{"anna", "2026-12-01", 9, 50},
	{"ben", "2026-12-02", 12, 7}, // the second closing pays what is new
}

// serve answers like a node, two changes at a time. It calls end with the answer after so many, which the consumer may
// lose or take.
func serve(t *testing.T, answers int, end func()) *httptest.Server {
	t.Helper()
	var given atomic.Int64
	node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		after, err := strconv.Atoi(r.FormValue("after"))
		if err != nil || r.Header.Get("Authorization") != "Bearer secret" {
			t.Errorf("asked %s with %q", r.URL, r.Header)
		}
		if given.Add(1) > int64(answers) || after == len(changes) {
			end()
		}
		var list []string
		for i := after; i < min(after+2, len(changes)); i++ {
			list = append(list, fmt.Sprintf(`{"seq":%d,%s}`, i+1, changes[i]))
		}
		fmt.Fprintf(w, `{"changes":[%s]}`, strings.Join(list, ","))
	}))
	t.Cleanup(node.Close)
	return node
}

// TestPaysOnce ends the consumer after each number of answers and starts another one on its books. One of two nodes is
// away.
func TestPaysOnce(t *testing.T) {
	defer http.DefaultClient.CloseIdleConnections()
	token := filepath.Join(t.TempDir(), "token")
	if err := os.WriteFile(token, []byte("secret\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for answers := range len(changes) / 2 {
		path := filepath.Join(t.TempDir(), "books.json")
		for _, most := range []int{answers, len(changes)} {
			ctx, end := context.WithCancel(t.Context())
			c := &Consumer{Endpoint: []string{serve(t, most, end).URL, "http://127.0.0.1:1"}, TokenFile: token, Books: path}
			if err := c.Run(ctx, io.Discard); err != nil {
				t.Fatal(err)
			}
			end()
		}
		books, err := Open(path)
		if err != nil || books.Last != int64(len(changes)) || !slices.Equal(books.Payments, want) {
			t.Errorf("ended after %d answers: change %d, %v\npaid %v\nwant %v", answers, books.Last, err, books.Payments, want)
		}
	}
}

func TestOnlyARetentionFollowsAGap(t *testing.T) {
	c := change{}
	if err := json.Unmarshal([]byte(`{"seq":7,`+changes[0]+`}`), &c); err != nil {
		t.Fatal(err)
	}
	books := &Books{Last: 5, Days: map[string]Day{}}
	if err := books.take(&c); err == nil || books.Last != 5 {
		t.Errorf("took change 7 after change 5: %v, now at %d", err, books.Last)
	}
	if err := books.take(&change{Seq: 6, Kind: "retention"}); err != nil {
		t.Error(err)
	}
	if err := books.take(&change{Seq: 9, Kind: "retention"}); err != nil || books.Last != 9 {
		t.Errorf("a retention after a gap: %v, now at %d", err, books.Last)
	}
}

func TestAnErasedEmployeeIsPaidOnce(t *testing.T) {
	day, closing, erasure := changes[0], changes[5], `"kind":"erasure","employee":"anna"`
	renamed := strings.Replace(day, "anna", "erased-5c1d", 1)
	for unnamed, feed := range [][]string{{day, erasure, closing}, {day, renamed, closing, erasure}} {
		b := &Books{Days: map[string]Day{}}
		for _, text := range feed {
			c := change{Seq: b.Last + 1}
			if err := json.Unmarshal([]byte("{"+text+"}"), &c); err != nil || b.take(&c) != nil {
				t.Fatalf("%s was not taken: %v", text, err)
			}
		}
		once := []Payment{{"anna", "2026-11-02", 3, 3600}}
		if !slices.Equal(b.Payments, once) || len(b.Days) != 0 || len(b.Unnamed) != unnamed {
			t.Errorf("after %s the books are %+v, want %v, no day and %d unnamed", feed, b, once, unnamed)
		}
	}
}

func TestRecoveryFromARestorePaysNothingTwiceAndTakesNothingBack(t *testing.T) {
	day := func(seq int64, employee, date string, seconds int) string {
		return fmt.Sprintf(`"seq":%d,"kind":"day","employee":%q,"date":%q,"document":{"totals":{"worked_seconds":%d}}`,
			seq, employee, date, seconds)
	}
	numbered := func(seq int64, text string) string { return fmt.Sprintf(`"seq":%d,%s`, seq, text) }
	annaIn7200, november, annaLoses1200, december := changes[1], changes[5], changes[6], changes[8]
	marker := numbered(1000, `"kind":"retention"`)
	adjusted := []string{numbered(1, annaIn7200), numbered(2, november), numbered(3, annaLoses1200), numbered(4, december)}
	for name, c := range map[string]struct {
		before, after []string
		want          []Payment // after the restore
	}{
		"the closing and the erasure of a leaver are lost": {
			before: []string{numbered(1, annaIn7200), numbered(2, november), numbered(3, `"kind":"erasure","employee":"anna"`)},
			after:  []string{numbered(1, annaIn7200), marker, numbered(1001, november)},
		},
		"retention has deleted an adjusted day": {
			before: append(adjusted[:4:4], day(5, "ben", "2026-12-02", 7)),
			after:  []string{numbered(4, `"kind":"retention"`), marker, numbered(1001, december)},
		},
		"retention has deleted a day but not its adjustment": {
			before: append(adjusted[:4:4], day(5, "ben", "2026-12-02", 7)),
			after:  []string{numbered(2, `"kind":"retention"`), adjusted[2], adjusted[3], marker, numbered(1001, december)},
		},
		"an unpaid adjustment survives": {
			before: append(adjusted[:3:3], day(4, "ben", "2026-12-02", 7)),
			after:  append(adjusted[:3:3], marker, numbered(1001, december)),
			want:   []Payment{{"anna", "2026-11-02", 1001, -1200}},
		},
		"a lost day comes back longer": {
			before: []string{day(1, "ben", "2026-11-30", 100), numbered(2, november)},
			after:  []string{marker, day(1001, "ben", "2026-11-30", 150), numbered(1002, november)},
			want:   []Payment{{"ben", "2026-11-30", 1002, 50}},
		},
		"a paid day comes back as an adjustment": {
			before: []string{day(1, "cleo", "2026-11-03", 10), numbered(2, november)},
			after:  []string{marker, numbered(1001, november), numbered(1002, changes[7]), numbered(1003, december)},
		},
		"a leaver is erased before the consumer recovers": {
			before: []string{numbered(1, annaIn7200), day(2, "ben", "2026-12-02", 7)},
			after: []string{
				day(1, "erased-5c1d", "2026-11-02", 7200), marker, numbered(1001, november),
				numbered(1002, `"kind":"erasure","employee":"anna"`), numbered(1003, december),
			},
			want: []Payment{{"anna", "2026-11-02", 1003, 7200}},
		},
		"an erased id is used again": {
			before: []string{numbered(1, `"kind":"erasure","employee":"anna"`), numbered(2, annaIn7200), numbered(3, november)},
			after:  []string{numbered(1, `"kind":"erasure","employee":"anna"`), numbered(2, annaIn7200), marker, numbered(1001, november)},
		},
		"an erased person is still owed a day": {
			before: []string{numbered(1, annaIn7200), numbered(2, `"kind":"erasure","employee":"anna"`), day(3, "ben", "2026-12-02", 7)},
			after:  []string{day(1, "erased-5c1d", "2026-11-02", 7200), numbered(2, `"kind":"erasure","employee":"anna"`), marker, numbered(1001, november)},
			want:   []Payment{{"anna", "2026-11-02", 1001, 7200}},
		},
	} {
		b := &Books{Days: map[string]Day{}}
		read := func(feed []string) {
			for _, text := range feed {
				var next change
				if err := errors.Join(json.Unmarshal([]byte("{"+text+"}"), &next), b.take(&next)); err != nil {
					t.Fatalf("%s: %s was not taken: %v", name, text, err)
				}
			}
		}
		read(c.before)
		paid := len(b.Payments)
		b.rewind()
		read(c.after)
		if got := b.Payments[paid:]; !slices.Equal(got, c.want) || len(b.Unnamed) > 0 {
			t.Errorf("%s: paid %v after the restore with %d unnamed changes, want %v and none", name, got, len(b.Unnamed), c.want)
		}
	}
}

func TestTheConsumerRecoversFromARestoreOnRequest(t *testing.T) {
	ctx, end := context.WithCancel(t.Context())
	defer end()
	node := serve(t, len(changes), end)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.FormValue("after") == "500" {
			http.Error(w, "lost in a restore", http.StatusConflict)
			return
		}
		node.Config.Handler.ServeHTTP(w, r)
	}))
	defer server.Close()
	c := Consumer{Endpoint: []string{server.URL}, TokenFile: filepath.Join(t.TempDir(), "token"), Books: filepath.Join(t.TempDir(), "books"), Recover: true}
	lost := &Books{Last: 500, Days: map[string]Day{}, Payments: want}
	if err := errors.Join(os.WriteFile(c.TokenFile, []byte("secret"), 0o600), lost.save(c.Books), c.Run(ctx, io.Discard)); err != nil {
		t.Fatal(err)
	}
	if books, err := Open(c.Books); err != nil || books.Last != int64(len(changes)) || !slices.Equal(books.Payments, want) {
		t.Errorf("after the recovery the books are %+v, %v; want change %d and no new payment", books, err, len(changes))
	}
}

func TestALostCursorStopsTheConsumer(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var requests atomic.Int64
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if requests.Add(1) > 1 {
			cancel()
		}
		http.Error(w, "lost in a restore", http.StatusConflict)
	}))
	defer server.Close()
	c := Consumer{Endpoint: []string{server.URL}, TokenFile: os.DevNull, Books: filepath.Join(t.TempDir(), "books")}
	if err := c.Run(ctx, io.Discard); err == nil || !strings.Contains(err.Error(), "lost in a restore") {
		t.Errorf("after %d responses with 409: %v, want the first as an error", requests.Load(), err)
	}
}
