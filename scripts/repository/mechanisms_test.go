package repository_test

import (
	"go/ast"
	"go/types"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// The tests in this file keep a mechanism that exists once from being written a second time.

// nodeSources returns the source of a node, without tests and the laboratory.
func nodeSources(t *testing.T) []sourceFile {
	t.Helper()
	return slices.DeleteFunc(slices.Clone(sources(t)), func(f sourceFile) bool {
		return f.test || f.generated || !matches([]string{"node/..."}, f.pkg) ||
			matches([]string{"node/lab/...", "node/internal/testkit/...", "node/internal/plumbing/routine"}, f.pkg)
	})
}

// awaited returns the channels from which a select receives, in alphabetical order. Any other case counts as "".
func awaited(s *ast.SelectStmt) (channels []string) {
	for _, clause := range s.Body.List {
		var channel string
		if receive, ok := clause.(*ast.CommClause).Comm.(*ast.ExprStmt); ok {
			channel = types.ExprString(receive.X)
		}
		channels = append(channels, channel)
	}
	slices.Sort(channels)
	return channels
}

func TestSleepingAndRecoveringAreWrittenOnce(t *testing.T) {
	enterRoot(t)
	sleep := regexp.MustCompile(`^<-ctx\.Done\(\);<-(time\.After\([^;]*|t\.C|timer\.C)$`)
	for _, f := range nodeSources(t) {
		for n := range ast.Preorder(f.ast) {
			if s, ok := n.(*ast.SelectStmt); ok && sleep.MatchString(strings.Join(awaited(s), ";")) {
				t.Errorf("%s: use routine.Sleep instead of this select.", f.at(n.Pos()))
			}
			if call, ok := n.(*ast.CallExpr); ok && types.ExprString(call.Fun) == "recover" {
				t.Errorf("%s: use routine.Safely instead of recover.", f.at(n.Pos()))
			}
		}
	}
}

// startOwnGoroutines are the files that may start goroutines without a routine.Group, because those goroutines
// work for the node and not for a request.
var startOwnGoroutines = []string{
	"node/internal/access/auth/keycache.go",
	"node/internal/access/auth/providers.go",
	"node/internal/access/auth/sessions.go",
	"node/internal/access/leavers/watch.go",
	"node/internal/access/signin/service.go",
	"node/internal/cluster/console/console.go",
	"node/internal/cluster/console/rounds.go",
	"node/internal/cluster/controls/controls.go",
	"node/internal/cluster/health/watcher.go",
	"node/internal/cluster/rehome/region.go",
	"node/internal/cluster/routing/forward/links.go",
	"node/internal/cluster/routing/forward/receiver.go",
	"node/internal/device/canary/canary.go",
	"node/internal/device/gateway/gateway.go",
	"node/internal/feed/feed.go",
	"node/internal/feed/loop.go",
	"node/internal/feed/pass.go",
	"node/internal/feed/sender.go",
	"node/internal/fold/folder.go",
	"node/internal/install/firstrun/trial.go",
	"node/internal/intake/batcher/batcher.go",
	"node/internal/intake/dispatch/batchers.go",
	"node/internal/intake/listener/listener.go",
	"node/internal/intake/sources/write.go",
	"node/internal/notify/round.go",
	"node/internal/overload/admission/gate.go",
	"node/internal/plumbing/certs/certs.go",
	"node/internal/status/console.go",
	"node/internal/store/dbconn/gateways.go",
	"node/internal/store/dbconn/pool.go", // a statement may outlive its request, and calls routine.Safely itself
	"node/internal/store/dbconn/primary.go",
	"node/internal/store/punch_warm.go",
}

func TestGoroutinesOfRequestsAreGuarded(t *testing.T) {
	enterRoot(t)
	for _, f := range nodeSources(t) {
		if !matches([]string{"node/internal/..."}, f.pkg) || slices.Contains(startOwnGoroutines, f.path) {
			continue
		}
		for n := range ast.Preorder(f.ast) {
			_, unguarded := n.(*ast.GoStmt)
			if name, ok := n.(*ast.SelectorExpr); ok {
				unguarded = name.Sel.Name == "WaitGroup" || types.ExprString(name.X) == "errgroup"
			}
			if unguarded {
				t.Errorf("%s: a panic in this goroutine would end the node. Start it with a routine.Group.", f.at(n.Pos()))
			}
		}
	}
}

// notInHandlers are the expressions that only package access may have, with the advice for their author.
var notInHandlers = map[*regexp.Regexp]string{
	regexp.MustCompile(`^(punch\.Errorf\(|Code: )punch\.Forbidden`):                           "let package access refuse",
	regexp.MustCompile(`^auth\.(Employee|Kiosk|Manager|Payroll|Operator|Owner)$`):             "ask package access, and not for a role",
	regexp.MustCompile(`(caller|by|by\(\))\.(Reach|Reaches|Has|May\w*|Governs|ManagesSome)$`): "ask package access, and not for a reach",
}

func TestHandlersOnlyTranslate(t *testing.T) {
	enterRoot(t)
	for _, f := range nodeSources(t) {
		if f.pkg != "node/internal/api" {
			continue
		}
		for n := range ast.Preorder(f.ast) {
			var text string
			switch n := n.(type) {
			case *ast.KeyValueExpr:
				text = types.ExprString(n.Key) + ": " + types.ExprString(n.Value)
			case *ast.BinaryExpr, *ast.SelectorExpr, *ast.CallExpr, *ast.TypeAssertExpr:
				text = types.ExprString(n.(ast.Expr))
			default:
				continue
			}
			for pattern, advice := range notInHandlers {
				if pattern.MatchString(text) {
					t.Errorf("%s: a handler has %s; %s.", f.at(n.Pos()), text, advice)
				}
			}
		}
	}
}
