package e2e_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/chromedp/cdproto/inspector"
	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
)

// maxIncidents keeps the report readable for a page that is offline on purpose, and so fails many requests.
const maxIncidents = 40

// incidents records what goes wrong in a tab, so that a failed test names its cause. chromedp receives and decodes these
// events anyway, so listening to them costs the browser nothing.
type incidents struct {
	mu      sync.Mutex // guards the fields below
	latest  []string
	url     string
	pending map[network.RequestID]string // the method and URL of each request that has not ended
}

// note runs in the loop that reads the tab's messages, so it must not call the browser.
func (in *incidents) note(event any) {
	in.mu.Lock()
	defer in.mu.Unlock()
	switch e := event.(type) {
	case *page.EventFrameNavigated:
		in.url = e.Frame.URL
		in.add("opened %s", e.Frame.URL)
	case *network.EventRequestWillBeSent:
		in.pending[e.RequestID] = e.Request.Method + " " + e.Request.URL
	case *network.EventLoadingFinished:
		delete(in.pending, e.RequestID)
	case *network.EventLoadingFailed:
		in.add("%s failed: %s %s", in.pending[e.RequestID], e.ErrorText, e.BlockedReason)
		delete(in.pending, e.RequestID)
	case *log.EventEntryAdded: // These include statuses from 400 on, and violations of the Content-Security-Policy.
		if e.Entry.Level == log.EntryLevelError {
			in.add("the browser logged: %s %s", e.Entry.Text, e.Entry.URL)
		}
	case *runtime.EventExceptionThrown:
		in.add("%s %s", e.ExceptionDetails.Text, describe(e.ExceptionDetails.Exception))
	case *runtime.EventConsoleAPICalled:
		if e.Type == runtime.ConsoleAPICalledTypeError {
			in.add("console.error: %s", describe(e.Args...))
		}
	case *inspector.EventTargetCrashed:
		in.add("the tab crashed")
	}
}

// add appends a line with the time, by which it can be found in the nodes' logs. The lock is held.
func (in *incidents) add(format string, values ...any) {
	in.latest = append(in.latest, time.Now().UTC().Format("15:04:05.000 ")+fmt.Sprintf(format, values...))
	if len(in.latest) > maxIncidents {
		in.latest = in.latest[1:]
	}
}

// describe returns the text of JavaScript values. That of an error includes its stack.
func describe(values ...*runtime.RemoteObject) string {
	var texts []string
	for _, value := range values {
		switch {
		case value == nil:
		case value.Description != "":
			texts = append(texts, value.Description)
		default:
			texts = append(texts, string(value.Value))
		}
	}
	return strings.Join(texts, " ")
}

func (in *incidents) String() string {
	in.mu.Lock()
	defer in.mu.Unlock()
	return fmt.Sprintf("a tab is at %s, with the pending requests %q, after:\n%s",
		in.url, slices.Sorted(maps.Values(in.pending)), strings.Join(in.latest, "\n"))
}
