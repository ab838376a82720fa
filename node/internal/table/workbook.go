package table

import (
	"cmp"
	"context"
	"encoding/xml"
	"errors"
	"path"
	"slices"
	"strconv"
	"strings"
)

// maxSheets bounds the search for the sheet with the table.
const maxSheets = 200

// A caller with a small MaxBytes may read textRatio times as much text from a workbook, but at least leastText. Including
// garbage, reading a workbook takes up to six times this limit in memory.
const (
	textRatio = 8
	leastText = 16 << 20
)

// workbook converts a sheet to CSV with one line per row, so that all later steps are the same as for text files. It
// streams the XML itself, because the memory of a library that builds whole cells, rows and style tables cannot be
// bounded.
type workbook struct {
	parts      archive
	opts       Options
	maxText    int64 // of the shared strings, of a sheet, and of the first rows of all sheets
	sheets     []sheet
	shared     sharedStrings
	styles     []numberFormat
	date1904   bool
	hiddenRows map[int]bool // of the sheet that was read last
}

type sheet struct {
	name, part string
	hidden     bool
}

func exceeds(limit string, args ...any) error {
	return errorf(TooLarge, "the workbook has more than "+limit+"; save the sheet as CSV UTF-8", args...)
}

func damaged(cause error) error {
	return errorf(DamagedFile, "the workbook is damaged or incomplete (%q); %s", clip(cause.Error()), saveAs)
}

func (r *Reader) openWorkbook(ctx context.Context, data string, schema Schema, opts Options) (err error) {
	w := workbook{opts: opts, maxText: min(MaxBytes, max(leastText, textRatio*opts.MaxBytes))}
	if w.parts, err = openArchive(ctx, data, min(maxUnpacked, unpackRatio*opts.MaxBytes)); err != nil {
		return err
	}
	if err := w.load(ctx); err != nil {
		return err
	}
	chosen, err := w.chooseSheet(ctx, schema)
	if err != nil {
		return err
	}
	text, err := w.text(ctx, chosen, sheetRows, w.maxText)
	if err != nil {
		return err
	}
	r.dates.serials.date1904 = w.date1904
	r.hidden = w.hiddenRows
	if err := r.findHeader(ctx, scanner{rest: text}, ",", schema); err != nil {
		return err
	}
	if r.header.err != nil {
		r.header.err.Message += " (sheet " + strconv.Quote(chosen.name) + ")"
		r.header.err.Sheets = w.sheetNames()
	}
	r.report.Format = formatXLSX
	r.report.Sheet = chosen.name
	r.report.Sheets = w.sheetNames()
	return nil
}

// load reads everything but the sheets' cells.
func (w *workbook) load(ctx context.Context) error {
	related, err := w.parts.related(ctx, "/")
	if err != nil {
		return err
	}
	book := cmp.Or(related["/officeDocument"], "/xl/workbook.xml")
	if related, err = w.parts.related(ctx, book); err != nil {
		return err
	}
	if err := w.readSheetList(ctx, book, related); err != nil {
		return err
	}
	folder := path.Dir(book)
	if err := w.readStyles(ctx, cmp.Or(related["/styles"], folder+"/styles.xml")); err != nil {
		return err
	}
	if part := cmp.Or(related["/sharedStrings"], folder+"/sharedstrings.xml"); w.parts[part] != nil {
		return w.readStrings(ctx, part)
	}
	return nil
}

func (w *workbook) readSheetList(ctx context.Context, book string, related map[string]string) error {
	return w.parts.metadata(ctx, book, func(at xpath, tag xml.StartElement) error {
		if at.is("workbookPr") {
			w.date1904, _ = strconv.ParseBool(attribute(tag, "date1904")) // false if absent
		}
		if !at.is("sheets", "sheet") {
			return nil
		}
		s := sheet{clip(attribute(tag, "name")), related[attribute(tag, "id")], cmp.Or(attribute(tag, "state"), "visible") != "visible"}
		switch {
		case len(w.sheets) == maxSheets:
			return exceeds("%d sheets", maxSheets)
		case s.part != "" && slices.ContainsFunc(w.sheets, func(other sheet) bool { return other.part == s.part }):
			return errors.New("two sheets share one part") // the part would be unpacked once for each sheet
		}
		w.sheets = append(w.sheets, s)
		return nil
	})
}

func (w *workbook) sheetNames() (names []string) {
	for _, s := range w.sheets {
		names = append(names, s.name)
	}
	return names
}

// chooseSheet returns the requested sheet, or else the only visible sheet that has the header, or else the sheet that
// comes closest to having it.
func (w *workbook) chooseSheet(ctx context.Context, schema Schema) (closest sheet, err error) {
	if w.opts.Sheet != "" {
		return w.namedSheet(w.opts.Sheet)
	}
	var best *header
	var fitting []string
	left := w.maxText
	for _, s := range w.sheets {
		if s.hidden {
			continue
		}
		text, err := w.text(ctx, s, headerLines, left)
		if err != nil {
			return sheet{}, err
		}
		left -= int64(len(text))
		h := findHeader(ctx, scanner{rest: text}, ",", schema, w.opts)
		if h.found() {
			fitting = append(fitting, s.name)
		}
		if h.better(best) {
			best = h
			closest = s
		}
	}
	switch {
	case best == nil:
		return sheet{}, errorf(UnknownSheet, "the workbook has no visible sheet; %s", saveAs).choose("", w.sheetNames())
	case len(fitting) > 1:
		return sheet{}, errorf(AmbiguousSheet, "the sheets %s each have the columns; choose one with --sheet", quoted(fitting)).choose("", fitting)
	}
	return closest, nil
}

func (w *workbook) namedSheet(want string) (sheet, error) {
	names := w.sheetNames()
	if i := slices.IndexFunc(names, func(s string) bool { return strings.EqualFold(s, want) }); i >= 0 {
		return w.sheets[i], nil
	}
	if n, err := strconv.Atoi(want); err == nil && n >= 1 && n <= len(names) {
		return w.sheets[n-1], nil
	}
	return sheet{}, errorf(UnknownSheet, "--sheet: there is no sheet %q; the workbook has %s", clip(want), quoted(names)).choose("", names)
}
