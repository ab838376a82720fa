package paytest

import (
	"fmt"
	"maps"
	"regexp"
	"strings"
)

// feedConsumer is a payroll program that follows docs/integrating/payroll-consumer.md, and knows nothing else about Punchclock. It
// leaves out what the guide says about restores and about runs that an earlier release has closed.
type feedConsumer struct {
	last    int64
	waiting byEmployee            // the lists whose period has not arrived yet
	paid    map[string]byEmployee // by period
	// shown has the lists under a pseudonym that each period's latest closing has had. A person must deal with them.
	shown map[string]byEmployee
	// final has the payments that an erasure has ended.
	final map[payment]bool
	// doubted has the payments that a later closing has left alone, and that a person must check.
	doubted map[payment]bool
}

type byEmployee map[string]amounts

type payment struct{ period, employee string }

type feedChange struct {
	Seq            int64
	Kind, Employee string
	Document       struct {
		Period   string
		Closed   bool
		PayLists *int `json:"pay_lists"`
		Payable  []struct {
			Amount        string
			Seconds, Days float64
		}
	}
}

const pseudonymPrefix = "erased-"

var payableAmount = regexp.MustCompile(`^((regular|holiday|standby|flexitime_payout)_hours|((overtime|absence|premium|payout)_hours|payout_days):.+)$`)

func newFeedConsumer() *feedConsumer {
	return &feedConsumer{
		waiting: byEmployee{}, paid: map[string]byEmployee{}, shown: map[string]byEmployee{},
		final: map[payment]bool{}, doubted: map[payment]bool{},
	}
}

// poll reads one response, and reports whether it had any change.
func (c *feedConsumer) poll(r *run, limit int) bool {
	var got struct {
		Changes []feedChange
		Next    int64
	}
	r.call(r.shop.TokenOf("payroll", "accounts"), fmt.Sprintf("GET /v1/changes?after=%d&limit=%d", c.last, limit), nil, &got)
	for _, change := range got.Changes {
		if err := c.apply(change); err != nil {
			r.t.Errorf("the consumer stops at change %d: %v", change.Seq, err)
			return false
		}
	}
	c.last = got.Next
	return len(got.Changes) > 0
}

func (c *feedConsumer) apply(change feedChange) error {
	if change.Seq != c.last+1 && change.Kind != "retention" {
		return fmt.Errorf("it follows change %d", c.last)
	}
	switch doc := change.Document; {
	case change.Kind == "pay":
		list := amounts{}
		for _, line := range doc.Payable {
			if !payableAmount.MatchString(line.Amount) {
				return fmt.Errorf("the amount %q is unknown", line.Amount)
			}
			list[line.Amount] += line.Seconds/3600 + line.Days
		}
		c.waiting[change.Employee] = list
	case change.Kind == "period" && doc.Closed:
		if doc.PayLists == nil || *doc.PayLists != len(c.waiting) {
			return fmt.Errorf("pay_lists is missing, or differs from the %d lists that have arrived", len(c.waiting))
		}
		c.pay(doc.Period)
	case change.Kind == "erasure":
		for period, people := range c.paid {
			if people[change.Employee] != nil {
				c.final[payment{period, change.Employee}] = true
			}
		}
	}
	c.last = change.Seq
	return nil
}

// pay pays the difference between each person's list and what the period has paid her before.
func (c *feedConsumer) pay(period string) {
	lists := c.waiting
	c.waiting = byEmployee{}
	c.shown[period] = byEmployee{}
	if c.paid[period] == nil {
		c.paid[period] = byEmployee{}
	}
	for employee, list := range lists {
		switch key := (payment{period, employee}); {
		case strings.HasPrefix(employee, pseudonymPrefix):
			c.shown[period][employee] = list
		case !c.final[key]:
			c.paid[period][employee] = list
			c.doubted[key] = false
		}
	}
	for employee := range c.paid[period] {
		switch key := (payment{period, employee}); {
		case c.final[key], lists[employee] == nil && len(c.shown[period]) > 0:
			c.doubted[key] = true
		case lists[employee] == nil:
			c.paid[period][employee] = amounts{}
		}
	}
}

// totals returns what a period has paid in the end, once a person has replaced the doubted payments by the lists that were shown.
func (c *feedConsumer) totals(period string) byEmployee {
	all := byEmployee{}
	for employee, paid := range c.paid[period] {
		if !c.doubted[payment{period, employee}] {
			all[employee] = paid
		}
	}
	maps.Copy(all, c.shown[period])
	return all
}
