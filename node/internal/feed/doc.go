// Package feed tells other systems what has changed: by a cursor over numbered changes, by webhooks, and by exports. It
// derives nothing and writes no change. DESIGN.md has the guarantees and their reasons.
package feed
