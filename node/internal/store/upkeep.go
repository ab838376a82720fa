package store

import (
	"context"

	"github.com/punchclock/punchclock/node/internal/store/bloat"
)

// Upkeep is what a node's database account can find out about the backups and the server of a PostgreSQL database.
type Upkeep struct {
	// Backup and BackupCopy are the times that backup-postgres has recorded, in RFC 3339, or "never". Each is empty if
	// there is no such record.
	Backup, BackupCopy string
	// LocalCluster is the server's cluster_name if the node reaches the server by a Unix socket, and otherwise empty. A
	// loopback address does not prove that the server is local, because it may lead to a tunnel or a container.
	LocalCluster string
}

type upkeepStore interface {
	// Upkeep returns the zero value on CockroachDB, which has its own metrics.
	Upkeep(ctx context.Context) (Upkeep, error)
	// TableStatistics works only on PostgreSQL.
	TableStatistics(ctx context.Context) (bloat.Statistics, error)
	// ProbeDisk fails if PostgreSQL's disk is full. It leaves nothing behind, and does nothing on CockroachDB.
	ProbeDisk(ctx context.Context) error
	// ProbeWrite calls ProbeDisk, and then commits a dummy row to prove that the database accepts writes.
	ProbeWrite(ctx context.Context) error
}
