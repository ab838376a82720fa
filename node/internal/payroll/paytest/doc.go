// Package paytest compares a real node with a second calculator of pay. That calculator follows docs/using/rules.md
// and docs/reference/hours.md minute by minute. It shares no code with the product,
// so a difference is a fault in one of them or a gap in the manual.
//
// The package has only tests. Each seed is a random company, entered through the public API. Its exports, timesheets,
// seals and attendance report are compared, but not its marks, flexitime, wrong keys or the sites of kiosks. Beyond the first
// 20 seeds, most companies are folded in memory instead.
//
// The same companies also test the seals: ordinary life after a closing must raise no alarm, and an alteration must.
//
// Smaller companies with a bank test that every hour is paid once, whatever changes after a closing. They have a calculator of
// their own, and a consumer of the feed that follows docs/integrating/payroll-consumer.md.
//
// Two more searches take the same seeds. One compares leave balances with a calculator that follows
// docs/reference/leave-balances.md. The other writes a week of work as timecards in many layouts, and expects their import
// to pay what the original punches pay. Both run mostly in memory, and there reduce a failure to the inputs that cause it.
package paytest
