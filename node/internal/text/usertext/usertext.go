// Package usertext checks the names, notes and reasons that people enter, before they are stored. It does not check ids, whose
// rules are in package punch, or the note of a punch, because a punch is evidence and is accepted whenever it can be stored.
//
// Stored text reaches terminals, calendars and mail, where a control character can be a command, and PostgreSQL cannot
// cast a document with a NUL to jsonb. So text must be UTF-8 without control characters. Format characters stay allowed,
// because Arabic, Persian and the Indic scripts need joiners and direction marks.
//
// Earlier releases stored some text that these checks refuse. Apply them to new or changed values only, never to a record
// that is being loaded, and escape stored text for the place where it is shown.
package usertext

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/punchclock/punchclock/node/punch"
)

// IsLine reports whether s is UTF-8 without control characters. Tabs and line breaks are control characters.
func IsLine(s string) bool {
	return utf8.ValidString(s) && !strings.ContainsFunc(s, unicode.IsControl)
}

// CheckLine returns an Invalid *punch.Error unless the value is a line of at most maxBytes bytes. It may be empty.
func CheckLine(field, value string, maxBytes int) error {
	if len(value) > maxBytes {
		return punch.InvalidField(field, "must be at most %d bytes, is %d", maxBytes, len(value))
	}
	return CheckCharacters(field, value)
}

// CheckLabel is CheckLine for a limit in characters, which gives every script the same room.
func CheckLabel(field, value string, maxCharacters int) error {
	if n := utf8.RuneCountInString(value); n > maxCharacters {
		return punch.InvalidField(field, "must be at most %d characters, is %d", maxCharacters, n)
	}
	return CheckCharacters(field, value)
}

// CheckName is CheckLabel for a value that must not be blank.
func CheckName(field, value string, maxCharacters int) error {
	if strings.TrimSpace(value) == "" {
		return punch.InvalidField(field, "must have 1 to %d characters, is blank", maxCharacters)
	}
	return CheckLabel(field, value, maxCharacters)
}

var layout = strings.NewReplacer("\t", " ", "\n", " ", "\r", " ")

// CheckParagraph is CheckLine for a value that may also have tabs and line breaks.
func CheckParagraph(field, value string, maxBytes int) error {
	return CheckLine(field, layout.Replace(value), maxBytes)
}

// CheckCharacters is CheckLine for a value whose length is bounded elsewhere. The error gives the code point of the first
// control character, because the user cannot see it.
func CheckCharacters(field, value string) error {
	if !utf8.ValidString(value) {
		return punch.InvalidField(field, "must be valid UTF-8")
	}
	for _, r := range value {
		if unicode.IsControl(r) {
			return punch.InvalidField(field, "must not contain control characters, has %U", r)
		}
	}
	return nil
}

// Line returns s with a space in place of each control character, for formats that have no way to escape one.
func Line(s string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return ' '
		}
		return r
	}, s)
}

// EscapeJSON returns a JSON document with the same meaning that is safe to print. Encoders escape only the control
// characters below the space, but a terminal also obeys those from U+007F to U+009F.
func EscapeJSON(document []byte) []byte {
	escaped := make([]byte, 0, len(document))
	for _, r := range string(document) {
		if r > ' ' && unicode.IsControl(r) {
			escaped = fmt.Appendf(escaped, `\u%04x`, r)
		} else {
			escaped = utf8.AppendRune(escaped, r)
		}
	}
	return escaped
}
