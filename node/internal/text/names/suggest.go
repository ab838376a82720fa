package names

import "strings"

// minTypo is the shortest name in which typos are looked for, because shorter names all resemble each other.
const minTypo = 3

// Suggest returns the known name that is nearest to name, or "" if none is near. It prefers a name that differs only in
// what spreadsheets change (case, leading zeros, punctuation at the ends) to one that is a single typo away. It does not
// look for typos in numbers, because neighbouring ids such as 4711 and 4712 belong to different people. Ties go to the
// first name in byte order.
func Suggest(name string, known []string) string {
	want := normalize(name)
	typos := len(want) >= minTypo && strings.Trim(want, "0123456789") != ""
	var same, near string
	for _, k := range known {
		switch have := normalize(k); {
		case k == name:
			return k
		case have == want && (same == "" || k < same):
			same = k
		case typos && (near == "" || k < near) && oneTypo(want, have):
			near = k
		}
	}
	if same != "" {
		return same
	}
	return near
}

func normalize(s string) string {
	return strings.TrimLeft(strings.ToLower(strings.Trim(s, " .-_'")), "0")
}

// oneTypo reports whether adding, dropping or replacing a byte, or swapping two neighbours, turns a into b.
func oneTypo(a, b string) bool {
	for a != "" && b != "" && a[0] == b[0] {
		a = a[1:]
		b = b[1:]
	}
	for a != "" && b != "" && a[len(a)-1] == b[len(b)-1] {
		a = a[:len(a)-1]
		b = b[:len(b)-1]
	}
	return (len(a) <= 1 && len(b) <= 1) || (len(a) == 2 && len(b) == 2 && a[0] == b[1] && a[1] == b[0])
}
