package demo

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// guidePatience is how long a day may take to be computed, or a webhook to be delivered, on a busy machine.
const guidePatience = 45 * time.Second

// TestTheGuidesShowRealResponses follows the integrators' guides as a reader does: it starts the sample cafe of `make up`
// and runs every sh block in order. A json or text block shows the output of the sh block before it, and an http block
// shows a request that the webhook's receiver must get. With -v the test logs the real outputs, for updating the guides.
func TestTheGuidesShowRealResponses(t *testing.T) {
	longtest.Skip(t, "it starts a cluster with the sample cafe")
	mustEngines(t)
	for _, program := range []string{"curl", "jq"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skipf("%s is not installed", program)
		}
	}
	deliveries := make(chan string, 1000)
	receiver := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		request, err := httputil.DumpRequest(r, true)
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		deliveries <- strings.ReplaceAll(string(request), "\r\n", "\n")
	}))
	t.Cleanup(receiver.Close)
	shell := &readerShell{dir: startCafe(t), receiver: receiver.URL + "/punchclock"}

	secret := ""
	for _, guide := range []string{"api.md", "payroll-consumer.md"} {
		for _, step := range readExamples(t, guide) {
			output := shell.follow(t, step)
			if printed := webhookSecret.FindString(output); printed != "" {
				secret = printed
			}
			if step.delivery != "" {
				request := awaitDelivery(t, deliveries, step)
				checkSignatures(t, request, secret)
			}
		}
	}
}

// startCafe does what `make up` does, without the delays between regions. It returns a folder that has bin and .run, like
// the repository's root.
func startCafe(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	if _, err := cluster.BuildLab(t.Context(), programs); err != nil {
		t.Fatal(err)
	}
	if err := os.Symlink(programs, filepath.Join(dir, "bin")); err != nil {
		t.Fatal(err)
	}
	up := &Up{
		Engine: quickest(), NodesPerRegion: 2, CompaniesPerRegion: 1, Binary: mustBinary(t),
		State:        filepath.Join(dir, ".run", "cluster.json"),
		Sample:       true,
		SamplePeople: 25,
		SampleWeeks:  8,
	}
	printed, out := io.Pipe()
	var running sync.WaitGroup
	t.Cleanup(running.Wait) // the test's context has ended by then, which stops the cluster
	running.Go(func() {
		if err := up.Run(t.Context(), out); err != nil {
			t.Errorf("up: %v", err)
		}
		_ = out.Close() // never fails
	})
	// Up prints nothing until the cafe is loaded.
	if _, err := printed.Read(make([]byte, 1)); err != nil {
		t.Fatal("up ended before the cafe was ready")
	}
	running.Go(func() { _, _ = io.Copy(io.Discard, printed) })
	return dir
}

// example is an sh block of a guide, with the blocks that show its results.
type example struct {
	where    string // file and line
	script   string
	language string // of output: json, text, or empty if the guide shows no output
	output   string
	delivery string // the request that a webhook gets afterwards
}

var fencedBlock = regexp.MustCompile("(?ms)^ *```(\\w*)\n(.*?)^ *```$")

func readExamples(t *testing.T, guide string) []*example {
	t.Helper()
	content, err := os.ReadFile(filepath.Join("..", "..", "..", "docs", "integrating", guide))
	if err != nil {
		t.Fatal(err)
	}
	text := string(content)
	var examples []*example
	for _, match := range fencedBlock.FindAllStringSubmatchIndex(text, -1) {
		where := fmt.Sprintf("%s:%d", guide, 1+strings.Count(text[:match[0]], "\n"))
		language := text[match[2]:match[3]]
		block := text[match[4]:match[5]]
		if language == "sql" {
			continue // TestTheDocumentedChangefeed runs it
		}
		if language == "sh" {
			examples = append(examples, &example{where: where, script: block})
			continue
		}
		if len(examples) == 0 {
			t.Fatalf("%s: this block follows no sh block, so nothing would check it", where)
		}
		last := examples[len(examples)-1]
		switch {
		case language == "http" && last.delivery == "":
			last.delivery = block
		case (language == "json" || language == "text") && last.language == "":
			last.language = language
			last.output = block
		default:
			t.Fatalf("%s: nothing would check this %q block", where, language)
		}
	}
	if len(examples) == 0 {
		t.Fatalf("%s has no sh block", guide)
	}
	return examples
}

// posts reports whether the example sends a POST request, whose repetition would get a different response.
func (e *example) posts() bool {
	return strings.Contains(e.script, " -d '") && !strings.Contains(e.script, "-X PUT")
}

// check compares the result of running the example with the guide. The exit status counts only if the guide shows no
// output, because the examples that would run forever end with a timeout.
func (e *example) check(output string, exit error) error {
	switch e.language {
	case "json":
		return compareJSON(e.output, output)
	case "text":
		return compareText(e.output, output)
	default:
		return exit
	}
}

// readerShell stands for the reader's terminal. Each block runs in a bash of its own, so that it can be repeated, and hands
// its variables and functions to the next block in a file.
type readerShell struct {
	dir      string
	receiver string
}

const shellPrelude = `touch session
source ./session
trap '{ export -p; declare -f; } >session' EXIT
set -o allexport -o errexit -o nounset -o pipefail
`

func (s *readerShell) run(ctx context.Context, script string) (stdout, stderr string, err error) {
	ctx, cancel := context.WithTimeout(ctx, 2*guidePatience)
	defer cancel()
	var out, errs strings.Builder
	cmd := exec.CommandContext(ctx, "bash", "-c", shellPrelude+script)
	cmd.Dir = s.dir
	// Nothing else is inherited, because a proxy or a PUNCHCLOCK_ setting would send the requests elsewhere.
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + s.dir, "RECEIVER=" + s.receiver}
	cmd.Stdout = &out
	cmd.Stderr = &errs
	cmd.WaitDelay = time.Second
	err = cmd.Run()
	return out.String(), errs.String(), err
}

// follow runs an example and returns its output. It repeats a read until the output is as shown, because days are computed
// in the background and the test is faster than a reader.
func (s *readerShell) follow(t *testing.T, e *example) string {
	t.Helper()
	deadline := time.Now().Add(guidePatience)
	for {
		stdout, stderr, exit := s.run(t.Context(), e.script)
		err := e.check(stdout, exit)
		if err == nil {
			t.Logf("%s printed:\n%s", e.where, stdout)
			return stdout
		}
		if e.posts() || time.Now().After(deadline) || !routine.Sleep(t.Context(), 500*time.Millisecond) {
			t.Fatalf("%s: %v\nThe block:\n%s\nprinted:\n%s%s\nThe guide shows:\n%s", e.where, err, e.script, stdout, stderr, e.output)
		}
	}
}

// awaitDelivery returns the first request with the body that the guide shows, and checks that the guide shows its request
// line and all of its headers.
func awaitDelivery(t *testing.T, deliveries <-chan string, e *example) string {
	t.Helper()
	shownHead, shownBody, _ := strings.Cut(e.delivery, "\n\n")
	timeout := time.After(guidePatience)
	for {
		select {
		case <-timeout:
			t.Fatalf("%s: the receiver got no request like this:\n%s", e.where, e.delivery)
		case request := <-deliveries:
			t.Logf("%s delivered:\n%s", e.where, request)
			head, body, _ := strings.Cut(request, "\n\n")
			if compareJSON(shownBody, body) != nil {
				continue
			}
			if err := compareJSON(body, shownBody); err != nil {
				t.Errorf("%s: the guide does not show the whole body %s: %v", e.where, body, err)
			}
			if err := compareText(shownHead, head); err != nil {
				t.Errorf("%s: headers: %v", e.where, err)
			}
			return request
		}
	}
}

// checkSignatures signs the delivery in both ways that the guide describes, without the product's code.
func checkSignatures(t *testing.T, request, secret string) {
	t.Helper()
	head, body, _ := strings.Cut(request, "\n\n")
	headers := make(map[string]string)
	for line := range strings.SplitSeq(head, "\n") {
		name, value, _ := strings.Cut(line, ": ")
		headers[name] = value
	}
	seconds := headers["Webhook-Timestamp"]

	key, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(secret, "whsec_"))
	if err != nil {
		t.Fatalf("the secret %q: %v", secret, err)
	}
	standard := hmacSHA256(key, headers["Webhook-Id"]+"."+seconds+"."+body)
	own := hmacSHA256([]byte(secret), seconds+"."+body)
	for name, want := range map[string]string{
		"Webhook-Signature":    "v1," + base64.StdEncoding.EncodeToString(standard),
		"Punchclock-Signature": fmt.Sprintf("t=%s,v1=%x", seconds, own),
	} {
		if headers[name] != want {
			t.Errorf("%s is %q, want %q", name, headers[name], want)
		}
	}
}

func hmacSHA256(key []byte, text string) []byte {
	mac := hmac.New(sha256.New, key)
	_, _ = mac.Write([]byte(text)) // never fails
	return mac.Sum(nil)
}

var (
	webhookSecret = regexp.MustCompile(`whsec_\w+`)

	// varyingText matches the parts of a text that differ from run to run: times, secrets, signatures and numbers.
	varyingText = regexp.MustCompile(`\d{4}-\d\d-\d\dT[\d:.]+(Z|[+-]\d\d:\d\d)|whsec_\w+|v1[,=]\S+|\d+`)

	// varyingMember matches the JSON members whose values differ from run to run. The cafe's time zone depends on the hour,
	// and its hours and the board's counts depend on the weekday.
	varyingMember = regexp.MustCompile(`^(id|trace_id|seq|next|revision|zone|utc_offset|(\w+_)?seconds|working|expected|off)$`)
)

func maskVarying(text string) string {
	return varyingText.ReplaceAllString(strings.TrimSpace(text), "#")
}

// compareText requires the same lines, apart from their varying parts. The output may repeat them, as a stream of events
// does.
func compareText(shown, actual string) error {
	want := distinctLines(maskVarying(shown))
	got := distinctLines(maskVarying(actual))
	if !slices.Equal(got, want) {
		return fmt.Errorf("got the lines %q, want %q", got, want)
	}
	return nil
}

func distinctLines(text string) []string {
	lines := strings.FieldsFunc(text, func(r rune) bool { return r == '\n' })
	slices.Sort(lines)
	return slices.Compact(lines)
}

// compareJSON requires everything that is shown to be in the actual document, which may have more.
func compareJSON(shown, actual string) error {
	var want, got any
	if err := json.Unmarshal([]byte(shown), &want); err != nil {
		return fmt.Errorf("the guide's JSON: %w", err)
	}
	if err := json.Unmarshal([]byte(actual), &got); err != nil {
		return fmt.Errorf("the output is not JSON: %w", err)
	}
	return compareValue("", want, got)
}

// compareValue compares the values of the member with the given name.
func compareValue(name string, shown, actual any) error {
	if fmt.Sprintf("%T", shown) != fmt.Sprintf("%T", actual) {
		return fmt.Errorf("got the %T %v, want a %T", actual, actual, shown)
	}
	switch shown := shown.(type) {
	case map[string]any:
		return compareObject(shown, actual.(map[string]any))
	case []any:
		return compareList(name, shown, actual.([]any))
	case string:
		if maskVarying(shown) == maskVarying(actual.(string)) {
			return nil
		}
	}
	if shown != actual && !varyingMember.MatchString(name) {
		return fmt.Errorf("got %v, want %v", actual, shown)
	}
	return nil
}

func compareObject(shown, actual map[string]any) error {
	for _, name := range slices.Sorted(maps.Keys(shown)) {
		value, found := actual[name]
		if !found {
			return fmt.Errorf("%s is missing", name)
		}
		if err := compareValue(name, shown[name], value); err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
	}
	return nil
}

// compareList looks for the shown entries in their order, and allows others between them. A list that is shown as empty must
// be empty.
func compareList(name string, shown, actual []any) error {
	if len(shown) == 0 && len(actual) > 0 {
		return fmt.Errorf("got %v, want an empty list", actual)
	}
	for i, entry := range shown {
		found := slices.IndexFunc(actual, func(candidate any) bool { return compareValue(name, entry, candidate) == nil })
		if found < 0 {
			return fmt.Errorf("no entry is like entry %d of the guide, %v", i, entry)
		}
		actual = actual[found+1:]
	}
	return nil
}

// TestComparingWithAGuide makes sure that the comparison is not so lenient that an outdated example would pass.
func TestComparingWithAGuide(t *testing.T) {
	const actual = `{"id": "a", "status": 201, "kind": "in", "at": "2026-03-01T09:00:00Z", "marks": ["late", "review"]}`
	for shown, same := range map[string]bool{
		`{"id": "b", "at": "2027-01-02T10:00:00.5+01:00", "marks": ["review"]}`: true,

		`{"id": 1}`:                     false,
		`{"status": 200}`:               false,
		`{"kind": "out"}`:               false,
		`{"at": "2026-03-01"}`:          false,
		`{"trace_id": "a"}`:             false,
		`{"marks": []}`:                 false,
		`{"marks": ["review", "late"]}`: false,
	} {
		if err := compareJSON(shown, actual); (err == nil) != same {
			t.Errorf("comparing %s with %s: got the error %v, want a match: %t", shown, actual, err, same)
		}
	}
}
