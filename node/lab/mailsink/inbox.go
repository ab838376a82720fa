package mailsink

import (
	"bytes"
	"io"
	"mime/quotedprintable"
	"net/mail"
	"regexp"
	"slices"
	"strings"
	"sync"
)

// Inbox keeps the messages that nodes have mailed. Its zero value is ready for use.
type Inbox struct {
	mu       sync.Mutex // guards messages
	messages []message
}

type message struct{ to, text string }

// Receive is the argument for Start. It ignores a message that it cannot parse, which Find then misses.
func (in *Inbox) Receive(raw []byte) {
	m, err := mail.ReadMessage(bytes.NewReader(raw))
	if err != nil {
		return
	}
	text, _ := io.ReadAll(quotedprintable.NewReader(m.Body)) // a part is better than nothing
	in.mu.Lock()
	defer in.mu.Unlock()
	in.messages = append(in.messages, message{to: m.Header.Get("To"), text: string(text)})
}

// Find returns the first group of a pattern in the latest message to an address that has it, or "".
func (in *Inbox) Find(address string, pattern *regexp.Regexp) string {
	in.mu.Lock()
	defer in.mu.Unlock()
	for _, m := range slices.Backward(in.messages) {
		if found := pattern.FindStringSubmatch(m.text); found != nil && strings.Contains(m.to, address) {
			return found[1]
		}
	}
	return ""
}
