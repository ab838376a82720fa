package replay

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/lab/passkey"
)

var (
	placeholder    = regexp.MustCompile(`\{(-?\w[\w-]*)(?::([^{}"\s]+))?\}`)
	mailedCode     = regexp.MustCompile(`\b(\d{4} ?\d{4})\b`)
	unsubscribeKey = regexp.MustCompile(`[?&]key=([\w-]+)`)
)

// fill replaces the placeholders that README.md lists.
func (s *side) fill(text string) (filled string, err error) {
	filled = placeholder.ReplaceAllStringFunc(text, func(whole string) string {
		parts := placeholder.FindStringSubmatch(whole)
		value, failure := s.valueOf(parts[1], parts[2])
		if failure != nil {
			err = errors.Join(err, fmt.Errorf("%s: %w", whole, failure))
		}
		return value
	})
	return filled, err
}

func (s *side) valueOf(name, detail string) (string, error) {
	if days, err := strconv.Atoi(name); err == nil {
		if detail == "" {
			detail = time.DateOnly
		}
		return s.monday().AddDate(0, 0, days).Format(detail), nil
	}
	switch name {
	case "id":
		return uuidAt(s.began, detail), nil
	case "punch":
		return s.punchID(detail)
	case "token":
		s.values[detail] = sessionToken(detail)
		return s.values[detail], nil
	case "file":
		return s.valueInFile(detail)
	case "passkey":
		return s.answerChallenge(detail)
	case "mailed-code":
		return s.awaitMail(detail, mailedCode)
	case "unsubscribe-key":
		return s.awaitMail(detail, unsubscribeKey)
	}
	return s.kept(name)
}

func (s *side) kept(name string) (string, error) {
	value, known := s.values[name]
	if !known {
		return "", fmt.Errorf("no earlier step has kept a value named %s", name)
	}
	return value, nil
}

// awaitMail waits for a message to an address that matches a pattern, and returns the pattern's first group.
func (s *side) awaitMail(address string, pattern *regexp.Regexp) (value string, err error) {
	err = await(fmt.Sprintf("a message to %s that matches %s", address, pattern), func() (bool, error) {
		value = s.inbox.Find(address, pattern)
		return value != "", nil
	})
	return value, err
}

// monday returns the start of the current week in UTC. The script counts its dates from there, so that each of them is
// the same day of the week in every run.
func (w *world) monday() time.Time {
	today := w.began.UTC().Truncate(24 * time.Hour)
	daysSinceMonday := (int(today.Weekday()) + 6) % 7
	return today.AddDate(0, 0, -daysSinceMonday)
}

// punchID returns the id of a punch at a time such as -14T08:00. A punch without the member at takes its id's time.
func (s *side) punchID(when string) (string, error) {
	var days, hour, minute int
	if _, err := fmt.Sscanf(when, "%dT%d:%d", &days, &hour, &minute); err != nil {
		return "", fmt.Errorf("write a day and a time such as -14T08:00: %w", err)
	}
	sinceMidnight := time.Duration(hour)*time.Hour + time.Duration(minute)*time.Minute
	return uuidAt(s.monday().AddDate(0, 0, days).Add(sinceMidnight), when), nil
}

// uuidAt returns a UUID of version 7. Its random bits come from a name, so that all sides get the same id, and lists that
// are sorted by id have the same order.
func uuidAt(at time.Time, name string) string {
	millis := at.UnixMilli()
	bits := fmt.Sprintf("%x", sha256.Sum256([]byte(name)))
	return fmt.Sprintf("%08x-%04x-7%s-8%s-%s", millis>>16, millis&0xffff, bits[:3], bits[3:6], bits[6:18])
}

// sessionToken returns the token that a device chooses for its session.
func sessionToken(name string) string {
	bits := sha256.Sum256([]byte(name))
	return "pcs_" + base64.RawURLEncoding.EncodeToString(bits[:])
}

// valueInFile writes a kept value to a file, for a command that reads a token or a download from there.
func (s *side) valueInFile(name string) (string, error) {
	value, err := s.kept(name)
	if err != nil {
		return "", err
	}
	path := filepath.Join(s.folder, name)
	return path, os.WriteFile(path, []byte(value), 0o600)
}

// answerChallenge returns the credential with which a new or the existing passkey answers the kept value "challenge".
func (s *side) answerChallenge(which string) (string, error) {
	var options passkey.Options
	if err := json.NewDecoder(strings.NewReader(s.values["challenge"])).Decode(&options); err != nil {
		return "", fmt.Errorf("read the kept value challenge: %w", err)
	}
	var credential map[string]any
	switch {
	case which == "new":
		s.passkey, credential = passkey.New(publicHost, publicURL, options)
	case s.passkey.Key != nil:
		credential = s.passkey.Assert(options)
	default:
		return "", fmt.Errorf("the %s passkey is missing: use {passkey:new} first", which)
	}
	text, err := json.Marshal(credential)
	return string(text), err
}
