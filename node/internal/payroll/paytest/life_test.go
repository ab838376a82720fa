package paytest

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/seal"
	"github.com/punchclock/punchclock/node/internal/seal/report"
	"github.com/punchclock/punchclock/node/internal/seal/sealing"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/region"
)

// life is a random company from its first closing on.
type life struct {
	*run
	*world
	home  region.Name
	story []string // what has happened, for a failure's message

	keyFile      string
	keys         *seal.Keys
	newestKey    string // the only one that a verifier is given
	announcedKey string // after a theft, people accept this key when their phones ask

	phones    map[string]*phone
	cards     []object          // the lines of the table of badges
	unsent    []object          // punches that a device still holds
	requests  []string          // corrections that wait for a decision
	periods   map[string]bool   // whether each is closed
	files     map[string][]byte // each period's latest download
	witnesses []seal.Checkpoint
	removed   bool // an erasure or retention may have left a period without statements
}

func TestOnlyTamperingRaisesAnAlarm(t *testing.T) {
	w := newWorld(t)
	eachSeed(t, w.env, func(uint64) bool { return true }, func(r *run) {
		l := &life{
			run: r, world: w, home: region.Name(homes[0]), keyFile: filepath.Join(r.t.TempDir(), "seal.key"),
			phones: map[string]*phone{}, periods: map[string]bool{}, files: map[string][]byte{},
		}
		defer func() {
			if r.t.Failed() {
				r.t.Logf("-seeds=%d-%[1]d -today=%s: %s", r.seed, *today, strings.Join(l.story, "; "))
			}
		}()
		l.live()
	})
}

// isOld picks every seventh company. It has worked so long ago that retention can remove its periods.
func (l *life) isOld() bool { return l.seed%7 == 3 }

func (l *life) live() {
	l.begin()
	l.setPeriod("first", true)
	l.expectCalmPhones()
	for round := range 2 {
		for range between(l.run, 1, 4) {
			l.happen()
		}
		if round == 1 && l.isOld() {
			l.expire()
		}
		l.expectCalm()
	}
	l.tamper()
}

func (l *life) tell(format string, args ...any) {
	l.story = append(l.story, fmt.Sprintf(format, args...))
}

// exec runs SQL in which $1 is the company, and reports whether it has found a row.
func (l *life) exec(sql string, args ...any) bool {
	l.t.Helper()
	tag, err := l.sql.Exec(l.t.Context(), sql, append([]any{l.shop.Company}, args...)...)
	must(l.t, err)
	return tag.RowsAffected() > 0
}

// ofCompany names the regions, because every index begins with the region.
const ofCompany = ` WHERE crdb_region IN ('eu-west', 'us-east') AND company_id = $1`

// begin lets two of the company's people work, with their phones and with cards.
func (l *life) begin() {
	if l.isOld() {
		l.today -= 420
	}
	l.addKey()
	l.readPresets()
	l.staff = 2
	l.setUp()
	l.addHolidays(l.first, 2)
	l.changeRota(l.first, 9)
	if !l.isOld() { // leave cannot be requested so late
		l.addTimeOff(l.first, 1)
	}
	all := l.work()
	for _, p := range l.people {
		l.phones[p.id] = &phone{zone: p.zone.String()}
		l.punchAs(p, all)
	}
	if l.oneIn(3) {
		l.handOver()
	}
	if l.oneIn(4) {
		l.hireAtMidnight()
	}
	l.correctOne()
	l.request()

	// The checks overlook what arrived in the minute before a seal, so all of this must have happened earlier.
	l.exec(`UPDATE punches SET received_at = punched_at, recorded_at = punched_at, late = false, review = false` + ofCompany)
	l.exec(`UPDATE corrections SET made_at = made_at - interval '1 hour'` + ofCompany)
	for _, p := range l.phones {
		for _, receipt := range p.receipts {
			receipt["received_at"] = receipt["punched_at"]
			receipt["recorded_at"] = receipt["punched_at"]
		}
	}
}

func (l *life) punchAs(p *person, all []object) {
	card := "card-" + p.id
	var byPhone, byCard []object
	cardShare := pick(l.run, 1, 2, 4)
	for _, body := range all {
		switch {
		case body["employee"] != p.id:
		case l.oneIn(15):
			l.unsent = append(l.unsent, body)
		case l.oneIn(cardShare):
			body["employee"] = card
			byCard = append(byCard, body)
		default:
			byPhone = append(byPhone, body)
		}
	}
	if !l.oneIn(6) {
		l.addCard(object{"badge": card, "employee": p.id, "from": l.first - 70})
	}
	if byCard != nil {
		l.send(l.manager, byCard)
	}
	l.punchByPhone(p.id, byPhone...)
}

// punchByPhone gives the phone the receipts. The manager's token sends the punches, because a leaver's is refused today.
func (l *life) punchByPhone(employee string, batch ...object) {
	if batch != nil {
		p := l.phones[employee]
		p.receipts = append(p.receipts, l.send(l.manager, batch)...)
	}
}

func (l *life) dates() (from, to attendance.Date) {
	return attendance.DateOf(l.first.time()), attendance.DateOf(l.last.time())
}

func (l *life) rebuild(into fold.Store) {
	from, to := l.dates()
	_, err := fold.Rebuild{Home: l.home, Company: l.shop.Company, From: from, To: to, Chunk: 128, Clock: time.Now}.Run(l.t.Context(), into)
	must(l.t, err)
}

// seal takes the sealer's steps until none is left. The sealer waits for queued folds, so those come first, as in a sweep.
func (l *life) seal() {
	if l.exec(`DELETE FROM pending` + ofCompany) {
		l.rebuild(store.Present{DB: l.asNode})
	}
	for more := true; more; {
		var err error
		_, more, err = l.asNode.SealNext(l.t.Context(), string(l.home), l.shop.Company, l.keys)
		must(l.t, err)
	}
}

// faults checks the seals as `attendance check` does, with the key file and every earlier download as a witness.
func (l *life) faults() (list []string) {
	check := sealing.Check{Store: l.env.Store, Home: string(l.home), Company: l.shop.Company, Keys: l.keys, Witnesses: l.witnesses, Now: time.Now()}
	check.From, check.To = l.dates()
	must(l.t, check.Run(l.t.Context()))
	for _, f := range check.Findings {
		if f.Fault {
			list = append(list, f.Period+" "+f.Employee+": "+f.What)
		}
	}
	return list
}

func (l *life) expectNone(who string, alarms []string) {
	if len(alarms) > 0 {
		l.t.Errorf("%s raises %d false alarms, first: %s", who, len(alarms), alarms[0])
	}
}

func (l *life) expectCalmPhones() {
	l.tell("phones check")
	for _, id := range slices.Sorted(maps.Keys(l.phones)) {
		l.expectNone("the phone of "+id, l.visit(id))
	}
}

func (l *life) expectCalm() {
	l.rebuild(store.Present{DB: l.asNode})
	l.seal()
	days := fold.Comparison{Store: store.Present{DB: l.env.Store}}
	if l.rebuild(&days); len(days.Differences) > 0 {
		l.t.Errorf("the check finds other days than a rebuild: %v", days.Differences[0])
	}
	l.expectNone("the check", l.faults())
	for period := range l.periods {
		l.verify(period)
	}
	l.expectCalmPhones()
	if l.t.Failed() {
		l.t.FailNow() // the same alarms would follow
	}
}

// verify downloads a period, and does what `punchclock verify --days` does.
func (l *life) verify(period string) {
	file := l.call(l.manager, "GET /v1/periods/"+period+"/statements", nil, nil)
	key, err := seal.ParseKeys(l.newestKey)
	must(l.t, err)
	var said strings.Builder
	err = report.Write(&said, bytes.NewReader(file), key, true)
	if l.removed && errors.Is(err, report.ErrPartly) && !bytes.Contains(file, []byte(`\"statement\":`)) {
		err = nil
	}
	if err != nil || strings.Contains(said.String(), "ithheld") {
		l.t.Errorf("verify raises a false alarm about %s: %v\n%s", period, err, &said)
	}
	header, err := seal.ReadHeader(bytes.NewReader(file))
	must(l.t, err)
	head, err := l.keys.Open(header.Checkpoint)
	must(l.t, err)
	l.witnesses = append(l.witnesses, head)
	l.files[period] = file
}
