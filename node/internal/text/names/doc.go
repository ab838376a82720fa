// Package names handles the names that people type or import. It compares names regardless of case and accents, finds the
// person to whom a cell of a file refers, suggests a known name for a mistyped one, and escapes such text for a terminal.
// It does no I/O. It never guesses: a suggestion only goes into a message, and does not replace the name.
package names
