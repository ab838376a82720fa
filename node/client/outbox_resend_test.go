package client

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

// TestResendPutsBackWhatWasRecordedSince records punches and puts those back that came after a backup. The outbox has
// room for one punch: the others must come back all the same.
func TestResendPutsBackWhatWasRecordedSince(t *testing.T) {
	o := mustOutbox(t, OutboxConfig{Receipts: true, MaxItems: 1})
	var sent []Request
	at := func(i int) time.Time { return recordedAt.Add(time.Duration(i) * time.Minute) }
	for i := range 5 {
		r := request()
		r.Source, r.Note = "gate-1", "late bus"
		if i%2 == 0 {
			r.At = r.ID.Time().Add(-time.Hour)
		}
		sent = append(sent, r)
		receipt := Receipt{
			ID: r.ID, Employee: r.Employee, Kind: r.Kind, PunchedAt: cmp.Or(r.At, r.ID.Time()), RecordedAt: at(i), HomeRegion: "x",
		}
		if err := o.removeRecorded([]Request{r}, []Receipt{receipt}); err != nil {
			t.Fatal(err)
		}
		if i == 1 { // the log begins a new file, and a power loss cuts a line
			if err := os.Rename(filepath.Join(o.cfg.Dir, receiptsFile), filepath.Join(o.cfg.Dir, receiptsOldFile)); err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(filepath.Join(o.cfg.Dir, receiptsFile), []byte(`{"id":"torn`), fileMode); err != nil {
				t.Fatal(err)
			}
		}
	}
	for range 2 { // after an interruption a person repeats the command
		if n, unreadable, err := o.Resend(t.Context(), at(1)); n != 4 || unreadable != 1 || err != nil {
			t.Fatalf("%d punches, %d unreadable lines, %v; want 4 and 1", n, unreadable, err)
		}
	}
	waiting, err := o.List(t.Context())
	if err != nil || len(waiting) != 4 {
		t.Fatalf("%d punches wait, %v; want 4", len(waiting), err)
	}
	for _, r := range sent[1:] {
		i := slices.IndexFunc(waiting, func(e Entry) bool { return e.equals(r) })
		if i < 0 || !waiting[i].At.Equal(punch.Microseconds(r.At)) || waiting[i].Source != r.Source || waiting[i].Note != r.Note {
			t.Errorf("%+v does not wait as it was sent, but %+v", r, waiting)
		}
	}
	if _, err := os.Stat(filepath.Join(o.cfg.Dir, waitingDir, sent[0].ID.String()+punchExt)); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the backup has the first punch, and it waits: %v", err)
	}
}

func TestResendGoesOnAfterAQuarantinedPunch(t *testing.T) {
	o := mustOutbox(t, OutboxConfig{Receipts: true})
	sent, receipts := make([]Request, resendChunk+5), make([]Receipt, resendChunk+5)
	for i := range sent {
		r := request()
		sent[i], receipts[i].Receipt = r, punch.Receipt{
			ID: r.ID, Employee: r.Employee, Kind: r.Kind, PunchedAt: r.ID.Time(), RecordedAt: recordedAt, HomeRegion: "x",
		}
	}
	if err := o.removeRecorded(sent, receipts); err != nil {
		t.Fatal(err)
	}
	other := sent[3]
	other.At = other.ID.Time().Add(-time.Hour)
	mustPut(t, o, other)
	if err := o.apply(t.Context(), []Request{other}, []Outcome{{Err: &Error{Status: 409, Code: punch.Conflict, Final: true}}}); err != nil {
		t.Fatal(err)
	}
	n, _, err := o.Resend(t.Context(), recordedAt)
	if waiting, _, _ := o.Len(t.Context()); n != len(sent)-1 || waiting != n || !errors.Is(err, ErrOtherPunch) {
		t.Fatalf("%d put back, %d waiting, %v; want all but one of %d, and its error", n, waiting, err, len(sent))
	}
	if _, err := o.Discard(t.Context(), other.ID); err != nil {
		t.Fatal(err)
	}
	if n, _, err := o.Resend(t.Context(), recordedAt); n != len(sent) || err != nil {
		t.Errorf("after the discard: %d put back, %v; want %d", n, err, len(sent))
	}
}
