package replay

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/mailsink"
	"github.com/punchclock/punchclock/node/lab/passkey"
)

const (
	// patience bounds each wait. Only a replay that fails needs all of it.
	patience = 2 * time.Minute
	// A node looks for background work every few seconds, so faster polls would only cost processor time.
	pollEvery = 500 * time.Millisecond
)

// errStuck ends the replay, because a few such waits would use up the test's timeout, and its findings would be lost.
var errStuck = errors.New("the replay is stuck")

// side is one binary with its own node and database, and with the ids and tokens that it has handed out.
type side struct {
	*world
	name    string
	binary  string
	cluster *cluster.Cluster
	folder  string // for the files that commands read
	values  map[string]string
	inbox   mailsink.Inbox
	passkey passkey.Passkey
}

// run carries out a step and keeps the values that the step names. An error means that there is no result, or that the result
// lacks such a value.
func (s *side) run(ctx context.Context, st *step) (r result, err error) {
	if st.command != nil {
		r, err = s.execute(ctx, st.command)
	} else {
		r, err = s.request(ctx, st)
	}
	if err != nil || r.status != st.want {
		return r, err
	}

	for _, k := range st.keeps {
		groups := k.pattern.FindStringSubmatch(r.text(k.path))
		if groups == nil {
			return r, fmt.Errorf("found nothing to keep as %s in %s: %.600s", k.name, k.path, r.output)
		}
		s.values[k.name] = strings.TrimSpace(groups[1])
	}
	return r, nil
}

// request sends a step's request once. Only a successful read is repeated, while its response shows that background work
// is unfinished: because days are still being calculated, or because it lacks the text that the step waits for.
func (s *side) request(ctx context.Context, st *step) (r result, err error) {
	err = await("background work", func() (bool, error) {
		request, err := s.newRequest(ctx, st)
		if err != nil {
			return false, err
		}
		r, err = send(request)
		if err != nil || st.method != http.MethodGet || r.status != http.StatusOK {
			return true, err
		}
		return !unsettled.MatchString(r.output) && strings.Contains(r.output, st.until), nil
	})
	return r, err
}

func (s *side) newRequest(ctx context.Context, st *step) (*http.Request, error) {
	target, err := s.fill(st.target)
	if err != nil {
		return nil, err
	}
	body, mediaType, err := s.bodyOf(st)
	if err != nil {
		return nil, err
	}
	request, err := http.NewRequestWithContext(ctx, st.method, s.values["url"]+target, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	request.Close = true // the node could close an idle connection just when it is used again

	if len(body) > 0 {
		request.Header.Set("Content-Type", mediaType)
	}
	if st.caller != "anyone" {
		token, err := s.kept(st.caller)
		if err != nil {
			return nil, err
		}
		request.Header.Set("Authorization", "Bearer "+token)
	}
	for _, header := range st.headers {
		name, value, _ := strings.Cut(header, ": ")
		if value, err = s.fill(value); err != nil {
			return nil, err
		}
		request.Header.Set(name, value)
	}
	return request, nil
}

func (s *side) bodyOf(st *step) (body []byte, mediaType string, err error) {
	if st.file != "" {
		body, err = s.readFile(st.file)
		return body, mediaTypes[filepath.Ext(st.file)], err
	}
	text, err := s.fill(st.body)
	return []byte(text), "application/json", err
}

func send(request *http.Request) (result, error) {
	response, err := (&http.Client{Timeout: patience}).Do(request)
	if err != nil {
		return result{}, err
	}
	body, err := io.ReadAll(response.Body)
	if err := errors.Join(err, response.Body.Close()); err != nil {
		return result{}, err
	}
	return resultOfResponse(response.StatusCode, response.Header, string(body))
}

// execute runs a command with the operators' database role.
func (s *side) execute(ctx context.Context, words []string) (result, error) {
	arguments := make([]string, len(words))
	for i, word := range words {
		var err error
		if mediaTypes[filepath.Ext(word)] != "" {
			arguments[i], err = s.placeFile(word)
		} else {
			arguments[i], err = s.fill(word)
		}
		if err != nil {
			return result{}, err
		}
	}

	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	var stdout, stderr strings.Builder
	command := exec.CommandContext(ctx, s.binary, arguments...)
	command.Env = append(cleanEnvironment(), "PUNCHCLOCK_DATABASE_URL="+s.cluster.OperatorURL(region))
	command.Stdout = &stdout
	command.Stderr = &stderr
	if err := command.Run(); err != nil && command.ProcessState.ExitCode() < 0 {
		return result{}, fmt.Errorf("%w: %s", err, &stderr)
	}
	return resultOfCommand(command.ProcessState.ExitCode(), stdout.String(), stderr.String()), nil
}

// cleanEnvironment keeps the developer's own settings away from the commands.
func cleanEnvironment() []string {
	return slices.DeleteFunc(os.Environ(), func(setting string) bool { return strings.HasPrefix(setting, "PUNCHCLOCK_") })
}

// await polls until a condition holds, or until it returns an error.
func await(what string, done func() (bool, error)) error {
	deadline := time.Now().Add(patience)
	for {
		if ok, err := done(); ok || err != nil {
			return err
		}
		if time.Now().After(deadline) {
			return fmt.Errorf("%w: waited %v for %s", errStuck, patience, what)
		}
		time.Sleep(pollEvery)
	}
}
