package node

import (
	"context"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"github.com/punchclock/punchclock/node/adminapi"
	"github.com/punchclock/punchclock/node/admission"
	"github.com/punchclock/punchclock/node/crdb"
	"github.com/punchclock/punchclock/node/dispatch"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/tempo"
	"github.com/punchclock/punchclock/node/timesheet"
	"github.com/punchclock/punchclock/node/zone"
	"github.com/punchclock/punchclock/region"
	"github.com/punchclock/punchclock/region/gossip"
)

// reporter tells an operator what this node knows of the cluster.
type reporter struct {
	self        region.Member
	cluster     *region.Cluster
	switches    *region.Switches
	regions     *knownRegions
	gate        *admission.Gate
	dispatch    *dispatch.Dispatch
	gossip      *gossip.Gossip
	db          *crdb.DB
	folder      *timesheet.Folder
	staffed     *staffedRegions
	refolds     *refoldReport
	overview    scanned[state.Overview]
	replication func() *adminapi.Replication
	upkeep      atomic.Pointer[adminapi.Upkeep] // nil on CockroachDB
	log         *slog.Logger
	clock       func() time.Time
	tempo       tempo.Tempo
}

// status is the cluster as this node sees it, with what the database says of the companies.
func (r *reporter) status(ctx context.Context) adminapi.Status {
	ctx, cancel := context.WithTimeout(ctx, companiesTimeout)
	defer cancel()
	// Reload the regions, because one may just have been added or removed. If the reload fails, the old list is used.
	_, _ = r.regions.refresh(ctx)
	s := r.view()
	var err error
	if s.Companies, err = r.switchedCompanies(ctx); err == nil {
		s.RestoredAt, err = r.db.RestoredAt(ctx)
	}
	if err == nil {
		err = r.markUnused(ctx, s.Regions)
	}
	if err == nil {
		s.Refold, err = r.refold(ctx)
	}
	if err == nil {
		var overview state.Overview
		overview, err = r.overview.get(ctx, r.clock(), r.tempo.Poll(scannedAge), func(ctx context.Context) (state.Overview, error) {
			return r.db.StatesOverview(ctx, false)
		})
		s.Unreviewed = len(overview.Restored)
		s.AskingToClose = len(overview.Asking)
	}
	if err != nil {
		s.CompaniesUnknown = "the database did not answer"
		r.log.WarnContext(ctx, "could not read the state of the companies", "error", err)
	}
	return s
}

// markUnused distinguishes regions that are not in use yet from regions that have lost their nodes. Counting a region's
// companies reads all companies, so it does that only if there is a region in which no node was ever seen.
func (r *reporter) markUnused(ctx context.Context, regions []adminapi.Region) error {
	neverStaffed := func(one adminapi.Region) bool { return one.Nodes == 0 && !r.staffed.has(region.Name(one.Name)) }
	if !slices.ContainsFunc(regions, neverStaffed) {
		return nil
	}
	uses, err := r.db.RegionUses(ctx)
	if err != nil {
		return err
	}
	for i, one := range regions {
		regions[i].Unused = neverStaffed(one) && !slices.ContainsFunc(uses, func(u crdb.RegionUse) bool { return u.Name == one.Name && u.Homes > 0 })
	}
	return nil
}

// view returns the cluster as this node sees it, without querying the database.
func (r *reporter) view() adminapi.Status {
	s := adminapi.Status{Node: r.self.Node, Region: string(r.self.Region), TimeZones: zone.Version(), Replication: r.replication()}
	s.Upkeep = r.upkeep.Load()
	gate := r.gate.State()
	s.Admission = adminapi.Admission{
		Limit: gate.Limit, Wait: gate.Wait, Refused: gate.RefusedShare, Largest: gate.Largest, LargestShare: gate.LargestShare,
	}
	for _, b := range r.dispatch.Batchers() {
		s.Homes = append(s.Homes, adminapi.Home{Region: string(b.Home), Way: b.Kind, Waiting: b.Waiting, CircuitOpen: b.Open})
	}
	for _, f := range r.folder.Failures() {
		s.FoldFailures = append(s.FoldFailures, adminapi.FoldFailure{Home: string(f.Home), Since: f.Since.UTC(), Cause: f.Cause})
	}
	view := r.cluster.Snapshot()
	names := view.Regions()
	for _, name := range r.regions.all() {
		if !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	slices.Sort(names) // so that a region keeps its position when it loses its nodes
	for _, name := range names {
		s.Regions = append(s.Regions, r.regionStatus(name, view.In(name)))
	}
	open := r.dispatch.OpenBreakers()
	for _, m := range view.Members() {
		s.Nodes = append(s.Nodes, adminapi.Member{
			Name: m.Node, Region: string(m.Region), State: m.State.String(), InFlight: m.Load.InFlight, Capacity: m.Load.Capacity,
			Weight: m.Weight, DatabaseAway: m.Load.DatabaseAway, CircuitOpen: slices.Contains(open, m.Node), PublicURL: m.PublicURL,
			Level: m.Load.Level, Release: m.Release,
		})
	}
	return s
}

const (
	// switchedShown bounds the companies in a status: a screen or two. `punchclock company list` shows all.
	switchedShown = 100
	// companiesTimeout is the timeout for the database reads of a status, because the rest of the status must appear even
	// if the database is down.
	companiesTimeout = 2 * time.Second
)

// switchedCompanies reads the companies that an operator has suspended or limited. It reads them from the database,
// because the node's directory is a cache that may lag behind.
func (r *reporter) switchedCompanies(ctx context.Context) (switched []adminapi.Company, err error) {
	list, err := r.db.SwitchedCompanies(ctx, switchedShown)
	for i := range list {
		c := &list[i]
		suspended := c.SuspendedAt(r.clock())
		if suspended || c.RateLimit > 0 {
			shown := adminapi.Company{ID: c.ID, Suspended: suspended, RateLimit: c.RateLimit, By: c.SwitchedBy}
			if suspended {
				shown.Until = c.SuspendedUntil
			}
			switched = append(switched, shown)
		}
	}
	return switched, err
}

func (r *reporter) regionStatus(name region.Name, members []region.Member) adminapi.Region {
	out := adminapi.Region{Name: string(name), Nodes: len(members)}
	now := r.clock()
	e := r.switches.Get(region.Evacuation, name)
	out.Version = e.Version
	out.Evacuated = e.LevelAt(now) > 0
	out.Share = e.ShareAt(now)
	out.Practice = e.Practice && out.Share > 0
	if (out.Evacuated || out.Share > 0) && !e.Until.IsZero() {
		out.Until = &e.Until
	}
	d := r.switches.Get(region.Degradation, name)
	if out.Level = d.LevelAt(now); out.Level > 0 && !d.Until.IsZero() {
		out.LevelUntil = &d.Until
	}
	for _, m := range members {
		if m.State == region.Ready {
			out.Ready++
		}
	}
	return out
}

// stuckHomes returns the homes to which this node cannot commit.
func stuckHomes(d *dispatch.Dispatch) (homes []region.Name) {
	for _, b := range d.Batchers() {
		if b.Kind == "database" && b.Open {
			homes = append(homes, b.Home)
		}
	}
	return homes
}

// keyrings returns the fingerprints of every node's keys, as far as this node knows them.
func (r *reporter) keyrings() adminapi.Keyrings {
	list := adminapi.Keyrings{Node: r.self.Node, Nodes: []adminapi.Keyring{}}
	for _, k := range r.gossip.Keyrings() {
		of := adminapi.Keyring{Node: k.Node, Region: string(k.Region), Known: k.Known, Keys: []string{}}
		for _, f := range k.Keys {
			of.Keys = append(of.Keys, f.String())
		}
		list.Nodes = append(list.Nodes, of)
	}
	return list
}
