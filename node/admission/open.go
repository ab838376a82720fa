package admission

import "time"

// Open admits everything. Tests of parts behind a gate use it.
type Open struct{}

// Enter admits.
func (Open) Enter(Class, string, int) (time.Duration, bool) { return 0, true }

// EnterForwarded admits.
func (Open) EnterForwarded(Class, string, int) (time.Duration, bool) { return 0, true }

// Serves serves every class.
func (Open) Serves(Class) (time.Duration, bool) { return 0, true }

// Level is full service.
func (Open) Level() uint8 { return 0 }

// UploadAfter never asks a device to wait.
func (Open) UploadAfter(bool) time.Duration { return 0 }

// Refuse implements the gate of package httpapi.
func (Open) Refuse(Class, string, int) time.Duration { return time.Second }
