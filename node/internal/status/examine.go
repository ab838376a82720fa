package status

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/punchclock/punchclock/node/internal/seal/sealing"
	"github.com/punchclock/punchclock/node/internal/store"
)

// Finding is the result of one check of `punchclock doctor`.
type Finding struct {
	Subject string `json:"subject"`
	// Wrong says what is wrong and what to do. It is empty when all is well.
	Wrong string `json:"wrong,omitempty"`
	Note  string `json:"note,omitempty"` // what was seen
}

const (
	// ExamineTimeout is the timeout of one check. A starting node waits for its database indefinitely, but a person is
	// waiting for the findings.
	ExamineTimeout = 10 * time.Second
	// renewBefore and failsSoon match the thresholds at which the alert CertificateExpires opens a ticket and pages.
	renewBefore = 14 * 24 * time.Hour
	failsSoon   = 2 * 24 * time.Hour
)

// ExamineSealKey checks the file of seal keys. A node starts whatever the state of this file, and only logs these
// problems.
func ExamineSealKey(file string) (note string, err error) {
	if file == "" {
		return "none, so pay periods close unsealed: see docs/reference/seals.md", nil
	}
	keys, err := sealing.ReadKeys(file)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return "", fmt.Errorf("%w; copy it from another node or a backup, or make the first key with `punchclock seal-key add`", err)
	case errors.Is(err, fs.ErrPermission):
		return "", fmt.Errorf("%w; give it the node's group and the mode 640", err)
	case err != nil:
		return "", err
	case !keys.Signs():
		return "", fmt.Errorf("%s has only public keys; copy it from another node, or run `punchclock seal-key add`", file)
	}
	info, err := os.Stat(file)
	if err == nil && info.Mode()&0o007 != 0 {
		err = fmt.Errorf("%s has the mode %o, which opens it to every account; run `chmod o= %[1]s`", file, info.Mode().Perm())
	}
	return strings.Join(keys.Public(), ", "), err
}

// ExamineEnds reports when each certificate expires. It reads the times from the metrics, as the alerts do.
func ExamineEnds(metrics prometheus.Gatherer) (found []Finding) {
	families, _ := metrics.Gather() // an earlier check has already read the certificates
	for _, family := range families {
		if family.GetName() != "punchclock_certificate_expiry_seconds" {
			continue
		}
		for _, m := range family.GetMetric() {
			f := Finding{Subject: "certificate"}
			for _, l := range m.GetLabel() {
				if l.GetName() == "certificate" {
					f.Subject += " " + l.GetValue()
				}
			}
			ends := time.Unix(int64(m.GetGauge().GetValue()), 0).UTC()
			f.Note = "ends " + ends.Format(time.DateOnly)
			switch left := time.Until(ends); {
			case left < failsSoon:
				f.Wrong = fmt.Sprintf("it ends at %s: renew it now, see docs/operations/keys.md#certificates", ends.Format(time.RFC3339))
			case left < renewBefore:
				f.Note += ": renew it soon, unless a program does it"
			}
			found = append(found, f)
		}
	}
	return found
}

// ExamineRights returns an error if the database account lacks privileges that a node needs.
func ExamineRights(ctx context.Context, db *store.DB) error {
	missing, err := db.MissingRights(ctx)
	if err != nil {
		return err
	}
	if len(missing) > 0 {
		return fmt.Errorf("the account of --database-url may not %s: run `punchclock migrate`, and use the account punchclock_node",
			strings.Join(missing, ", "))
	}
	return nil
}
