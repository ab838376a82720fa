package feed

import (
	"context"
	"slices"

	"github.com/punchclock/punchclock/node/internal/feed/webhooks"
)

// watch finds the webhooks of one kind that may have work, without reading the idle ones. A round reads the webhooks of three
// groups of companies: those with news in the last minutes, those that had a backlog in the previous round, and a few more
// in turn. News are only a hint. The turns therefore reach every webhook, at a cost
// for each round that does not depend on their number.
type watch[W any] struct {
	sender *Sender
	news   func(ctx context.Context, home, after string) (webhooks.News, error)
	read   func(ctx context.Context, home string, companies []string) ([]W, error)
	// backlog returns a webhook's company, and whether the webhook must be read again although it has no news.
	backlog func(*W) (company string, has bool)
	homes   map[string]*watched[W] // only the loop's goroutine uses the map
}

// watched is what a watch remembers of a home.
type watched[W any] struct {
	after string // the last company that has had its turn
	found []W    // by the previous round
}

// each visits the webhooks that may have work, in the homes of this node. held says that the webhook must get no pass. each
// reports whether any webhook may exist.
func (w *watch[W]) each(ctx context.Context, visit func(home string, webhook W, held bool)) (some bool) {
	homes := make(map[string]*watched[W])
	for _, home := range w.sender.deps.Homes() {
		state := w.homes[home]
		if state == nil {
			state = new(watched[W])
		}
		homes[home] = state

		inTurn := state.after != ""
		news, err := w.refresh(ctx, home, state)
		if err != nil {
			w.sender.complain(ctx, "the webhooks of a home cannot be read", err)
			some = true // the home may have webhooks, so polling must not slow down
			continue
		}
		some = some || inTurn || len(news.Turn)+len(state.found) > 0
		if news.Hold != nil && len(state.found) > 0 {
			w.sender.complain(ctx, "webhooks are not served", news.Hold)
		}
		for _, webhook := range state.found {
			visit(home, webhook, news.Hold != nil)
		}
	}
	w.homes = homes
	return some
}

// refresh replaces what a home's previous round has found. While webhooks are held, all of them have a backlog, and none can
// shrink. So only those whose turn has come are read, and the others are kept for the metrics. The same goes for
// a company that this node does not serve at present, such as a closed one.
func (w *watch[W]) refresh(ctx context.Context, home string, state *watched[W]) (webhooks.News, error) {
	news, err := w.news(ctx, home, state.after)
	if err != nil {
		return news, err
	}
	companies := slices.Clone(news.Turn)
	var kept []W
	for i := range state.found {
		switch company, has := w.backlog(&state.found[i]); {
		case !has:
		case news.Hold == nil && w.sender.deps.Owns(home, company):
			companies = append(companies, company)
		default:
			kept = append(kept, state.found[i])
		}
	}
	if news.Hold == nil {
		companies = append(companies, news.Recent...)
	}
	slices.Sort(companies)
	kept = slices.DeleteFunc(kept, func(webhook W) bool {
		company, _ := w.backlog(&webhook)
		_, read := slices.BinarySearch(companies, company)
		return read
	})

	found, err := w.read(ctx, home, slices.Compact(companies))
	if err != nil {
		return news, err
	}
	state.found = slices.Concat(kept, found)
	state.after = news.Next
	return news, nil
}

// watchOperators returns the watch of the operator's webhooks.
func (s *Sender) watchOperators() *watch[WebhookState] {
	return &watch[WebhookState]{
		sender: s, news: s.deps.Store.WebhookNews, read: s.deps.Store.OperatorsWebhooks,
		backlog: func(w *WebhookState) (string, bool) { return w.Company, w.Waiting+w.Dead > 0 || !w.Oldest.IsZero() },
	}
}
