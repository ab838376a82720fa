package gateway

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/netip"
	"path/filepath"
	"strconv"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/client"
	"github.com/punchclock/punchclock/node/internal/punchfile/terminal"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// maxWaiting is ten days of a gate that 500 people pass four times a day. A full outbox loses nothing: the terminal gets
	// no acknowledgement and keeps the rest in its own memory.
	maxWaiting = 20_000
	// punchBytes is the largest size of a stored punch. Sizing the outbox by it leaves the number of punches as the only
	// bound.
	punchBytes = 16 << 10
	// silentAfter is the time of several polls. The gateway sends no heartbeat for a terminal that has been silent for
	// longer.
	silentAfter = 2 * time.Minute
	// checkEvery is how often a terminal is asked to read its options again. Firmware that ignores it must not be asked at
	// each poll.
	checkEvery = time.Hour
)

// device is a terminal that the settings name.
type device struct {
	serial   string
	settings Terminal
	network  netip.Prefix
	format   terminal.Config
	folder   string
	box      *client.Outbox
	deps     Deps
	log      *slog.Logger

	mu     sync.Mutex // guards the fields below
	heard  time.Time  // the latest request
	offset string     // the option TimeZone that the terminal has read
	asked  time.Time  // when the terminal was told to read its options again

	accessControl bool // the terminal speaks the access-control protocol
}

func newDevice(cfg *Config, serial string, t Terminal, deps Deps) (*device, error) {
	location, err := zone.Load(t.Zone)
	if err != nil {
		return nil, err
	}
	network, err := t.network()
	if err != nil {
		return nil, err
	}
	if t.RepeatedHour == "" {
		t.RepeatedHour = terminal.RepeatedRefuse
	}
	folder := filepath.Join(cfg.Folder, serial)
	log := deps.Log.With("terminal", serial)
	box, err := client.OpenOutbox(client.OutboxConfig{
		Dir: folder, Company: cfg.Company, Source: serial, MaxItems: maxWaiting, MaxBytes: maxWaiting * punchBytes, Log: log, Clock: deps.Clock,
		Receipts: true, // the outbox resends from them after a restore of the database
		// The terminal has told the person that the punch is recorded.
		Unattended: true,
	})
	return &device{
		serial: serial, settings: t, network: network, folder: folder, box: box, deps: deps, log: log,
		format: terminal.Config{
			Format: terminal.ATTLOG, Company: cfg.Company, Source: serial, Zone: location, Repeated: t.RepeatedHour,
			NoState: "255", // a terminal without keys
		},
	}, err
}

// keep stores the lines of a request and returns their number. Without an error each line is on the disk: as a punch in
// the outbox, or among the lines that a person must look at.
func (d *device) keep(ctx context.Context, body io.Reader) (int, error) {
	lines, err := terminal.NewReader(body, d.format)
	if err != nil {
		return 0, err
	}
	var batch part
	for {
		p, err := lines.Next()
		refusal, refused := errors.AsType[*terminal.Refusal](err)
		switch {
		case refused:
			batch.refuse(lines.Text(), refusal.Err)
		case err == nil:
			batch.texts = append(batch.texts, lines.Text())
			batch.punches = append(batch.punches, client.Request{ID: p.ID, Employee: p.Employee, Kind: p.Kind, At: p.At, Source: p.Source, Note: p.Note})
		case !errors.Is(err, io.EOF):
			return 0, err
		}
		if end := errors.Is(err, io.EOF); end || len(batch.punches)+len(batch.aside) == client.MaxBatch {
			if err := d.store(ctx, &batch); err != nil || end {
				return lines.Lines(), err
			}
			batch = part{}
		}
	}
}

// part is a chunk of a request's lines. A request is stored chunk by chunk, so that a large one does not take much memory.
type part struct {
	punches []client.Request
	texts   []string // the lines of the punches
	aside   []string // lines without a punch
	reason  error    // why the first of those lines was refused
}

func (p *part) refuse(text string, reason error) {
	p.aside = append(p.aside, text)
	if p.reason == nil {
		p.reason = reason
	}
}

func (d *device) store(ctx context.Context, p *part) error {
	if len(p.punches) > 0 {
		refused, err := d.box.PutAll(ctx, p.punches)
		if err != nil {
			return err
		}
		for i, err := range refused {
			// A punch with a final refusal lies in the quarantine already.
			if errors.Is(err, client.ErrOtherPunch) {
				p.refuse(p.texts[i], fmt.Errorf("%w, perhaps before a change of the setting zone", err))
			}
		}
	}
	if len(p.aside) == 0 {
		return nil
	}
	d.log.WarnContext(ctx, "lines without a punch are set aside; correct them and import them with punchclock punches import",
		"lines", len(p.aside), "folder", d.folder, "first_reason", p.reason)
	return d.box.SetAside(ctx, p.aside)
}

// send sends what waits until ctx ends.
func (d *device) send(ctx context.Context) {
	var last punch.Code // each code is logged once, not at each attempt of a long outage
	d.box.Run(ctx, voice{d.deps.Sender, d}, func(f client.Flushed, err error) {
		if err != nil {
			d.log.ErrorContext(ctx, "the outbox fails", "error", err)
		}
		if len(f.Refused) > 0 {
			d.log.WarnContext(ctx, "punches were refused for good; look at them with punchclock punch --quarantine --outbox "+d.folder,
				"punches", len(f.Refused), "first_reason", f.Refused[0].Refusal.Detail)
		}
		code := punch.Code("")
		if f.Last != nil {
			code = f.Last.Code
		}
		if code != last && f.Last != nil {
			d.log.WarnContext(ctx, "punches wait for the service", "punches", f.Kept, "error", f.Last)
		}
		last = code
	})
}

// voice is the Sender of one terminal's outbox. It suppresses heartbeats while the terminal is silent.
type voice struct {
	Sender
	of *device
}

var errSilent = errors.New("the terminal is silent")

// Contact tells the service that the terminal works. The gateway must not say so for a terminal that is cut off: its
// employees would count as absent.
func (v voice) Contact(ctx context.Context, source string) error {
	v.of.mu.Lock()
	silent := v.of.deps.Clock().Sub(v.of.heard) > silentAfter
	v.of.mu.Unlock()
	if silent {
		return errSilent
	}
	return v.Sender.Contact(ctx, source)
}

// options are the answer to the handshake. It asks for punches alone, at once, and in clear text.
func (d *device) options() [][2]string {
	offset := d.timeZone()
	d.mu.Lock()
	d.offset = offset
	d.mu.Unlock()
	return [][2]string{
		// "None" lets the terminal continue where it was. A number would be a time on the terminal's clock, and after a
		// wrong clock was corrected, the terminal would skip all punches before that time.
		{"Stamp", "None"}, {"ATTLOGStamp", "None"},
		{"OpStamp", "9999"}, {"OPERLOGStamp", "9999"}, {"ATTPHOTOStamp", "None"},
		{"ErrorDelay", "30"},                                  // seconds until the terminal retries after a failure
		{"Delay", "30"},                                       // seconds between polls: ten for each five-minute heartbeat
		{"TransTimes", "00:00;14:05"}, {"TransInterval", "1"}, // for firmware without Realtime: each minute
		{"TransFlag", "TransData AttLog"}, {"TimeZone", offset}, {"Realtime", "1"}, {"Encrypt", "None"},
	}
}

// timeZone is the present offset as the protocol writes it: in hours, or in minutes if hours are not enough.
func (d *device) timeZone() string {
	_, seconds := d.deps.Clock().In(d.format.Zone).Zone()
	const (
		hour      = 3600
		mostHours = 12
	)
	if seconds%hour == 0 && seconds < mostHours*hour && seconds > -mostHours*hour {
		return strconv.Itoa(seconds / hour)
	}
	return strconv.Itoa(seconds / 60)
}

// localTime is the response to cdata?type=time.
func (d *device) localTime() string {
	return "Time=" + d.deps.Clock().In(d.format.Zone).Format("2006-01-02T15:04:05-07:00")
}

// packedTime is the response to rtdata?type=time: UTC as seconds since 2000, counting 31 days for every month.
func (d *device) packedTime() string {
	now := d.deps.Clock().UTC()
	days := ((now.Year()-2000)*12+int(now.Month())-1)*31 + now.Day() - 1
	seconds := ((days*24+now.Hour())*60+now.Minute())*60 + now.Second()
	return fmt.Sprintf("DateTime=%d,ServerTZ=%s", seconds, now.In(d.format.Zone).Format("-0700"))
}

// outdated reports whether the terminal must be told to read its options again, because the zone's UTC offset has changed
// or the gateway does not know which offset the terminal has. It returns true at most once in checkEvery.
func (d *device) outdated() bool {
	offset := d.timeZone()
	now := d.deps.Clock()
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.offset == offset || now.Sub(d.asked) < checkEvery {
		return false
	}
	d.asked = now
	return true
}
