// Package terminal reads the files of time clocks: ATTLOG files and CSV files of punches. Each line becomes an event,
// whose id is derived from the event's content alone. The same line in two files is therefore one punch.
//
// The package sends nothing and stores nothing. It does not resolve badges, so an event names the user of a terminal.
// DESIGN.md has the rules and their reasons.
package terminal
