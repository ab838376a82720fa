// Package payable is the one list of what a pay run pays a person. It does no I/O.
//
// The list has five sources: the run's days, the adjustments of earlier runs, payouts of leave and flexitime, payouts of banked
// overtime, and the offsets for hours that the bank has already settled. Exports, layouts, totals, costs, previews, the feed and the
// seal all take it from here, so that none of them can forget a source.
//
// A closing freezes each person's lines as a [Record], under the company's lock. The export of exactly that run then pays the record.
// Any other range of dates derives its lines from the same five sources, none of which changes on a closed date.
package payable
