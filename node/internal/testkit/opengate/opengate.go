// Package opengate stands in for the gate of package admission, in tests of the parts behind it.
package opengate

import (
	"time"

	"github.com/punchclock/punchclock/node/internal/overload/admission"
)

// Open admits everything.
type Open struct{}

// Enter admits.
func (Open) Enter(admission.Class, string, int) (time.Duration, bool) { return 0, true }

// EnterForwarded admits.
func (Open) EnterForwarded(admission.Class, string, int) (time.Duration, bool) { return 0, true }

// Serves serves every class.
func (Open) Serves(admission.Class) (time.Duration, bool) { return 0, true }

// Level is full service.
func (Open) Level() uint8 { return 0 }

// UploadAfter never asks a device to wait.
func (Open) UploadAfter(bool) time.Duration { return 0 }

// Refuse implements the gate of package api.
func (Open) Refuse(admission.Class, string, int) time.Duration { return time.Second }
