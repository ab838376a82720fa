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

func list(employee string, seconds int) string {
	return fmt.Sprintf(`"kind":"pay","employee":%q,"document":{"payable":[{"amount":"regular_hours","source":"day","seconds":%d}]}`, employee, seconds)
}

func closing(period string, lists int) string {
	return fmt.Sprintf(`"kind":"period","document":{"period":%q,"closed":true,"pay_lists":%d}`, period, lists)
}

func regular(change int64, employee, period string, seconds int64) Payment {
	return Payment{change, employee, period, Line{Amount: "regular_hours", Seconds: seconds}}
}

// changes are those of a company, as the feed sends them. Each line is one change.
var changes = []string{
	`"kind":"day","employee":"anna","date":"2026-11-02","document":{"totals":{"worked_seconds":3600}}`,
	`"kind":"pay","employee":"anna","document":{"payable":[{"amount":"payout_days:leave","source":"payout","days":1.5},` +
		`{"amount":"regular_hours","source":"adjustment","seconds":-1200},{"amount":"regular_hours","source":"day","seconds":7200}]}`,
	list("ben", 100),
	closing("nov", 2),
	list("anna", 50),
	list("cleo", 10),
	closing("dec", 2),
	`"kind":"period","document":{"period":"dec","closed":false}`,
	list("anna", 57),
	closing("dec", 1),
	`"kind":"period","document":{"period":"jan","from":"2027-01-01","to":"2027-01-31","closed":true}`,
	`"kind":"a later kind"`,
}

var want = []Payment{
	{4, "anna", "nov", Line{Amount: "payout_days:leave", Days: 1.5}}, regular(4, "anna", "nov", 6000), regular(4, "ben", "nov", 100),
	regular(7, "anna", "dec", 50), regular(7, "cleo", "dec", 10),
	regular(10, "anna", "dec", 7), regular(10, "cleo", "dec", -10), // the second closing pays the difference
	regular(11, "ben", "jan", 3), // from the export
}

// serve answers like a node, two changes at a time. It calls end with the answer after so many, which the consumer may
// lose or take.
func serve(t *testing.T, answers int, end func()) *httptest.Server {
	t.Helper()
	var given atomic.Int64
	node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.RequestURI() == "/v1/export/totals?format=jsonl&from=2027-01-01&to=2027-01-31" {
			if given.Add(1) > int64(answers) {
				end()
				<-r.Context().Done()
				return
			}
			fmt.Fprintln(w, `{"employee":"ben","payable":[{"amount":"regular_hours","seconds":3}]}`+"\n"+`{"end":{"rows":1}}`)
			return
		}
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
	for answers := range len(changes)/2 + 1 {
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

func newBooks() *Books { return &Books{Lists: Lists{}, Erased: map[string]int64{}} }

// read takes changes with consecutive numbers. The marker of a restore gets the number 1000.
func (b *Books) read(t *testing.T, feed ...string) {
	t.Helper()
	for _, text := range feed {
		c := change{Seq: b.Last + 1}
		if err := errors.Join(json.Unmarshal([]byte("{"+text+"}"), &c), b.take(&c, nil)); err != nil {
			t.Fatalf("%s was not taken: %v", text, err)
		}
	}
}

func TestOnlyARetentionFollowsAGap(t *testing.T) {
	books := &Books{Last: 5}
	if err := books.take(&change{Seq: 7, Kind: "day"}, nil); err == nil || books.Last != 5 {
		t.Errorf("took change 7 after change 5: %v, now at %d", err, books.Last)
	}
	if err := books.take(&change{Seq: 6, Kind: "retention"}, nil); err != nil {
		t.Error(err)
	}
	if err := books.take(&change{Seq: 9, Kind: "retention"}, nil); err != nil || books.Last != 9 {
		t.Errorf("a retention after a gap: %v, now at %d", err, books.Last)
	}
}

const annaErased = `"kind":"erasure","employee":"anna"`

func TestAnErasedEmployeeIsPaidOnce(t *testing.T) {
	b := newBooks()
	b.read(t, list("anna", 3600), closing("nov", 1), annaErased, list("erased-5c1d", 3600), closing("nov", 1), list("anna", 5), closing("dec", 1))
	once := []Payment{regular(2, "anna", "nov", 3600), regular(7, "anna", "dec", 5)} // the second is a new employee with the same id
	if !slices.Equal(b.Payments, once) || !slices.Equal(b.Unnamed, []int64{5}) {
		t.Errorf("the books are %+v, want %v and an unnamed list in change 5", b, once)
	}

	late := newBooks() // it reads the second closing only after the erasure has renamed its list
	late.read(t, list("anna", 3600), closing("nov", 1), list("erased-5c1d", 3600), closing("nov", 1), annaErased)
	if !slices.Equal(late.Payments, once[:1]) {
		t.Errorf("a consumer that lags behind has paid %v, want %v", late.Payments, once[:1])
	}
}

func TestRecoveryFromARestorePaysNothingTwiceAndTakesNothingBack(t *testing.T) {
	const marker = `"seq":1000,"kind":"retention"`
	anna := list("anna", 7200)
	for name, c := range map[string]struct {
		before, after []string
		want          []Payment // after the restore
	}{
		"the closing and the erasure of a leaver are lost": {
			before: []string{anna, closing("nov", 1), annaErased},
			after:  []string{marker, anna, closing("nov", 1)},
		},
		"the second of two closings is lost": {
			before: []string{list("anna", 10), closing("nov", 1), anna, closing("nov", 1)},
			after:  []string{list("anna", 10), closing("nov", 1), marker, anna, closing("nov", 1)},
		},
		"a list was waiting for its period": {
			before: []string{list("ben", 1)},
			after:  []string{marker, anna, closing("nov", 1)},
			want:   []Payment{regular(1002, "anna", "nov", 7200)},
		},
		"a lost day comes back longer": {
			before: []string{list("ben", 100), closing("nov", 1)},
			after:  []string{marker, list("ben", 150), closing("nov", 1)},
			want:   []Payment{regular(1002, "ben", "nov", 50)},
		},
	} {
		b := newBooks()
		b.read(t, c.before...)
		paid := len(b.Payments)
		b.rewind()
		b.read(t, c.after...)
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
	lost := &Books{Last: 500, Lists: Lists{}, Payments: want}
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
