// Package ledger keeps the books of leave and flexitime: the payouts and manual entries that people make, the lines of a
// statement, and the running balance of a flexitime account. It does no I/O, and node/attendance defines what a day is
// worth.
//
// Only payouts, manual entries and opening balances are records. Balances and all other lines are derived when they are
// read, because any earlier day, absence or date of employment can still change, and stored [Subtotals] are only a cache.
// Days of a closed pay period count as they were when it closed, and a later difference counts from the date on which it
// is booked. So the balance at the end of a closed period stays what payroll saw.
//
// node/internal/change/payouts.go decides who may add or remove a payout or a manual entry.
package ledger
