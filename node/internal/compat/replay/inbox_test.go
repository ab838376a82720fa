package replay

import (
	"bytes"
	"fmt"
	"io"
	"mime/quotedprintable"
	"net/mail"
	"regexp"
	"strings"
	"sync"
)

// inbox keeps the messages that a side's node has mailed.
type inbox struct {
	mu       sync.Mutex // guards messages
	messages []message
}

type message struct{ to, text string }

// receive ignores a message that it cannot parse, which the step that waits for it then reports.
func (in *inbox) receive(raw []byte) {
	m, err := mail.ReadMessage(bytes.NewReader(raw))
	if err != nil {
		return
	}
	text, _ := io.ReadAll(quotedprintable.NewReader(m.Body)) // a part is better than nothing
	in.mu.Lock()
	defer in.mu.Unlock()
	in.messages = append(in.messages, message{to: m.Header.Get("To"), text: string(text)})
}

// await waits for a message to an address that matches a pattern, and returns the pattern's first group.
func (in *inbox) await(address string, pattern *regexp.Regexp) (value string, err error) {
	err = await(fmt.Sprintf("a message to %s that matches %s", address, pattern), func() (bool, error) {
		in.mu.Lock()
		defer in.mu.Unlock()
		for _, m := range in.messages {
			if found := pattern.FindStringSubmatch(m.text); found != nil && strings.Contains(m.to, address) {
				value = found[1]
				return true, nil
			}
		}
		return false, nil
	})
	return value, err
}
