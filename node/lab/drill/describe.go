package drill

import (
	"context"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/region"
)

// Describe is `punchclock-lab describe`. It writes the state file of a deployment that the laboratory did not start. Its
// variables are those of `punchclock`, which an operator's shell has already.
type Describe struct {
	File          string            `arg:"" help:"State file to write. It holds the tokens." type:"path"`
	Company       map[string]string `help:"A company without other traffic, and the file with a manager's token. Each region must be the home of one." placeholder:"ID=FILE" required:""`
	OpsURL        string            `help:"Operations listener of a node. The drills must not break its region." env:"PUNCHCLOCK_OPS_URL" required:""`
	OpsCAFile     string            `help:"PEM certificates of the authorities that sign nodes; for an https --ops-url." env:"PUNCHCLOCK_OPS_CA_FILE" type:"path"`
	OpsDeployment string            `help:"The --deployment of the nodes." env:"PUNCHCLOCK_OPS_DEPLOYMENT" default:"punchclock"`
	TokenFile     string            `help:"File with the token of an operator." env:"PUNCHCLOCK_TOKEN_FILE" type:"path" required:""`
	DatabaseURL   string            `help:"URL of the database, with an administrator's account." env:"PUNCHCLOCK_DATABASE_URL" required:""`
}

// Run asks a node for the members and the database for the homes.
func (d *Describe) Run(ctx context.Context) (err error) {
	ctx, cancel := context.WithTimeout(ctx, time.Minute) // an operator waits for a few small answers
	defer cancel()
	s := &cluster.State{Deployment: d.OpsDeployment, Authority: d.OpsCAFile, Database: cluster.DatabaseState{URL: d.DatabaseURL}}
	if s.OperatorToken, err = readToken(d.TokenFile); err != nil {
		return fmt.Errorf("--token-file: %w", err)
	}
	if s.Companies, err = d.companies(ctx); err != nil {
		return err
	}
	client, err := operatorOf(s, d.OpsURL)
	if err != nil {
		return fmt.Errorf("--ops-ca-file: %w", err)
	}
	status, err := client.Status(ctx)
	if err != nil {
		return fmt.Errorf("--ops-url: %w", err)
	}
	seen := make(map[string]bool)
	for _, n := range status.Nodes {
		// Each start adds another ending to a node's name, and a killed node stays a member for some seconds.
		machine := n.Name[:strings.LastIndexByte(n.Name, '-')+1] + n.PublicURL
		switch {
		case seen[machine] || n.State != region.Ready.String():
			continue
		case n.PublicURL == "":
			return fmt.Errorf("node %s has no --public-url, so a drill cannot reach it", n.Name)
		case !slices.ContainsFunc(s.Companies, func(c cluster.Company) bool { return c.Home == n.Region }):
			return fmt.Errorf("--company: none has its home in %s", n.Region)
		case n.Region != status.Region && !slices.Contains(s.Regions, n.Region):
			s.Regions = append(s.Regions, n.Region)
		}
		seen[machine] = true
		s.Nodes = append(s.Nodes, cluster.NodeState{Region: n.Region, Name: n.Name, PublicURL: n.PublicURL, OpsURL: d.OpsURL})
	}
	s.Regions = append(s.Regions, status.Region) // a drill breaks the first region by default
	return s.Write(d.File)
}

func (d *Describe) companies(ctx context.Context) (list []cluster.Company, err error) {
	conn, err := pgx.Connect(ctx, d.DatabaseURL)
	if err != nil {
		return nil, fmt.Errorf("--database-url: %w", err)
	}
	defer conn.Close(ctx) //nolint:errcheck // only read
	for _, id := range slices.Sorted(maps.Keys(d.Company)) {
		c := cluster.Company{ID: id}
		if c.Token, err = readToken(d.Company[id]); err == nil {
			err = conn.QueryRow(ctx, `SELECT home_region::text FROM companies WHERE company_id = $1`, id).Scan(&c.Home)
		}
		if err != nil {
			return nil, fmt.Errorf("--company %s: %w", id, err)
		}
		list = append(list, c)
	}
	return list, nil
}

func readToken(file string) (string, error) {
	text, err := os.ReadFile(file)
	return strings.TrimSpace(string(text)), err
}
