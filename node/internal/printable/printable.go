// Package printable escapes users' text for a terminal, where it could otherwise move the cursor, forge a line or
// reverse the text around it. It is not for JSON, CSV or HTML, which have their own escaping.
package printable

import (
	"strconv"
	"strings"
)

// Text returns s with each character that is not graphic written as a Go escape, such as \n or \x1b. Bytes that are
// not UTF-8 become U+FFFD.
func Text(s string) string {
	var b strings.Builder
	for _, r := range s {
		if strconv.IsGraphic(r) {
			b.WriteRune(r)
		} else {
			b.WriteString(strings.Trim(strconv.QuoteRune(r), "'"))
		}
	}
	return b.String()
}
