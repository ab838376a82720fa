package drill

import (
	"context"
	"errors"
	"net/http"

	"github.com/punchclock/punchclock/node/internal/cluster/adminapi"
	"github.com/punchclock/punchclock/node/internal/plumbing/certs"
	"github.com/punchclock/punchclock/node/lab/cluster"
)

// report tells the cluster of a state file how a drill has ended. It does nothing without a file. A drill without an audit
// is left out, because its lost punches are not known.
func report(ctx context.Context, file string, o *Outcome) error {
	if file == "" || o.Ledger == nil {
		return nil
	}
	state, err := cluster.ReadState(file)
	if err != nil {
		return err
	}
	result := adminapi.Drill{Scenario: o.Scenario, Region: o.Victim, Passed: o.Verdict() == nil, Acknowledged: o.Ledger.Acknowledged, Lost: o.Ledger.Lost}
	failed := errors.New("no node took the result")
	for _, n := range state.Nodes {
		client, err := operatorOf(state, n.OpsURL)
		if err != nil {
			return err
		}
		if err = client.ReportDrill(ctx, result); err == nil {
			return nil
		}
		failed = errors.Join(failed, err)
	}
	return failed
}

// operatorOf returns a client for an operations listener of the cluster.
func operatorOf(state *cluster.State, url string) (_ adminapi.Client, err error) {
	transport := &http.Transport{DisableKeepAlives: true}
	if state.Authority != "" {
		transport.TLSClientConfig, err = certs.OperatorClient(state.Authority, state.Deployment)
	}
	return adminapi.Client{URL: url, Token: state.OperatorToken, HTTP: &http.Client{Transport: transport}}, err
}
