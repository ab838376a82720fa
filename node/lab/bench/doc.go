// Package bench measures Punchclock and writes BENCHMARKS.md. It measures the last release in the same run, because
// absolute figures of two machines, or of two hours on one shared machine, cannot be compared. DESIGN.md gives the rules
// of measuring. The generator of presses is not here, but in package node/lab/load.
package bench
