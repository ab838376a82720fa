package seal

import (
	"bytes"
	"encoding/json/v2"
	"os"
	"regexp"
	"testing"

	"golang.org/x/mod/sumdb/tlog"
)

func TestTheVectorOfTheFormatPageVerifies(t *testing.T) {
	page := must(os.ReadFile("../../../docs/reference/seal-format.md"))
	text := regexp.MustCompile("(?s)```json\n(.*?)```").FindSubmatch(page)[1]
	key := regexp.MustCompile("Public key \\| `(.*?)`").FindSubmatch(page)[1]
	if statements, err := verdict(text, must(ParseKeys(string(key)))); statements != 1 || err != nil {
		t.Fatalf("%d statements were verified, want 1: %v", statements, err)
	}
	var f file
	must(0, json.Unmarshal(text, &f))
	item := f.Entries[0]
	leaf := tlog.RecordHash([]byte(item.Text))
	parent := tlog.NodeHash(leaf, item.Proof[0])
	for _, hash := range []tlog.Hash{leaf, parent, tlog.NodeHash(parent, item.Proof[1]), item.Disclosures[0].hash()} {
		if !bytes.Contains(page, []byte("| `"+hash.String()+"` |")) {
			t.Errorf("the table of the vector lacks the hash %s", hash)
		}
	}
}
