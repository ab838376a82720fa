// Package status tells operators what a node knows about itself and the cluster: the report behind `punchclock status` and the
// console, the state of replication, backups and the disk, and the checks of `punchclock doctor`. It changes nothing, except that
// it stores the results of drills.
package status

import (
	"context"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"github.com/punchclock/punchclock/node/internal/cluster/adminapi"
	"github.com/punchclock/punchclock/node/internal/cluster/routing"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/fold/refold"
	"github.com/punchclock/punchclock/node/internal/intake/dispatch"
	"github.com/punchclock/punchclock/node/internal/overload/admission"
	"github.com/punchclock/punchclock/node/internal/plumbing/tempo"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/region"
	"github.com/punchclock/punchclock/region/gossip"
)

// Deps are the parts of a node that a Reporter asks.
type Deps struct {
	Self        region.Member
	Cluster     *region.Cluster
	Switches    *region.Switches
	Regions     *routing.Regions
	Gate        *admission.Gate
	Dispatch    *dispatch.Dispatch
	Gossip      *gossip.Gossip
	DB          *store.DB
	Folder      *fold.Folder
	Replication *ReplicationWatch
	Log         *slog.Logger
	Clock       func() time.Time
	Tempo       tempo.Tempo
}

// Reporter tells an operator what this node knows of the cluster. The operations listener opens before the parts in Deps
// start, and refuses every operator until they have, so a node sets Deps after it has handed out the methods.
type Reporter struct {
	Deps
	staffed     staffedRegions
	refolds     cached[refold.Progress]
	overview    cached[state.Overview]
	uncorrected cached[int]
	uses        cached[[]store.RegionUse]
	upkeep      atomic.Pointer[adminapi.Upkeep] // nil on CockroachDB
}

// Status is the cluster as this node sees it, with what the database says of the companies.
func (r *Reporter) Status(ctx context.Context) adminapi.Status {
	ctx, cancel := context.WithTimeout(ctx, companiesTimeout)
	defer cancel()
	// Reload the regions, because one may just have been added or removed. If the reload fails, the old list is used.
	_, _ = r.Regions.Refresh(ctx)
	s := r.View()
	var err error
	if s.Companies, err = r.switchedCompanies(ctx); err == nil {
		s.RestoredAt, err = r.DB.RestoredAt(ctx)
	}
	if err == nil {
		err = r.markUnused(ctx, s.Regions)
	}
	if err == nil {
		s.Upgrade, err = r.upgrade(ctx)
	}
	if err == nil {
		s.Refold, err = r.refold(ctx, s.Upgrade)
	}
	if err == nil {
		var overview state.Overview
		overview, err = r.overview.get(r.Clock(), r.Tempo.Poll(scannedAge), func() (state.Overview, error) {
			return r.DB.StatesOverview(ctx, false)
		})
		s.Unreviewed = len(overview.Restored)
		s.AskingToClose = len(overview.Asking)
	}
	if err != nil {
		s.CompaniesUnknown = "the database did not answer"
		r.Log.WarnContext(ctx, "could not read the state of the companies", "error", err)
	}
	return s
}

// markUnused distinguishes regions that are not in use yet from regions that have lost their nodes. Counting a region's
// companies reads all companies, so it does that only if there is a region in which no node was ever seen.
func (r *Reporter) markUnused(ctx context.Context, regions []adminapi.Region) error {
	neverStaffed := func(one adminapi.Region) bool { return one.Nodes == 0 && !r.staffed.has(region.Name(one.Name)) }
	if !slices.ContainsFunc(regions, neverStaffed) {
		return nil
	}
	uses, err := r.DB.RegionUses(ctx)
	if err != nil {
		return err
	}
	for i, one := range regions {
		regions[i].Unused = neverStaffed(one) && !isHome(uses, one.Name)
	}
	return nil
}

// View returns the cluster as this node sees it, without querying the database.
func (r *Reporter) View() adminapi.Status {
	s := adminapi.Status{Node: r.Self.Node, Region: string(r.Self.Region), TimeZones: zone.Version(), Replication: r.Replication.latest.Load()}
	s.Upkeep = r.upkeep.Load()
	gate := r.Gate.State()
	s.Admission = adminapi.Admission{
		Limit: gate.Limit, Wait: gate.Wait, Refused: gate.RefusedShare, Largest: gate.Largest, LargestShare: gate.LargestShare,
	}
	for _, b := range r.Dispatch.Batchers() {
		s.Homes = append(s.Homes, adminapi.Home{Region: string(b.Home), Way: b.Kind, Waiting: b.Waiting, CircuitOpen: b.Open})
	}
	for _, f := range r.Folder.Failures() {
		s.FoldFailures = append(s.FoldFailures, adminapi.FoldFailure{Home: string(f.Home), Since: f.Since.UTC(), Cause: f.Cause})
	}
	view := r.Cluster.Snapshot()
	names := view.Regions()
	for _, name := range r.Regions.All() {
		if !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	slices.Sort(names) // so that a region keeps its position when it loses its nodes
	for _, name := range names {
		s.Regions = append(s.Regions, r.regionStatus(name, view.In(name)))
	}
	open := r.Dispatch.OpenBreakers()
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
func (r *Reporter) switchedCompanies(ctx context.Context) (switched []adminapi.Company, err error) {
	list, err := r.DB.SwitchedCompanies(ctx, switchedShown)
	for i := range list {
		c := &list[i]
		suspended := c.SuspendedAt(r.Clock())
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

func (r *Reporter) regionStatus(name region.Name, members []region.Member) adminapi.Region {
	out := adminapi.Region{Name: string(name), Nodes: len(members)}
	now := r.Clock()
	e := r.Switches.Get(region.Evacuation, name)
	out.Version = e.Version
	out.Evacuated = e.LevelAt(now) > 0
	out.Share = e.ShareAt(now)
	out.Practice = e.Practice && out.Share > 0
	if (out.Evacuated || out.Share > 0) && !e.Until.IsZero() {
		out.Until = &e.Until
	}
	d := r.Switches.Get(region.Degradation, name)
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

// StuckHomes returns the homes to which this node cannot commit.
func StuckHomes(d *dispatch.Dispatch) (homes []region.Name) {
	for _, b := range d.Batchers() {
		if b.Kind == "database" && b.Open {
			homes = append(homes, b.Home)
		}
	}
	return homes
}

// Keyrings returns the fingerprints of every node's keys, as far as this node knows them.
func (r *Reporter) Keyrings() adminapi.Keyrings {
	list := adminapi.Keyrings{Node: r.Self.Node, Nodes: []adminapi.Keyring{}}
	for _, k := range r.Gossip.Keyrings() {
		of := adminapi.Keyring{Node: k.Node, Region: string(k.Region), Known: k.Known, Keys: []string{}}
		for _, f := range k.Keys {
			of.Keys = append(of.Keys, f.String())
		}
		list.Nodes = append(list.Nodes, of)
	}
	return list
}
