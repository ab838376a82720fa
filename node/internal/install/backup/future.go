package backup

import "time"

// clockTolerance is how far the clock of the machine that made a backup may be ahead of the clock that judges it. The backup
// alerts, the health check in compose.yaml and scripts/aws-expire-backups allow the same.
const clockTolerance = time.Hour

// FromFuture reports whether a backup is dated after now, which means that a clock was fast or is now behind. Nobody knows how
// old such a backup is, so it must never count as the newest one.
func FromFuture(at, now time.Time) bool { return at.After(now.Add(clockTolerance)) }
