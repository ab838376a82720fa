package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/client"
	"github.com/punchclock/punchclock/node/internal/cluster/adminapi"
	"github.com/punchclock/punchclock/node/internal/plumbing/certs"
	"github.com/punchclock/punchclock/region"
)

// operator holds the flags of a command that talks to a node through its operations listener.
type operator struct {
	OpsURL    string `help:"Base URL of the operations listener of any node." default:"http://127.0.0.1:9090"`
	Token     string `help:"Token of an operator. Prefer --token-file, because other users can see this flag in the list of processes."`
	TokenFile string `help:"File with the token of an operator." type:"path"`
	// A node's certificate names its deployment instead of a host, so verifying it takes both the CA and the deployment.
	OpsCAFile     string `help:"PEM certificates of the authorities that sign nodes; for an https --ops-url." type:"path"`
	OpsDeployment string `help:"Name of the deployment, as in --deployment of its nodes." default:"punchclock"`
}

func (o *operator) client() (adminapi.Client, error) {
	token := o.Token
	if o.TokenFile != "" {
		b, err := os.ReadFile(o.TokenFile)
		if err != nil {
			return adminapi.Client{}, fmt.Errorf("--token-file: %w", err)
		}
		token = strings.TrimSpace(string(b))
	}
	if token == "" {
		return adminapi.Client{}, errors.New("--token-file: an operator's token is needed")
	}
	client := adminapi.Client{URL: strings.TrimSuffix(o.OpsURL, "/"), Token: token}
	if !strings.HasPrefix(client.URL, "https://") {
		return client, nil
	}
	if o.OpsCAFile == "" {
		return client, errors.New("--ops-ca-file: is needed to know the node behind " + client.URL)
	}
	config, err := certs.OperatorClient(o.OpsCAFile, o.OpsDeployment)
	if err != nil {
		return client, fmt.Errorf("--ops-ca-file: %w", err)
	}
	client.HTTP = &http.Client{Transport: &http.Transport{TLSClientConfig: config}}
	return client, nil
}

// statusCommand is `punchclock status`.
type statusCommand struct {
	operator
	JSON bool `help:"Print JSON."`
}

// exitRegionLost differs from exitFailure, so that a script can tell a lost region from a node that it could not reach.
const exitRegionLost = 3

// Run implements the command.
func (c *statusCommand) Run(ctx context.Context, out io.Writer) error {
	ops, err := c.client()
	if err != nil {
		return err
	}
	status, err := ops.Status(ctx)
	if err != nil {
		return err
	}
	if c.JSON {
		err = printJSON(out, status)
	} else {
		err = status.WriteTable(out)
	}
	if lost := status.LostRegions(); err == nil && len(lost) > 0 {
		return &client.ExitError{Status: exitRegionLost, Err: fmt.Errorf("no live node in %s", strings.Join(lost, ", "))}
	}
	return err
}

// regionCommand is `punchclock region`.
type regionCommand struct {
	Evacuate evacuateCommand `cmd:"" help:"Take a region out of service. It finishes the punches that it has and gets no more."`
	Restore  restoreCommand  `cmd:"" help:"Put a region back into service."`
	Practice practiceCommand `cmd:"" help:"Practise an evacuation: move a region's traffic away in steps, and restore the region at the end, or as soon as refusals or latency exceed a limit."`

	List      listRegionsCommand  `cmd:"" help:"Show the regions of the database, with the number of companies whose home is there."`
	Add       addRegionCommand    `cmd:"" help:"Add a region to the database. Database servers must run there already. Safe to repeat."`
	MoveHomes moveHomesCommand    `cmd:"" help:"Move all companies of a region to another home region. They can punch meanwhile, though punches may be delayed briefly. After an interruption, run the same command again."`
	Remove    removeRegionCommand `cmd:"" help:"Remove a region from the database. The command refuses a region that is in service or has companies."`

	Promote     promoteRegionCommand `cmd:"" help:"Make another region CockroachDB's primary region, for example because the present one is lost. On PostgreSQL, use Patroni's switchover instead."`
	CheckServer checkServerCommand   `cmd:"" help:"Fail unless the database server on this host has been decommissioned. Terraform runs this check before it destroys a disk."`
}

type evacuateCommand struct {
	operator
	Region     string        `arg:"" help:"Region to take out of service."`
	Share      int           `help:"Percentage of the region's companies and clients to move elsewhere. Below 100 its nodes stay ready." default:"100"`
	For        time.Duration `help:"Time after which the evacuation ends by itself. With 0 it lasts until 'region restore'."`
	GossipOnly bool          `help:"Tell the nodes by gossip only, for when the database cannot be written. Needs --for of at most 1h. The evacuation is lost if all nodes stop."`
}

// Run implements the command.
func (c *evacuateCommand) Run(ctx context.Context, out io.Writer) error {
	client, err := c.client()
	if err != nil {
		return err
	}
	list, err := client.Evacuate(ctx, c.Region, c.Share, adminapi.Request{For: c.For, GossipOnly: c.GossipOnly})
	if err != nil {
		return err
	}
	return printRegionSwitches(out, list, c.GossipOnly)
}

type restoreCommand struct {
	operator
	Region     string `arg:"" help:"Region to put back into service."`
	GossipOnly bool   `help:"Tell the nodes by gossip only, for when the database cannot be written."`
}

// Run implements the command.
func (c *restoreCommand) Run(ctx context.Context, out io.Writer) error {
	client, err := c.client()
	if err != nil {
		return err
	}
	list, err := client.Restore(ctx, c.Region, c.GossipOnly)
	if err != nil {
		return err
	}
	err = printRegionSwitches(out, list, c.GossipOnly)
	// The status is needed only for the warning. The region has been restored even if this call fails.
	status, _ := client.Status(ctx)
	if slices.ContainsFunc(status.Regions, func(r adminapi.Region) bool { return r.Name == c.Region && r.Nodes == 0 }) {
		fmt.Fprintf(os.Stderr, "warning: %s has no live node, so it takes no punches until one is running\n", c.Region)
	}
	return err
}

func printRegionSwitches(out io.Writer, list []region.Switch, gossipOnly bool) error {
	for _, s := range list {
		state := fmt.Sprintf("has level %d", s.Level)
		switch {
		case s.Kind == region.Evacuation && s.Level > 0:
			state = "is evacuated"
		case s.Share > 0:
			state = fmt.Sprintf("is %d%% evacuated", s.Share)
		case s.Kind == region.Evacuation:
			state = "is in service"
		}
		if !s.Until.IsZero() {
			state += " until " + s.Until.Format(time.RFC3339)
		}
		if gossipOnly {
			state += "; only gossip knows of it, not the database"
		}
		if _, err := fmt.Fprintf(out, "region %s %s (version %d)\n", s.Region, state, s.Version); err != nil {
			return err
		}
	}
	return nil
}
