package table

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Separators are the characters that may separate fields.
const Separators = ",;\t|"

// maxRowLines bounds how far a closing quote is searched for.
const maxRowLines = 100

// scanner splits text into records. Unlike encoding/csv it recovers from an unclosed quote at the next line, and accepts
// CR as a line end and spaces around quotes. A copy of a scanner saves its position.
type scanner struct {
	rest      string
	line      int // the last line consumed
	separator byte
	width     int // the header's number of fields, once known

	stream *stream // nil if rest is all of the remaining text
	offset int64   // where rest ends in the stream

	origins []record // for reshaped text, the number and error that each line had in the file
}

type record struct {
	line    int
	fields  []string
	err     *Error
	unnamed bool // it has been given the name above it
}

func filled(s string) bool { return s != "" }

func (r record) empty() bool { return r.err == nil && !slices.ContainsFunc(r.fields, filled) }

// nextLine consumes a line that ends with LF, CR LF, CR CR LF or CR.
func (s *scanner) nextLine() string {
	end := strings.IndexAny(s.rest, "\r\n")
	if end < 0 {
		end = len(s.rest)
	}
	line := s.rest[:end]
	s.rest = s.rest[end:]
	for _, ending := range [...]string{"\n", "\r\n", "\r\r\n", "\r"} {
		if rest, ok := strings.CutPrefix(s.rest, ending); ok {
			s.rest = rest
			break
		}
	}
	s.line++
	if s.stream != nil {
		line = strings.Clone(line) // so that a field which someone keeps does not keep its window alive
		if s.rest == "" {
			s.advance()
		}
	}
	// Time clocks pad a file with NUL, and DOS programs end it with 0x1A.
	return strings.TrimRight(line, "\x00\x1a")
}

// next consumes one record, which may be empty.
func (s *scanner) next() record {
	text := s.nextLine()
	r := record{line: s.line}
	if len(text) > MaxRowBytes {
		r.err = errorf(LongLine, "%v", ErrLongLine)
	} else if text != "" {
		r.fields, r.err = split(text, s.separator)
	}
	if r.err != nil && r.err.Message == unclosedQuote {
		s.continued(&r, text)
	}
	if s.origins != nil {
		origin := s.origins[r.line-1]
		r.line = origin.line
		r.err = cmp.Or(origin.err, r.err)
	}
	return r
}

// continued reads the rest of a record that has line breaks in quoted cells, and turns the line breaks into spaces. It
// changes nothing unless the result is a well-formed row. Two stray quotes on different lines also make a well-formed
// row, and must not silently swallow the rows between them, so the record is refused if its lines look like separate
// rows.
func (s *scanner) continued(r *record, first string) {
	ahead := *s
	lines := []string{first}
	bytes := len(first)
	for open := true; open; {
		line := ahead.nextLine()
		lines = append(lines, line)
		if bytes += len(line); (line == "" && ahead.rest == "") || bytes > MaxRowBytes || len(lines) > maxRowLines {
			return
		}
		open = strings.Count(line, `"`)%2 == 0
	}
	fields, err := split(strings.Join(lines, " "), s.separator)
	if err != nil || len(fields) < s.width {
		return
	}
	*s = ahead
	r.fields = fields
	r.err = nil
	rowLike := func(line string) bool { return strings.Count(line, string(s.separator))+1 == len(fields) }
	if s.width > 0 && rowLike(first) && slices.ContainsFunc(lines[1:], rowLike) {
		r.err = errorf(BadQuote, "lines %d to %d could be separate rows or one row with line breaks in a cell; remove the quotes or the line breaks", r.line, s.line)
	}
}

// namedSeparator returns the separator of a line such as "sep=;", which Excel understands.
func namedSeparator(line string) (string, bool) {
	name, ok := strings.CutPrefix(strings.ToLower(strings.Trim(line, `" `)), "sep=")
	if !ok || name == "" || strings.IndexByte(Separators, name[0]) < 0 {
		return "", false
	}
	return name[:1], true
}

func checkText(s string) *Error {
	switch {
	case strings.ContainsRune(s, utf8.RuneError):
		return errorf(BadText, "the line is not valid UTF-8; save the file as CSV UTF-8")
	case strings.ContainsFunc(s, unicode.IsControl):
		return errorf(BadText, "the line contains a control character, such as a tab inside a cell; remove it, or save the file as CSV UTF-8")
	}
	return nil
}

const unclosedQuote = "the quote is not closed; add the closing quote"

func split(text string, separator byte) ([]string, *Error) {
	fields := make([]string, 0, strings.Count(text, string(separator))+1)
	for {
		text = strings.TrimLeftFunc(text, func(c rune) bool { return unicode.IsSpace(c) && c != rune(separator) })
		inside := ""
		isQuoted := strings.HasPrefix(text, `"`)
		if isQuoted {
			end := closingQuote(text)
			if end < 0 {
				return nil, errorf(BadQuote, unclosedQuote)
			}
			inside = strings.ReplaceAll(text[1:end], `""`, `"`)
			text = text[end+1:]
		}
		field, rest, more := strings.Cut(text, string(separator))
		field = strings.TrimSpace(field)
		switch {
		case isQuoted && field != "":
			return nil, errorf(BadQuote, "there is text after the closing quote")
		case isQuoted:
			field = strings.TrimSpace(inside)
		default:
			if field = unwrap(field); strings.Contains(field, `"`) {
				return nil, errorf(BadQuote, `a quote in a field without quotes; write "" inside of quotes`)
			}
		}
		fields = append(fields, field)
		if !more {
			return fields, nil
		}
		text = rest
	}
}

// closingQuote returns the index of the quote that closes the one at text[0], or -1.
func closingQuote(text string) int {
	for i := 1; i < len(text); i++ {
		if text[i] != '"' {
			continue
		}
		if !strings.HasPrefix(text[i+1:], `"`) {
			return i
		}
		i++
	}
	return -1
}

// unwrap turns ="007", which programs write so that Excel keeps the zeros, into 007.
func unwrap(field string) string {
	if len(field) > 2 && strings.HasPrefix(field, `="`) && strings.HasSuffix(field, `"`) {
		return field[2 : len(field)-1]
	}
	return field
}
