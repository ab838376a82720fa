package certify

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/routes"
	"github.com/punchclock/punchclock/node/lab/visitor"
)

const (
	// patience is how long a request is repeated, unless the database is far away.
	patience = 30 * time.Second
	// mostFailures lets one run report several refused statements of a tour.
	mostFailures = 3
)

// useRoutes takes three companies through the routes that the workload does not use. Their homes are the first and the last
// region, and each is served by the other region's node. The cafe lives the life of package routes. The chain has sites and
// teams, whose lists have many statements, and moves to the other home in the end. The office banks overtime.
func (r *run) useRoutes(ctx context.Context) error {
	client := &http.Client{Transport: new(http.Transport), Timeout: r.slowed(patience)}
	defer client.CloseIdleConnections()
	nodes := r.env.Nodes()
	first := nodes[0]
	last := nodes[len(nodes)-1]
	found := func(company, home string, node *cluster.Node) *visitor.Visitor {
		return visitor.Found(ctx, visitor.Config{
			Company: company, Home: home, Patience: r.slowed(patience), MostFailures: mostFailures,
			Environment: r.env, Database: r.scratch.config(), Inbox: &r.inbox, Client: client,
			Stops:   func(string) []visitor.Stop { return []visitor.Stop{{URL: node.PublicURL, Name: node.Name}} },
			Operate: func(ctx context.Context, args ...string) ([]byte, error) { return r.operate(ctx, home, args...) },
		})
	}

	var cafe, chain, office *visitor.Visitor
	var moveErr error
	var tours sync.WaitGroup
	tours.Go(func() {
		cafe = found("cafe", first.Region, last)
		cafe.Live(ctx, routes.Life)
	})
	tours.Go(func() {
		chain = found("chain", last.Region, first)
		chain.RunChain(ctx)
		chain.ReadLists(ctx)
		chain.SignInEveryWay(ctx)
		if last.Region != first.Region {
			moveErr = r.move(ctx, "chain", last.Region, first.Region)
			chain.Live(ctx, []routes.Step{{Caller: "anna", Request: "GET /v1/me/visit"}})
		}
	})
	tours.Go(func() {
		office = found("office", first.Region, last)
		office.Live(ctx, visitor.OfficeLife)
	})
	tours.Wait()
	r.tap.refuseUnfinished()
	return errors.Join(cafe.Err(), moveErr, chain.Err(), office.Err())
}

// move gives a company another home. A move needs more privileges than the operators' role has.
func (r *run) move(ctx context.Context, company, from, to string) error {
	if _, err := r.env.Run(ctx, "company", "move", company, "--to="+to, "--database-url="+r.tap.url(migratorRole, from)); err != nil {
		return fmt.Errorf("moving a company: %w", err)
	}
	return nil
}
