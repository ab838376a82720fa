package names

import (
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// spellings replace the letters that Unicode does not split into a base and an accent.
var spellings = strings.NewReplacer(
	"ß", "ss", "æ", "ae", "œ", "oe", "þ", "th", "ø", "o", "ł", "l", "đ", "d", "ð", "d", "ħ", "h", "ı", "i", "ς", "σ", "’", "'",
)

// Fold returns a name in lower case and without accents, for sorting and searching.
func Fold(name string) string {
	return spellings.Replace(strings.Map(func(r rune) rune {
		// Drop accents and the optional marks of Arabic. Keep all other marks, because in scripts such as Devanagari and
		// Thai they are vowels.
		if (r >= '\u0300' && r <= '\u036f') || (r >= '\u064b' && r <= '\u0655') {
			return -1
		}
		return unicode.ToLower(r)
	}, norm.NFD.String(name)))
}
