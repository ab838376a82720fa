package attendance

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"math/bits"
	"reflect"
	"slices"

	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

// digest is the first 128 bits of a SHA-256 hash.
//
// Each day stores one digest of its punches and one of its rules (see Inputs). Comparing them with the digests of the
// current inputs shows whether the day is out of date, without folding it. The price is that the digested bytes must stay
// the same from release to release, or every stored day would look outdated. An optional feature therefore adds bytes
// only where it is used.
type digest [16]byte

func (d digest) String() string { return hex.EncodeToString(d[:]) }

// plus adds two digests as numbers. A sum of digests does not depend on the order of its parts.
func (d digest) plus(other digest) digest {
	low, carry := bits.Add64(binary.BigEndian.Uint64(d[8:]), binary.BigEndian.Uint64(other[8:]), 0)
	high, _ := bits.Add64(binary.BigEndian.Uint64(d[:8]), binary.BigEndian.Uint64(other[:8]), carry)
	var sum digest
	binary.BigEndian.PutUint64(sum[:8], high)
	binary.BigEndian.PutUint64(sum[8:], low)
	return sum
}

// digest identifies the punch after corrections.
func (e *event) digest() digest {
	var scratch [192]byte
	b := append(scratch[:0], e.id[:]...)
	b = binary.BigEndian.AppendUint64(b, uint64(e.micro))
	b = binary.BigEndian.AppendUint64(b, uint64(e.recorded))
	// skipFuture is not digested, because it changes as time passes, without any new input.
	void := e.skip == skipVoid
	review := e.skip == skipReview
	b = append(b, flag(void), flag(review), flag(e.fixed))
	b = appendText(b, string(e.kind))
	b = appendText(b, e.source)
	// The job and the place are appended only if there is one, so that the digests of other punches do not change.
	if place := cmp.Or(e.stored, &Punch{}).Place; e.job != "" || place != (punch.Place{}) {
		b = appendText(appendText(b, e.job), place.String())
	}
	sum := sha256.Sum256(b)
	return digest(sum[:len(digest{})])
}

func flag(set bool) byte {
	if set {
		return 1
	}
	return 0
}

func appendText(b []byte, s string) []byte {
	b = binary.AppendUvarint(b, uint64(len(s)))
	return append(b, s...)
}

func appendAbsences(b []byte, absences []Absence) []byte {
	for _, a := range absences {
		b = appendText(appendText(append(b, 2), a.Kind), string(a.Part))
		if a.Part == SomeMinutes {
			b = binary.AppendVarint(b, int64(a.Minutes))
		}
	}
	return b
}

// rulesDigest identifies all inputs of the date's day except its punches. end is the day boundary at which the next date
// begins.
func (f *folding) rulesDigest(p *plan, end int64) digest {
	var scratch [512]byte
	b := append(scratch[:0], p.settings.digest[:]...)
	b = appendText(b, p.loc.String())
	if p.schedule != nil {
		b = append(b, p.schedule.digest[:]...)
	}
	// The shift is digested in the form to which fold version 2 cuts it. The digests of stored days depend on
	// that form.
	cut := p.roster
	if p.holiday != nil {
		cut = without(cut, p.digestedMiddle, p.holiday.Part)
	}
	for _, a := range p.absences {
		cut = without(cut, p.digestedMiddle, a.Part)
	}
	cut = clip(cut, p.employment)
	b = append(b, flag(p.conflict), flag(p.unknown), flag(p.employed), flag(p.hasRoster), flag(p.hasRoster && cut.length() > 0))
	for _, t := range []int64{p.start, end, p.roster.start, p.roster.end, cut.start, cut.end} {
		b = binary.BigEndian.AppendUint64(b, uint64(t))
	}
	if p.holiday != nil {
		b = appendText(appendText(append(b, 1), p.holiday.Name), string(p.holiday.Part))
	}
	if p.workedAs != p.date.Weekday() {
		b = append(b, 'w', byte(p.workedAs))
	}
	b = appendAbsences(b, p.absences)
	// A night that belongs to the next date is cancelled by that date's leave or holiday.
	if p.workDate != p.date && (len(p.away) > 0 || p.closed != "") {
		b = appendText(append(b, 7), string(p.closed))
		b = appendAbsences(b, p.away)
	}
	// This is appended only when the rule applies, so that the digests of other days do not change.
	if p.review {
		b = append(b, 3)
	}
	if len(p.blocks) > 1 || len(p.standby) > 0 || p.statedWindow() > 0 {
		b = append(b, digestJSON(p.withStandby).String()...)
	}
	if p.dated && p.closed != "" && p.weeklyTarget > 0 && reflect.DeepEqual(p.withStandby, p.ofPattern) {
		// A dated shift is not cancelled by a holiday. If it equals the schedule's shift and another date of its week is
		// replanned too, nothing else in the digest would show that difference.
		b = append(b, 5)
	}
	if p.settings.Workplace != nil {
		b = appendText(appendText(append(b, 6), p.usual.site), p.usual.job)
		for _, block := range p.blocks {
			b = appendText(appendText(b, block.site), block.job)
		}
	}
	// On a date that is not replanned, the schedule's digest already covers these values.
	if p.replanned {
		b = append(b, 4, flag(p.flexible), flag(p.digestedLunch))
		for _, n := range []int64{p.statedTarget, p.digestedMiddle.start, p.digestedMiddle.end} {
			b = binary.AppendVarint(b, n)
		}
	}
	b = f.appendKind(b, p)
	sum := sha256.Sum256(b)
	return digest(sum[:len(digest{})])
}

// InputsOf returns the Inputs of each date from From to To without a fold. A sweep compares them with the stored days.
func InputsOf(t Timeline, r *Rules) map[Date]Inputs {
	// Punches ahead of now are inputs as well, so the time does not matter.
	f := newFolding(t, r, MaxDate.Time())
	defer f.release()
	f.planDates()
	f.collectEvents()
	f.sumInputs()
	all := make(map[Date]Inputs, int(t.To-t.From)+1)
	for d := t.From; d <= t.To; d++ {
		all[d] = f.inputs(d)
	}
	return all
}

// sumInputs counts and digests the punches of each date that is returned, and digests the decisions about its time.
func (f *folding) sumInputs() {
	f.counts = make([]int, len(f.plans))
	f.digests = make([]digest, len(f.plans))
	for i := range f.events {
		e := &f.events[i]
		if d := f.plans[e.plan].date; d < f.in.From || d > f.in.To {
			continue
		}
		f.counts[e.plan]++
		f.digests[e.plan] = f.digests[e.plan].plus(e.digest())
	}
	for _, c := range slices.Concat(f.decisions, f.requests) {
		if f.in.From <= c.WorkDate && c.WorkDate <= f.in.To {
			at := f.index(c.WorkDate)
			f.digests[at] = f.digests[at].plus(c.decisionDigest())
		}
	}
}

func (f *folding) inputs(d Date) Inputs {
	i := f.index(d)
	return Inputs{
		FoldVersion: FoldVersion, ZoneVersion: zone.Version(), Punches: f.counts[i],
		Digest: f.digests[i].String(), Rules: f.rulesDigest(&f.plans[i], f.plans[i+1].start).String(),
	}
}
