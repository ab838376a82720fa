package compact

import (
	"slices"
	"strings"
)

// encoder has a method for each kind of hole. Each method encodes the value at the start of s, and returns how many bytes
// of s it consumed, or noMatch if the decoder would not reproduce the same bytes.
type encoder struct {
	progress
	strings [maxStrings]string
	times   [maxTimes]string
}

// progress is the part of the encoder's state that is rolled back when a template fails halfway.
type progress struct {
	out               []byte
	nStrings, nTimes  int
	firstDate, offset string
}

const noMatch = -1

func pack(document, hints string) string {
	if len(document) > maxSize {
		return document
	}
	var e encoder
	e.out = append(make([]byte, 0, 256), marker)
	e.out = appendPair(appendPair(e.out, len(document)/100), len(document))
	for rest := document; rest != ""; {
		rest = e.next(rest)
	}
	if len(e.out)+len(hints) >= len(document) {
		return document
	}
	return string(e.out) + hints
}

// next writes one template, and returns the text after it.
func (e *encoder) next(s string) string {
	before := e.progress
	for i := textTemplate + 1; i < len(templates); i++ {
		// Most templates begin with `,"`, so the third byte rules them out without a call.
		if text := templates[i][0].text; (len(text) > 2 && len(s) > 2 && text[2] != s[2]) || !strings.HasPrefix(s, text) {
			continue
		}
		e.digits(i, 1)
		if rest, ok := e.match(templates[i], s); ok {
			return rest
		}
		e.progress = before
	}
	if s[0] == '"' {
		e.digits(quoteTemplate, 1)
		return s[1:]
	}
	n := 1 + strings.IndexAny(s[1:], `",{}`)
	if n == 0 {
		n = len(s)
	}
	e.digits(textTemplate, 1)
	return s[e.text(s[:n]):]
}

func (e *encoder) match(template []part, s string) (rest string, ok bool) {
	for _, p := range template {
		if s, ok = strings.CutPrefix(s, p.text); !ok {
			return "", false
		}
		var n int
		switch p.hole {
		case 's':
			n = e.text(untilQuote(s))
		case 'n':
			n = e.number(s)
		case 'd':
			n = e.date(s)
		case 't':
			n = e.time(untilQuote(s))
		case 'u':
			n = e.hex(s, uuidLayout)
		case 'h':
			n = e.hex(s, digestLayout)
		}
		if n == noMatch {
			return "", false
		}
		s = s[n:]
	}
	return s, true
}

func untilQuote(s string) string {
	s, _, _ = strings.Cut(s, `"`)
	return s
}

// digits writes n in a fixed number of digits, the lowest first.
func (e *encoder) digits(n, width int) {
	for range width {
		e.out = append(e.out, byte(zero+n%base))
		n = n / base
	}
}

// varint writes n in base 46, the lowest digit first. A digit from the upper half of the 92 says that another follows.
func (e *encoder) varint(n int) {
	for ; n >= base/2; n /= base / 2 {
		e.digits(base/2+n%(base/2), 1)
	}
	e.digits(n, 1)
}

func (e *encoder) text(s string) int {
	if i := slices.Index(words[:], s); i >= 0 {
		e.digits(shortString+i, 1)
		return len(s)
	}
	if i := slices.Index(e.strings[:e.nStrings], s); i >= 0 {
		e.digits(shortString+len(words)+i, 1)
		return len(s)
	}
	if len(s) < shortString {
		e.digits(len(s), 1)
	} else {
		e.digits(longString, 1)
		e.varint(len(s))
	}
	e.out = append(e.out, s...)
	if e.nStrings < maxStrings {
		e.strings[e.nStrings] = s
		e.nStrings++
	}
	return len(s)
}

// decimal parses up to nine decimal digits at the start of s, as if they were appended to the number lead.
func decimal(lead int, s string) (value, length int) {
	for value = lead; length < min(len(s), 9) && isDigit(s[length]); length++ {
		value = value*10 + int(s[length]-'0')
	}
	return value, length
}

// field reads the two digits after a separator at s[i], and reports whether they are there and below the limit.
func field(s string, i int, separator byte, limit int) (int, bool) {
	if len(s) < i+3 || s[i] != separator {
		return 0, false
	}
	value, n := decimal(0, s[i+1:i+3])
	return value, n == 2 && value < limit
}

func (e *encoder) number(s string) int {
	value, n := decimal(0, s)
	if n == 0 || (n > 1 && s[0] == '0') {
		return noMatch
	}
	e.varint(value)
	return n
}

// date encodes a date without checking that it exists, because decoding only has to reproduce the digits.
func (e *encoder) date(s string) int {
	year, n := decimal(0, s)
	month, isMonth := field(s, 4, '-', 13)
	day, isDay := field(s, 7, '-', 32)
	if n != 4 || year < firstYear || year >= firstYear+1000 || !isMonth || !isDay {
		return noMatch
	}
	e.digits(((year-firstYear)*13+month)*32+day, 3)
	if e.firstDate == "" {
		e.firstDate = s[:10]
	}
	return 10
}

// clock writes the hours and minutes that follow a separator.
func (e *encoder) clock(s string, separator byte) bool {
	hour, isHour := field(s, 0, separator, base)
	minute, isMinute := field(s, 3, ':', base)
	e.digits(hour+minute*base, 2)
	return isHour && isMinute
}

func (e *encoder) time(s string) int {
	if i := slices.Index(e.times[:e.nTimes], s); i >= 0 {
		e.digits(i, 1)
		return len(s)
	}
	second, ok := field(s, 16, ':', base)
	if !ok {
		return noMatch
	}
	flags := len(e.out)
	offset := s[19:]
	e.digits(maxTimes, 1)
	if s[:10] != e.firstDate {
		e.out[flags] += ownDate
		ok = e.date(s) != noMatch
	}
	if !ok || !e.clock(s[10:], 'T') {
		return noMatch
	}

	if second != 0 {
		e.out[flags] += hasSeconds
		e.digits(second, 1)
	}
	if strings.HasPrefix(offset, ".") {
		fraction, n := decimal(1, offset[1:]) // the 1 keeps leading zeros
		e.out[flags] += hasFraction
		e.varint(fraction)
		offset = offset[1+n:]
	}

	switch {
	case offset == e.offset:
	case offset == "Z":
		e.out[flags] += utc
	case len(offset) != 6 || !e.clock(offset, offset[0]):
		return noMatch
	case offset[0] == '+':
		e.out[flags] += east
	case offset[0] == '-':
		e.out[flags] += west
	default:
		return noMatch
	}
	e.offset = offset
	if e.nTimes < maxTimes {
		e.times[e.nTimes] = s
		e.nTimes++
	}
	return len(s)
}

// hex encodes hexadecimal text with the given layout, packing 13 bits into every two digits.
func (e *encoder) hex(s, layout string) int {
	if len(s) < len(layout) {
		return noMatch
	}
	var pending, bits int
	for i := range len(layout) {
		switch c := s[i]; {
		case (c == '-') != (layout[i] == '-'):
			return noMatch
		case c == '-':
			continue
		case isDigit(c):
			pending |= int(c-'0') << bits
		case 'a' <= c && c <= 'f':
			pending |= int(c-'a'+10) << bits
		default:
			return noMatch
		}
		if bits += 4; bits >= 13 {
			e.digits(pending&(1<<13-1), 2)
			pending = pending >> 13
			bits -= 13
		}
	}
	e.digits(pending, 2)
	return len(layout)
}
