package repository_test

import (
	"go/ast"
	"go/types"
	"strings"
	"testing"
)

// partsWithoutWorksOn lists the parts of a node that do not choose their companies with Node.worksOn, and why they need not.
var partsWithoutWorksOn = map[string]string{
	"startFolding":  "the sweep lists the companies of a home together with their states",
	"startPublic":   "every route asks the table",
	"startDispatch": "it asks the table for each punch",
	"startSources":  "it stores what routes have reported",
	"startLeavers":  "it only reads, in order to end access",

	"start": forNoCompany, "startTelemetry": forNoCompany, "startCertificates": forNoCompany, "startGate": forNoCompany,
	"startOps": forNoCompany, "startDatabase": forNoCompany, "startRegions": forNoCompany, "startDirectory": forNoCompany,
	"startTokens": forNoCompany, "startPeers": forNoCompany, "startGossip": forNoCompany, "startControls": forNoCompany,
	"startWatcher": forNoCompany, "startDNS": forNoCompany, "startMeasuring": forNoCompany, "startForwarder": forNoCompany,
	"startReplicationWatch": forNoCompany, "startUpkeepWatch": forNoCompany,
}

const forNoCompany = "it does no work for a company"

func TestEveryBackgroundJobAsksTheTableOfStates(t *testing.T) {
	enterRoot(t)
	for _, f := range nodeSources(t) {
		if f.pkg != "node" {
			continue
		}
		for _, declaration := range f.ast.Decls {
			function, ok := declaration.(*ast.FuncDecl)
			if !ok {
				continue
			}
			name := function.Name.Name
			if calls(function, "fold.Owner") && name != "worksOn" {
				t.Errorf("%s: %s chooses companies without asking for their states. Use Node.worksOn.", f.at(function.Pos()), name)
			}
			isPart := function.Recv != nil && types.ExprString(function.Recv.List[0].Type) == "*Node" && strings.HasPrefix(name, "start")
			if isPart && calls(function, "n.worksOn") == (partsWithoutWorksOn[name] != "") {
				t.Errorf("%s: %s must either call Node.worksOn, or have its reason in partsWithoutWorksOn.", f.at(function.Pos()), name)
			}
		}
	}
}

func calls(function *ast.FuncDecl, name string) bool {
	for n := range ast.Preorder(function) {
		if call, ok := n.(*ast.CallExpr); ok && types.ExprString(call.Fun) == name {
			return true
		}
	}
	return false
}
