package main

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/install/firstrun"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/executable"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// TestInitAsAService has a real database, and stand-ins for systemctl and the node. node/web/e2e tests init with a real node.
func TestInitAsAService(t *testing.T) {
	longtest.SkipUnlessKept(t)
	db, err := cluster.StartDatabase(t.Context(), cluster.Config{Engine: cluster.Postgres})
	if err != nil {
		t.Skipf("no PostgreSQL: %v", err)
	}
	t.Cleanup(func() { _ = db.Stop(context.Background()) })
	node := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	defer node.Close()
	m, url := firstrun.Machine{Folder: t.TempDir(), Service: true}, db.URLOf("first", "us-east")
	addrs, err := cluster.FreeAddrs(2)
	if err == nil {
		err = executable.Write(filepath.Join(m.Folder, "systemctl"), []byte("#!/bin/sh\necho \"$@\" >>\"$0.args\"\n"))
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", m.Folder)
	expect := func(c initCommand, want string) {
		t.Helper()
		var out strings.Builder
		c.Company = "shop"
		err := c.setUp(t.Context(), &out, m)
		if got := fmt.Sprint(&out, err); !strings.Contains(got, want) {
			t.Fatalf("init %+v printed %q, want %q", c, got, want)
		}
	}
	const link = "https://clock.shop.test/board#code="
	first := initCommand{Address: "clock.shop.test", DatabaseURL: url, PublicAddr: addrs[0], OpsAddr: node.Listener.Addr().String(), NoStart: true}
	expect(first, "choose another address with --ops-addr")
	first.OpsAddr, first.TimeZone = addrs[1], "Europe/Berln"
	expect(first, "Europe/Berln")
	first.TimeZone, first.PublicCertFile = "Europe/Berlin", m.File()+".crt"
	expect(first, "give both")
	first.PublicKeyFile = m.File() + ".key"
	expect(first, "node.yaml.crt: no such file")
	first.PublicCertFile, first.PublicKeyFile = "", ""
	expect(first, link)

	keyFile := filepath.Join(m.Folder, "seal.key")
	_, key := sealKey(t, "show", keyFile)
	t.Setenv("PUNCHCLOCK_OPS_ADDR", node.Listener.Addr().String())
	expect(initCommand{}, link)
	settings, _ := os.ReadFile(m.File())
	ofRelease03, found := strings.CutSuffix(string(settings), "seal-key-file: "+keyFile+"\n")
	if err := os.WriteFile(m.File(), []byte(ofRelease03), 0o600); err != nil || !found {
		t.Fatalf("the settings are %s, %v; want the seal key in them", settings, err)
	}
	expect(initCommand{}, "Added seal-key-file, so that "+keyFile+" seals")
	if _, kept := sealKey(t, "show", keyFile); kept != key || key == "" {
		t.Errorf("the key file changed from %q to %q", key, kept)
	}
	if err := os.Remove(keyFile); err != nil {
		t.Fatal(err)
	}
	expect(initCommand{}, "put the file back from a backup")
	expect(initCommand{}, "sudo punchclock --settings "+m.File()+" enrol revoke shop owner")
	const start, restart = "enable --now punchclock.service\n", "try-restart punchclock.service\n"
	if args, err := os.ReadFile(filepath.Join(m.Folder, "systemctl.args")); string(args) != start+restart+start+start+start {
		t.Errorf("systemctl got %q, %v; want the service started each time, and restarted for its new setting", args, err)
	}

	// A company that is in use and has no owner, as after an upgrade.
	mustExec(t, url, `DELETE FROM company_documents`)
	mustExec(t, url, `UPDATE employees SET roles = ''`)
	expect(initCommand{}, "run init again with --owner")
	expect(initCommand{Owner: "nobody"}, `no employee "nobody"; correct the id, or add this person with --owner-name`)
	expect(initCommand{Owner: "boss", OwnerName: "Bo Boss"}, link)
	expect(initCommand{Owner: "boss"}, link)
	expect(initCommand{}, "run init again with --owner") // the guide has not been opened again
	expect(initCommand{Owner: "owner"}, link)
}
