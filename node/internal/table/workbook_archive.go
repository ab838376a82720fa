package table

import (
	"archive/zip"
	"context"
	"encoding/xml"
	"io"
	"path"
	"strings"
)

const (
	maxUnpacked = 256 << 20 // all parts of a workbook
	unpackRatio = 32        // a caller with a small MaxBytes gets this multiple of it instead
	maxMetadata = 8 << 20   // a part that lists sheets, styles or other parts
	maxParts    = 10_000
	zipEntry    = "PK\x01\x02" // begins each entry of the directory
)

// archive holds the parts of a workbook by partName.
type archive map[string]*zip.File

func partName(name string) string {
	return path.Join("/", strings.ToLower(strings.ReplaceAll(name, `\`, "/")))
}

// cancellable fails reads once its context has ended. That stops the decompressor, which can consume megabytes of input
// without returning a byte.
type cancellable struct {
	ctx  context.Context
	from io.ReaderAt
}

// ReadAt implements io.ReaderAt.
func (c cancellable) ReadAt(b []byte, offset int64) (int, error) {
	if err := c.ctx.Err(); err != nil {
		return 0, err
	}
	return c.from.ReadAt(b, offset)
}

// openArchive refuses a ZIP file that is too large, damaged or no .xlsx workbook. The sizes in its directory can be
// trusted, because archive/zip fails on a part that exceeds its declared size.
func openArchive(ctx context.Context, data string, limit int64) (archive, error) {
	if strings.Count(data, zipEntry) > maxParts { // checked before archive/zip allocates the entries
		return nil, exceeds("%d parts", maxParts)
	}
	directory, err := zip.NewReader(cancellable{ctx, strings.NewReader(data)}, int64(len(data)))
	if err != nil {
		return nil, damaged(err)
	}
	parts := make(archive)
	left := uint64(limit)
	names := make(map[string]bool)
	for _, part := range directory.File {
		if part.UncompressedSize64 > left {
			return nil, errorf(TooLarge, "the workbook unpacks to more than %s; save the sheet as CSV UTF-8", size(limit))
		}
		left -= part.UncompressedSize64
		if len(part.Name) <= maxName {
			name := partName(part.Name)
			parts[name] = part
			names[path.Base(name)] = true
		}
	}
	return parts, otherArchive(names)
}

// related returns the parts that a part refers to, by the id of each relationship and by its type, such as "/styles".
func (a archive) related(ctx context.Context, from string) (map[string]string, error) {
	dir, name := path.Split(from)
	targets := make(map[string]string)
	err := a.metadata(ctx, dir+"_rels/"+name+".rels", func(_ xpath, tag xml.StartElement) error {
		target := strings.ReplaceAll(attribute(tag, "Target"), `\`, "/")
		if !path.IsAbs(target) {
			target = dir + target
		}
		if target = partName(target); a[target] != nil {
			targets[attribute(tag, "Id")] = target
			targets["/"+path.Base(attribute(tag, "Type"))] = target
		}
		if len(targets) > maxParts {
			return exceeds("%d parts", maxParts)
		}
		return nil
	})
	return targets, err
}

func otherArchive(names map[string]bool) error {
	switch {
	case names["workbook.xml"]:
		return nil
	case names["workbook.bin"]:
		return errorf(UnsupportedFormat, "the file is a binary Excel workbook (.xlsb); %s", saveAs)
	case names["mimetype"] && names["content.xml"]:
		return errorf(UnsupportedFormat, "the file is in OpenDocument format (.ods); %s", saveAs)
	}
	return errorf(UnsupportedFormat, "the file is a ZIP archive but no .xlsx workbook; unpack it, or export the table as .xlsx or CSV")
}
