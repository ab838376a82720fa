package gateway

import (
	"bufio"
	"bytes"
	"crypto/subtle"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

// ServeHTTP answers a terminal. The path is /t/SECRET/iclock/ACTION, and /iclock/ACTION for terminals without a secret.
// http.ServeMux is no help: it redirects a path with two slashes, and terminals follow no redirect.
func (g *Gateway) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	path := strings.FieldsFunc(r.URL.Path, func(c rune) bool { return c == '/' })
	if len(path) == 1 && (path[0] == "status" || path[0] == "metrics") {
		g.serveProgram(w, r, path[0])
		return
	}
	secret := ""
	if len(path) > 2 && path[0] == "t" {
		secret = path[1]
	}
	query := fieldsOf(r.URL.Query())
	d, err := g.admit(r, query["sn"], secret)
	if err != nil {
		http.Error(w, "unknown terminal", http.StatusForbidden) // the log has the reason: a stranger must not learn serial numbers
		return
	}
	action := ""
	if len(path) > 0 {
		action, _, _ = strings.Cut(strings.ToLower(path[len(path)-1]), ".") // cdata.aspx
	}
	d.hear(r.Context(), r.Method, action, query)
	w.Header().Set("Content-Type", "text/plain")
	answer := "OK"
	switch action {
	case "cdata":
		if answer, err = d.cdata(w, r, query); err != nil {
			d.log.ErrorContext(r.Context(), "a request is not acknowledged; the terminal will repeat it", "error", err)
			http.Error(w, "not stored", http.StatusServiceUnavailable)
			return
		}
	case "getrequest":
		if d.outdated() {
			answer = "C:1:CHECK" // the only command: read the options again
		}
	case "rtdata":
		if query["type"] != "time" {
			http.NotFound(w, r)
			return
		}
		answer = d.packedTime()
	case "ping", "devicecmd", "fdata":
	default:
		http.NotFound(w, r)
		return
	}
	_, _ = io.WriteString(w, answer) // a terminal without an answer repeats its request
}

// cdata answers a handshake, a request for the time or an upload.
func (d *device) cdata(w http.ResponseWriter, r *http.Request, query map[string]string) (string, error) {
	if r.Method == http.MethodGet && query["table"] == "" && query["data"] == "" {
		if query["type"] == "time" {
			return d.localTime(), nil
		}
		var b strings.Builder
		fmt.Fprintf(&b, "GET OPTION FROM: %s\n", d.serial)
		own := maps.Clone(d.settings.Options)
		for _, o := range d.options() {
			if value, found := own[o[0]]; found {
				o[1] = value
				delete(own, o[0])
			}
			fmt.Fprintf(&b, "%s=%s\n", o[0], o[1])
		}
		for _, key := range slices.Sorted(maps.Keys(own)) {
			fmt.Fprintf(&b, "%s=%s\n", key, own[key])
		}
		return b.String(), nil
	}
	switch table := tableOf(query); {
	case table == "ATTLOG":
	case accessControlTable(table): // its punches must not be dropped
		return "", fmt.Errorf("table %s belongs to the access-control protocol", table)
	default:
		// Users, fingerprints, photos and the terminal's own log are not for us. Without an acknowledgement they would block
		// the punches behind them.
		n, err := countLines(r.Body)
		return fmt.Sprintf("OK: %d", n), err
	}
	// net/http reports a truncated body only once, while MaxBytesReader repeats the error on every read. Readers that look
	// ahead need that, or half a line could pass for a whole one.
	lines, err := linesOf(query, http.MaxBytesReader(w, r.Body, maxBody))
	if err != nil {
		return "", err
	}
	n, err := d.keep(r.Context(), lines)
	// Firmware takes an OK without the number for a failure, and repeats the request for ever.
	return fmt.Sprintf("OK: %d", n), err
}

// tableOf returns the table of an upload. Old firmware names none: its stamp tells which one it is.
func tableOf(query map[string]string) string {
	_, operations := query["opstamp"]
	switch table := strings.ToUpper(query["table"]); {
	case table != "":
		return table
	case operations:
		return "OPERLOG"
	default:
		return "ATTLOG"
	}
}

// fieldsOf returns the first value of each field, by its name in lower case: firmware writes SN and sn.
func fieldsOf(values url.Values) map[string]string {
	fields := make(map[string]string, len(values))
	for name, list := range values {
		fields[strings.ToLower(name)] = list[0]
	}
	return fields
}

// linesOf returns the lines of an upload. Most firmware sends them as plain text, whatever its Content-Type says. Some
// send them in the field data of a form or of the query.
func linesOf(query map[string]string, body io.Reader) (io.Reader, error) {
	if data := query["data"]; data != "" {
		return strings.NewReader(data), nil
	}
	in := bufio.NewReader(body)
	start, err := in.Peek(in.Size())
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	// A line has a space between date and time, and a form has none.
	if bytes.ContainsAny(bytes.TrimSpace(start), " \t\r\n") || !bytes.Contains(start, []byte("data=")) {
		return in, nil
	}
	text, err := io.ReadAll(in)
	if err != nil {
		return nil, err
	}
	form, err := url.ParseQuery(strings.TrimSpace(string(text)))
	if data := fieldsOf(form)["data"]; err == nil && data != "" {
		return strings.NewReader(data), nil
	}
	return bytes.NewReader(text), nil // to be set aside
}

// countLines reads a body to its end and returns the number of its lines, at least 1.
func countLines(body io.Reader) (int, error) {
	n := 0
	// open is true while the last line has no newline yet.
	open := false
	buf := make([]byte, 32<<10)
	for {
		size, err := body.Read(buf)
		if size > 0 {
			n += bytes.Count(buf[:size], []byte("\n"))
			open = !bytes.HasSuffix(buf[:size], []byte("\n"))
		}
		if err != nil {
			if open {
				n++
			}
			if errors.Is(err, io.EOF) {
				err = nil
			}
			return max(n, 1), err
		}
	}
}

// The reasons why a terminal is refused.
var (
	errUnknown = errors.New("its serial number is not in the settings")
	errSecret  = errors.New("the secret in its path is missing or wrong")
	errAddress = errors.New("its address is not the one in the settings")
)

// admit returns the terminal that sends a request.
func (g *Gateway) admit(r *http.Request, serial, secret string) (*device, error) {
	d := g.devices[serial]
	from, _ := netip.ParseAddrPort(r.RemoteAddr) // the zero address is in no network
	var err error
	switch {
	case d == nil:
		err = errUnknown
	case subtle.ConstantTimeCompare([]byte(secret), []byte(d.settings.Secret)) != 1 && d.settings.Secret != "":
		err = errSecret
	case d.network.IsValid() && !d.network.Contains(from.Addr().Unmap()):
		err = errAddress
	default:
		return d, nil
	}
	serial = serial[:min(len(serial), punch.MaxName)] // anyone can send a long one
	if g.refusals.add(serial, g.deps.Clock()) {
		add := "terminals: {" + serial + ": {zone: ZONE, secret: SECRET}}"
		if d != nil {
			add = "the secret of the settings to the terminal's server address, or the terminal's address to from"
		}
		g.deps.Log.WarnContext(r.Context(), "a terminal is refused", "serial", serial, "address", from.Addr().String(), "reason", err, "add", add)
	}
	return nil, err
}

const (
	// refusalEvery is how often the refusals of one serial number are logged. A terminal asks twice a minute.
	refusalEvery = time.Hour
	// maxRefused bounds the serial numbers in memory and in the log: anyone in the network can invent them.
	maxRefused = 100
)

// refusals counts requests of unknown terminals.
type refusals struct {
	mu     sync.Mutex // guards the fields below
	count  int
	logged map[string]time.Time
}

// add counts a refusal and reports whether it must be logged.
func (r *refusals) add(serial string, now time.Time) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.count++
	maps.DeleteFunc(r.logged, func(_ string, at time.Time) bool { return now.Sub(at) >= refusalEvery })
	if _, found := r.logged[serial]; found || len(r.logged) >= maxRefused {
		return false
	}
	if r.logged == nil {
		r.logged = make(map[string]time.Time)
	}
	r.logged[serial] = now
	return true
}
