// Package e2e holds the journeys through the pages, which run in Chromium against real nodes. It has only tests.
package e2e
