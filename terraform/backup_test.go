package terraform_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/lab/executable"
)

// TestOldBackupsGoOnlyWhenNewerOnesExist runs scripts/aws-expire-backups on two folders that stand for buckets.
func TestOldBackupsGoOnlyWhenNewerOnesExist(t *testing.T) {
	buckets, bin := t.TempDir(), t.TempDir()
	const aws = `#!/bin/bash
cd "$BUCKETS" || exit
for url; do :; done # the last argument
path=${url#s3://}
case "$1 $2" in
"s3 ls") cd "${path%%/*}" && find "${path#*/}" -type f -printf '2026-12-01 00:00:00 1 %p\n' | sed 's|//|/|' ;;
"s3 rm") rm -r "$path" ;;
esac
`
	if err := executable.Write(filepath.Join(bin, "aws"), []byte(aws)); err != nil {
		t.Fatal(err)
	}
	// The second cluster began on the third day.
	days := []string{"20261128-100000.00/2026/11/28-100000.00", "20261128-100000.00/2026/11/29-000000.00", "20261130-090000.00/2026/11/30-090000.00", "20261130-090000.00/2026/12/01-000000.00"}
	// This one was made under a fast clock. It stays, and must not displace a good one.
	days = append(days, "20261130-090000.00/2126/12/01-000000.00")
	for _, bucket := range []string{"us", "eu"} {
		for _, day := range days {
			folder, name, _ := strings.Cut(day, "/")
			for _, path := range []string{folder + "/" + name, folder + "/incrementals/" + name + "/20261201/1"} {
				dir := filepath.Join(buckets, bucket, "clock", path)
				if err := os.MkdirAll(dir, 0o755); err != nil {
					t.Fatal(err)
				}
				mustWrite(t, dir, "BACKUP_MANIFEST", "")
			}
		}
	}
	left := func() (list []string) {
		for _, day := range days {
			folder, name, _ := strings.Cut(day, "/")
			for _, bucket := range []string{"us", "eu"} {
				for _, path := range []string{name, "incrementals/" + name} {
					if _, err := os.Stat(filepath.Join(buckets, bucket, "clock", folder, path)); err == nil {
						list = append(list, day)
					}
				}
			}
		}
		return list
	}
	for range 2 { // the second time nothing is old, however long ago that was
		cmd := exec.Command("../scripts/aws-expire-backups", "us", "eu")
		cmd.Env = append(os.Environ(), "PATH="+bin+":"+os.Getenv("PATH"), "BUCKETS="+buckets, "KEEP=3")
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
		if got := left(); len(got) != 16 || slices.Contains(got, days[0]) {
			t.Errorf("left are %q, want all parts of the newest three, and of the one from the future", got)
		}
	}
}
