package names

import (
	"strconv"
	"strings"
)

// Printable returns s with each character that is not graphic written as a Go escape, such as \n or \x1b. Bytes that are
// not UTF-8 become U+FFFD.
func Printable(s string) string {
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
