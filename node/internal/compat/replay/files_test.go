package replay

import (
	"encoding/csv"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/xuri/excelize/v2"
)

const workbookType = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"

// mediaTypes gives the Content-Type with which a file is sent, by the ending of its name.
var mediaTypes = map[string]string{
	".csv":   "text/csv",
	".dat":   "application/octet-stream",
	".ics":   "text/calendar",
	".json":  "application/json",
	".sheet": workbookType,
}

// readFile returns a file of testdata/files with its placeholders filled. A file that ends in .sheet is kept as CSV, so
// that it can be read and can have placeholders, and becomes a workbook here.
func (s *side) readFile(name string) ([]byte, error) {
	template, err := os.ReadFile(filepath.Join(filesFolder, name))
	if err != nil {
		return nil, err
	}
	text, err := s.fill(string(template))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	if filepath.Ext(name) == ".sheet" {
		return workbookOf(text)
	}
	return []byte(text), nil
}

// placeFile writes a file of testdata/files to the side's folder, for a command, and returns its path.
func (s *side) placeFile(name string) (string, error) {
	content, err := s.readFile(name)
	if err != nil {
		return "", err
	}
	path := filepath.Join(s.folder, strings.Replace(name, ".sheet", ".xlsx", 1))
	return path, os.WriteFile(path, content, 0o600)
}

func workbookOf(text string) ([]byte, error) {
	table := csv.NewReader(strings.NewReader(text))
	table.FieldsPerRecord = -1
	rows, err := table.ReadAll()
	if err != nil {
		return nil, err
	}
	book := excelize.NewFile()
	defer book.Close() //nolint:errcheck // it is only in memory
	for i, row := range rows {
		var cells []any
		for _, cell := range row {
			cells = append(cells, typedCell(cell))
		}
		if err := book.SetSheetRow("Sheet1", fmt.Sprint("A", i+1), &cells); err != nil {
			return nil, err
		}
	}
	buffer, err := book.WriteToBuffer()
	if err != nil {
		return nil, err
	}
	return buffer.Bytes(), nil
}

// typedCell turns dates and numbers into the cells that a spreadsheet program would make of them.
func typedCell(text string) any {
	if date, err := time.Parse(time.DateOnly, text); err == nil {
		return date
	}
	if number, err := strconv.ParseFloat(text, 64); err == nil {
		return number
	}
	return text
}
