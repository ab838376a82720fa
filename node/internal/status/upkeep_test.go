package status

import (
	"strings"
	"testing"
	"time"
)

func TestABackupFromTheFutureCountsAsNone(t *testing.T) {
	now := time.Date(2027, 6, 16, 10, 0, 0, 0, time.UTC)
	if b := describeBackup("backup", "2028-06-16T09:15:00Z", now); !b.At.IsZero() || !strings.Contains(b.Warning, "in the future") {
		t.Errorf("a backup of next year has the time %s and the warning %q, want no time and a warning", b.At, b.Warning)
	}
	if b := describeBackup("backup", "2027-06-16T10:01:00Z", now); b.At.IsZero() || b.Warning != "" {
		t.Errorf("a backup that is a minute ahead has the time %s and the warning %q, want it to count", b.At, b.Warning)
	}
}
