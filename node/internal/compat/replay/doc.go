// Package replay sends one script of requests and commands to the last release and to the current code, and compares
// the results. It has only tests, which `make compat` runs.
//
// Package compat compares names and schemas, and so cannot notice that a request which worked is now refused. This
// package compares behaviour. It does not judge whether a result is right, only whether it is still the release's.
// README.md describes the script.
//
// The script must keep sending what a program that was written for the release would send. So it shares nothing with
// package routes, which follows the current code, and the tests import no package of the product.
package replay
