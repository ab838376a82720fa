package e2e_test

import (
	"bytes"
	"encoding/base64"
	"encoding/csv"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
)

// record is a row of a table, by column header.
type record map[string]string

// seconds reads a cell of decimal hours. An empty cell is zero.
func (r record) seconds(t *testing.T, header string) int64 {
	t.Helper()
	text, ok := r[header]
	if ok && text == "" {
		return 0
	}
	hours, err := strconv.ParseFloat(text, 64)
	if err != nil {
		t.Fatalf("column %q of %v: %v", header, r, err)
	}
	return int64(math.Round(hours * 3600))
}

func readRecords(t *testing.T, file []byte) (records []record) {
	t.Helper()
	rows, err := csv.NewReader(bytes.NewReader(file)).ReadAll()
	if err != nil || len(rows) == 0 {
		t.Fatalf("reading %q: %v", file, err)
	}
	for _, row := range rows[1:] {
		r := record{}
		for i, header := range rows[0] {
			r[header] = row[i]
		}
		records = append(records, r)
	}
	return records
}

// openWorkbook opens a workbook in LibreOffice and returns the rows of each sheet by its name. Cells are values rather
// than what is displayed, so hours have all their decimals. Without LibreOffice the test is skipped.
func openWorkbook(t *testing.T, workbook []byte) map[string][]record {
	t.Helper()
	if _, err := exec.LookPath("localc"); err != nil {
		t.Skip("LibreOffice Calc is not installed; run scripts/setup office")
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "book.xlsx"), workbook, 0o600); err != nil {
		t.Fatal(err)
	}
	const everySheetAsUTF8 = "csv:Text - txt - csv (StarCalc):44,34,76,1,,0,false,true,false,false,false,-1"
	office := exec.CommandContext(t.Context(), "localc", "-env:UserInstallation=file://"+dir+"/profile", "--headless", "--convert-to", everySheetAsUTF8, "book.xlsx")
	office.Dir, office.Env = dir, append(os.Environ(), "LC_ALL=C.UTF-8")
	said, err := office.CombinedOutput()
	files, _ := filepath.Glob(filepath.Join(dir, "book-*.csv"))
	if err != nil || len(files) == 0 {
		t.Fatalf("LibreOffice did not open the workbook: %v\n%s", err, said)
	}
	sheets := map[string][]record{}
	for _, name := range files {
		file, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		sheets[strings.TrimSuffix(strings.TrimPrefix(filepath.Base(name), "book-"), ".csv")] = readRecords(t, file)
	}
	return sheets
}

// download presses a button and returns the file that the page would save.
func (p *tab) download(button string) []byte {
	p.Helper()
	js[bool](p, `window.downloaded = null, URL.createObjectURL = (file) => (window.downloaded = file, "blob:none"), true`)
	p.hit(button)
	p.await("window.downloaded")
	file, err := base64.StdEncoding.DecodeString(js[string](p, `new Promise((done) => Object.assign(new FileReader(),
		{ onload: (e) => done(e.target.result.split(",")[1] ?? "") }).readAsDataURL(downloaded))`))
	if err != nil {
		p.Fatal(err)
	}
	return file
}
