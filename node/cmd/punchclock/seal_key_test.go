package main

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/seal"
)

// sealKey runs a command on a file, and returns what it said with its error, and the file's content afterwards.
func sealKey(t *testing.T, command, file string) (said, content string) {
	t.Helper()
	f := sealKeyFile{file}
	var out strings.Builder
	err := map[string]interface{ Run(io.Writer) error }{"add": &sealKeyAdd{f}, "show": &sealKeyShow{f}, "retire": &sealKeyRetire{f}}[command].Run(&out)
	if err != nil {
		fmt.Fprint(&out, "error: ", err)
	}
	if strings.Contains(out.String(), "PRIVATE+") {
		t.Errorf("seal-key %s printed a private key: %s", command, &out)
	}
	text, _ := os.ReadFile(file) // empty if it is missing
	return out.String(), string(text)
}

func fileWith(t *testing.T, content string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "seal.key")
	if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

func TestSealKeysRotateInFilesOfAnyEditor(t *testing.T) {
	for name, layout := range map[string]string{
		"plain": "KEY\n", "no final newline": "KEY", "CRLF": "KEY\r\n", "BOM": "\ufeffKEY\r\n", "indented": "\n  KEY \t\n\n",
		"comments": "\ufeff# Zoë's\r\nKEY\r\n# the end",
	} {
		t.Run(name, func(t *testing.T) {
			private := seal.NewKey()
			before := strings.Replace(layout, "KEY", private, 1)
			file := fileWith(t, before)
			first, _ := sealKey(t, "show", file)
			if said, content := sealKey(t, "retire", file); !strings.Contains(said, "seal-key add` first") || content != before {
				t.Fatalf("retiring the only key said %q and left %q, want a refusal and %q", said, content, before)
			}
			second, added := sealKey(t, "add", file)
			if !strings.HasPrefix(added, before) || !strings.HasPrefix(second, "punchclock+") {
				t.Fatalf("add said %q and left %q, want a public key, and a line after %q", second, added, before)
			}
			said, retired := sealKey(t, "retire", file)
			if said != "retired "+first || strings.Contains(retired, private[len(private)-12:]) || strings.Count(retired, "#") != strings.Count(before, "#") {
				t.Fatalf("retire said %q and left %q, want %q retired and the comments kept", said, retired, first)
			}
			if said, _ := sealKey(t, "show", file); said != first+second {
				t.Errorf("show said %q, want %q", said, first+second)
			}
			if said, content := sealKey(t, "retire", file); !strings.HasPrefix(said, "error") || content != retired {
				t.Errorf("retiring the last private key said %q and left %q, want a refusal", said, content)
			}
		})
	}
}

func TestSealKeyLeavesAWrongFileAlone(t *testing.T) {
	key := seal.NewKey()
	for _, wrong := range []string{"region: shop\n", "# region: shop\n", key + "\n" + key[:len(key)-9], "\x00\x01", strings.Repeat("# long\n", 5000) + key} {
		for _, command := range []string{"add", "show", "retire"} {
			file := fileWith(t, wrong)
			if said, content := sealKey(t, command, file); !strings.HasPrefix(said, "error: "+file) || content != wrong {
				t.Errorf("%s on %.40q said %q and left %.200q, want an error that names the file, and no change", command, wrong, said, content)
			}
		}
	}
}

func TestOnlyAddMakesASealKeyFile(t *testing.T) {
	file := filepath.Join(t.TempDir(), "seal.key")
	for _, command := range []string{"show", "retire"} {
		if said, _ := sealKey(t, command, file); !strings.Contains(said, "no such file") {
			t.Errorf("%s said %q, want the file reported as missing", command, said)
		}
	}
	sealKey(t, "add", file)
	if info, err := os.Stat(file); err != nil || info.Mode() != 0o600 {
		t.Errorf("the new file is %v, %v; want it for its owner alone", info, err)
	}
	if said, content := sealKey(t, "add", fileWith(t, "")); !strings.HasPrefix(content, "PRIVATE+") {
		t.Errorf("add on an empty file said %q and left %q, want a key", said, content)
	}
}
