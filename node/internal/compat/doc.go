// Package compat holds the tests of `make compat`, which compare what the tree offers to programs with what each release
// offered. It compares names and types, not behaviour. The package stored tests the releases' data.
package compat
