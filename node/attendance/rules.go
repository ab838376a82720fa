package attendance

import (
	"cmp"
	"crypto/sha256"
	"encoding/json/v2"
	"fmt"
	"slices"
	"sort"
	"time"

	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

// FoldVersion is the version of the rules in this code. It must be raised whenever a change makes the same inputs give a
// different day.
const FoldVersion = 6

// RuleSet is what NewRules compiles: every version of the settings and schedules of a company, and its holidays.
type RuleSet struct {
	Settings  []Settings
	Schedules []Schedule
	Holidays  []Holiday
	Upgrades  []Upgrade
	// Created is when the company was created, or zero if that is not known. No day's hours depend on it.
	Created time.Time `json:",omitzero"`
}

// Upgrade says that a company's days are calculated by a newer rules version from a date on. A release that corrects a calculation
// keeps the earlier one for the dates before, so that it changes no hours that have been paid.
type Upgrade struct {
	RulesVersion int  `json:"rules_version"`
	From         Date `json:"from"`
}

// baseRulesVersion calculates the dates that no Upgrade covers.
const baseRulesVersion = 5

// Rules are the compiled rules of one company. They do not change, so goroutines may share them.
type Rules struct {
	settings    []settings // in the order of EffectiveFrom
	schedules   []schedule // in the order of Name and EffectiveFrom; a map would take more memory than a small company's schedules
	holidays    map[holidayKey]*Holiday
	makeUpDays  map[holidayKey]time.Weekday // nil without any
	weekChanges []Date                      // the first dates of weeks that begin on another day than the week before
	upgrades    []Upgrade
	created     time.Time
}

// Created returns RuleSet.Created.
func (r *Rules) Created() time.Time { return r.created }

// VersionOn returns the rules version by which a date is calculated. A corrected calculation asks it whether it applies.
func (r *Rules) VersionOn(d Date) int {
	version := baseRulesVersion
	for _, u := range r.upgrades {
		if u.From <= d {
			version = max(version, u.RulesVersion)
		}
	}
	return version
}

// HasBank reports whether any version of the settings banks overtime.
func (r *Rules) HasBank() bool {
	return slices.ContainsFunc(r.settings, func(s settings) bool { return s.HasBank() })
}

// HasBank reports whether the company or one of its sites banks overtime.
func (s *Settings) HasBank() bool {
	banks := func(pay *PayRules) bool { return pay != nil && pay.OvertimeBank != nil }
	siteBanks := func(site Site) bool { return banks(site.Pay) }
	return banks(s.Pay) || (s.Workplace != nil && slices.ContainsFunc(s.Workplace.Sites, siteBanks))
}

// hasRules6 reports whether the corrections of the rules version 6 apply to a date.
func (f *folding) hasRules6(d Date) bool { return f.rules.VersionOn(d) >= 6 }

type settings struct {
	Settings
	loc    *time.Location
	digest digest
	sites  map[string]*settings // the settings as they apply at each site
}

func compile(s Settings, load func(name string) (*time.Location, error)) (compiled settings, err error) {
	// SelfApproval does not affect any day, so it is kept out of the digest.
	s.SelfApproval = false
	compiled = settings{Settings: s, digest: digestJSON(s)}
	if compiled.loc, err = load(s.Zone); err != nil || s.Workplace == nil {
		return compiled, err
	}
	compiled.sites = make(map[string]*settings)
	for i := range s.Workplace.Sites {
		id := s.Workplace.Sites[i].ID
		local := &settings{Settings: s.At(id), digest: compiled.digest}
		if local.loc, err = load(local.Zone); err != nil {
			return compiled, err
		}
		compiled.sites[id] = local
	}
	return compiled, nil
}

type schedule struct {
	Schedule
	digest digest
}

// compare orders versions by the schedule's name, and then by their first date.
func (s *schedule) compare(name string, from Date) int {
	return cmp.Or(cmp.Compare(s.Name, name), cmp.Compare(s.EffectiveFrom, from))
}

type holidayKey struct {
	calendar string
	date     Date
}

// NewRules checks and compiles rules. A company needs at least one Settings. Before the first version of Settings, the
// first version applies. Before the first version of a schedule, the schedule has no shifts. Errors are Invalid.
func NewRules(set RuleSet) (*Rules, error) {
	r := &Rules{schedules: make([]schedule, 0, len(set.Schedules)), holidays: make(map[holidayKey]*Holiday, len(set.Holidays))}
	r.upgrades = slices.Clone(set.Upgrades)
	r.created = set.Created
	if len(set.Settings) == 0 {
		return nil, punch.InvalidField("settings", "must have at least one version; a company needs a time zone")
	}
	for _, s := range set.Settings {
		if err := s.Validate(); err != nil {
			return nil, fmt.Errorf("settings from %s: %w", s.EffectiveFrom, err)
		}
		compiled, err := compile(s, zone.Load)
		if err != nil {
			return nil, punch.InvalidField("zone", "%s", err)
		}
		r.settings = append(r.settings, compiled)
	}
	for _, s := range set.Schedules {
		if err := s.Validate(); err != nil {
			return nil, fmt.Errorf("schedule %s from %s: %w", s.Name, s.EffectiveFrom, err)
		}
		r.schedules = append(r.schedules, schedule{Schedule: s, digest: digestJSON(s)})
	}
	for _, h := range set.Holidays {
		if err := h.Validate(); err != nil {
			return nil, fmt.Errorf("holiday %s: %w", h.Date, err)
		}
		key := holidayKey{h.Calendar, h.Date}
		if _, worked := r.makeUpDays[key]; worked || r.holidays[key] != nil {
			return nil, punch.InvalidField("holidays", "calendar %s has two holidays on %s; leave one", h.Calendar, h.Date)
		}
		r.addToCalendar(key, &h)
	}
	err := r.sortVersions()
	r.findWeekChanges()
	return r, err
}

// WithZones returns a copy of the rules that takes its time zones from another table. A program that verifies a sealed
// statement needs that if the law has changed since the statement's table was published.
func (r *Rules) WithZones(load func(name string) (*time.Location, error)) (_ *Rules, err error) {
	other := *r
	other.settings = make([]settings, len(r.settings))
	for i := range r.settings {
		if other.settings[i], err = compile(r.settings[i].Settings, load); err != nil {
			return nil, err
		}
	}
	return &other, nil
}

// addToCalendar keeps make-up working days apart, so that no rule for holidays can apply to them.
func (r *Rules) addToCalendar(key holidayKey, h *Holiday) {
	if !h.Part.IsMakeUp() {
		r.holidays[key] = h
		return
	}
	if r.makeUpDays == nil {
		r.makeUpDays = make(map[holidayKey]time.Weekday)
	}
	r.makeUpDays[key] = time.Monday + time.Weekday(slices.Index(makeUpParts, h.Part))
}

// sortVersions sorts the versions by date. It rejects two versions with the same date, because nothing says which of them
// applies.
func (r *Rules) sortVersions() error {
	byDate := func(a, b settings) int { return cmp.Compare(a.EffectiveFrom, b.EffectiveFrom) }
	slices.SortStableFunc(r.settings, byDate)
	for i := 1; i < len(r.settings); i++ {
		if r.settings[i].EffectiveFrom == r.settings[i-1].EffectiveFrom {
			return punch.InvalidField("effective_from", "two versions of the settings apply from %s; leave one", r.settings[i].EffectiveFrom)
		}
	}
	slices.SortFunc(r.schedules, func(a, b schedule) int { return a.compare(b.Name, b.EffectiveFrom) })
	for i := 1; i < len(r.schedules); i++ {
		if s := &r.schedules[i]; r.schedules[i-1].compare(s.Name, s.EffectiveFrom) == 0 {
			return punch.InvalidField("effective_from", "two versions of schedule %s apply from %s; leave one", s.Name, s.EffectiveFrom)
		}
	}
	return nil
}

func (r *Rules) settingsOn(d Date) *settings {
	current := &r.settings[0]
	for i := 1; i < len(r.settings) && r.settings[i].EffectiveFrom <= d; i++ {
		current = &r.settings[i]
	}
	return current
}

// scheduleOn returns the version that applies on d, nil without one.
func (r *Rules) scheduleOn(name string, d Date) *schedule {
	later := sort.Search(len(r.schedules), func(i int) bool { return r.schedules[i].compare(name, d) > 0 })
	if later == 0 || r.schedules[later-1].Name != name {
		return nil
	}
	return &r.schedules[later-1]
}

// These constants say how many days of punches a fold needs around its dates. A work date needs the exact sessions of the
// preceding days of its week, for weekly overtime, and of two more dates, for the rest between days. A session can begin
// up to two dates before its work date, and the state at its start depends on the punches of at most two dates before
// that. maxMove bounds how far a shift can move a day boundary.
const (
	reachBack    = 8 // days before the start of the first week
	reachForward = 4 // days after the last date; its sessions take one, and the day boundary another
)

// Window returns the span of time from which Fold takes punches for the dates from and to: start <= t < end. Load the
// punches whose time is in one of the spans of PunchSpans for this window.
func (r *Rules) Window(from, to Date) (start, end time.Time) {
	first := r.sumsFrom(from)
	return (first - reachBack).Time(), (to + reachForward).Time()
}

// Span is a span of time: From <= t < Until.
type Span struct{ From, Until time.Time }

// PunchSpans returns the spans of recorded time whose punches can count in the window. Besides the window itself, these
// are the spans that an OpShift correction moves into it, which can lie as far away as 1970. The caller must also load
// the targets of all corrections by their ids.
func PunchSpans(start, end time.Time, corrections []Correction) []Span {
	spans := []Span{{start, end}}
	for _, c := range corrections {
		if c.Op != OpShift || c.Decision != Accepted {
			continue
		}
		by := time.Duration(c.BySeconds) * time.Second
		s := Span{later(c.From, start.Add(-by)), earlier(c.Until, end.Add(-by))}
		if s.From.Before(s.Until) {
			spans = append(spans, s)
		}
	}
	return spans
}

// Affected returns the work dates whose days can change when a punch at t arrives, changes or is removed. Because of
// weekly rules, the range extends to the end of the week. Most days in it stay the same, so callers should compare before
// they write.
func (r *Rules) Affected(t time.Time) (from, to Date) {
	// The time zone, the day boundary and the length of a session can each move a punch by one date. The check of the
	// rest between days reaches one date further.
	d := DateOf(t.UTC())
	for to = d + 16; r.sumsFrom(to) > d+4; {
		to--
	}
	return d - 3, to
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

func earlier(a, b time.Time) time.Time {
	if a.Before(b) {
		return a
	}
	return b
}

// digestJSON digests rules. New fields of Settings and Schedule need omitzero in their tag. Otherwise nodes of two
// releases would compute two digests for rules that do not use the field, and fold all days again and again.
func digestJSON(v any) digest {
	text, err := json.Marshal(v, json.Deterministic(true))
	if err != nil {
		panic(fmt.Sprintf("encoding rules that are valid: %v", err))
	}
	sum := sha256.Sum256(text)
	return digest(sum[:len(digest{})])
}
