package firstrun

import (
	"context"
	"fmt"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/punchclock/punchclock/node/internal/config"
)

// Install moves the service to the program that has just been installed. Where init has made a local database, it migrates that
// database first. On any other machine it only restarts a running node, because somebody else decides when to migrate its database.
func (u Upgrade) Install(ctx context.Context) error {
	saved := u.savedNode()
	var schema int64
	url, err := saved.database()
	if err == nil && url != "" {
		schema, err = localSchema(ctx, url)
	}
	if err != nil {
		return u.interrupted("could not find out whether the database needs a migration, so the node was not restarted", err)
	}
	if schema == 0 {
		return RestartService(ctx)
	}

	// An enabled service counts even if it is not running, because an interrupted upgrade may have stopped it.
	wanted := execute(ctx, "systemctl", "is-enabled", "punchclock.service") == nil ||
		execute(ctx, "systemctl", "is-active", "punchclock.service") == nil
	// Without pending migrations this takes no backup, and only repeats the steps after the last one, which may have been interrupted.
	if _, err := u.migrate(ctx, url, schema, nil); err != nil || !wanted {
		return err
	}
	err = execute(ctx, "systemctl", "restart", "punchclock.service")
	if err == nil {
		err = Await(ctx, saved.OpsAddr)
	}
	if err != nil {
		return u.interrupted("the new node has not started, and `journalctl -u punchclock` says why", err)
	}
	fmt.Fprintln(u.Out, "The service is running.")
	return nil
}

// savedNode has the settings that an upgrade needs. The init of every release has written them in this form.
type savedNode struct {
	Alone   string `yaml:"alone"` // init writes it in quotes, and people do not
	URL     string `yaml:"database-url"`
	URLFile string `yaml:"database-url-file"`
	OpsAddr string `yaml:"ops-addr"`
}

// savedNode returns no database for settings that cannot be read. They are not those of init, and the node reports what is wrong with them.
func (m Machine) savedNode() savedNode {
	saved := savedNode{OpsAddr: "127.0.0.1:9090"}
	text, err := m.read()
	if err != nil || yaml.Unmarshal(text, &saved) != nil {
		return savedNode{}
	}
	return saved
}

// database returns the URL of a single machine's database. It is empty on a node that has other nodes, and before init has run.
func (s savedNode) database() (string, error) {
	if !strings.EqualFold(s.Alone, "true") || s.URL+s.URLFile == "" {
		return "", nil
	}
	return (&config.DB{URL: s.URL, URLFile: s.URLFile}).DatabaseURL()
}
