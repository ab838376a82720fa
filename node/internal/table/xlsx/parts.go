package xlsx

import (
	"cmp"
	"encoding/xml"
	"fmt"
	"io"
	"slices"
)

const (
	mainSchema     = "http://schemas.openxmlformats.org/spreadsheetml/2006/main"
	relationSchema = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
	packageSchema  = "http://schemas.openxmlformats.org/package/2006"
	typePrefix     = "application/vnd.openxmlformats-officedocument.spreadsheetml."

	// ContentType is the media type of a workbook.
	ContentType = typePrefix + "sheet"
)

func (w *Writer) beginPart(name string) {
	var part io.Writer
	flushErr := w.out.Flush()
	w.err = cmp.Or(w.err, flushErr)
	if w.err == nil {
		part, w.err = w.zip.Create(name)
	}
	if w.err != nil {
		part = io.Discard
	}
	w.out.Reset(part)
	fmt.Fprint(w.out, xml.Header)
}

// Close writes the parts that tie the sheets together, and the zip's directory. They come last, so a workbook that was
// cut off does not open.
func (w *Writer) Close() error {
	const (
		relations = `<Relationships xmlns="` + packageSchema + `/relationships">`
		relation  = `<Relationship Id="rId%d" Type="` + relationSchema + `/%s" Target="%s"/>`
		override  = `<Override PartName="/xl/%s.xml" ContentType="` + typePrefix + `%s+xml"/>`
		// Older versions of Excel are reported to crash when sorting by a filter that lacks this name.
		filter = `<definedName name="_xlnm._FilterDatabase" localSheetId="%d" hidden="1">%s</definedName>`
	)
	w.endSheet()

	ids := make([]int, len(w.sheets))
	for i := range ids {
		ids[i] = i + 1
	}
	slices.SortStableFunc(ids, func(a, b int) int { return w.sheets[a-1].Tab - w.sheets[b-1].Tab })

	var sheets, names, links, types []byte
	for tab, id := range ids {
		path := fmt.Sprint("worksheets/sheet", id)
		sheets = fmt.Appendf(sheets, `<sheet name="%s" sheetId="%d" r:id="rId%[2]d"/>`, appendEscaped(nil, w.sheets[id-1].Name), id)
		names = fmt.Appendf(names, filter, tab, appendEscaped(nil, w.filters[id-1]))
		links = fmt.Appendf(links, relation, id, "worksheet", path+".xml")
		types = fmt.Appendf(types, override, path, "worksheet")
	}

	w.beginPart("xl/styles.xml")
	fmt.Fprint(w.out, styleSheet)
	w.beginPart("xl/workbook.xml")
	fmt.Fprintf(w.out, `<workbook xmlns="%s" xmlns:r="%s"><bookViews><workbookView/></bookViews><sheets>%s</sheets>`+
		`<definedNames>%s</definedNames></workbook>`, mainSchema, relationSchema, sheets, names)
	w.beginPart("xl/_rels/workbook.xml.rels")
	fmt.Fprintf(w.out, relations+`%s`+relation+`</Relationships>`, links, len(ids)+1, "styles", "styles.xml")
	w.beginPart("_rels/.rels")
	fmt.Fprintf(w.out, relations+relation+`</Relationships>`, 1, "officeDocument", "xl/workbook.xml")
	w.beginPart("[Content_Types].xml")
	fmt.Fprintf(w.out, `<Types xmlns="%s/content-types"><Default Extension="xml" ContentType="application/xml"/>`+
		`<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>`+override+override+`%s</Types>`,
		packageSchema, "workbook", "sheet.main", "styles", "styles", types)

	flushErr := w.out.Flush()
	if err := cmp.Or(w.err, flushErr); err != nil {
		return err
	}
	return w.zip.Close()
}
