// Package compat holds the tests of the two promises to users, which `make compat` runs. It has only tests.
//
// Programs that follow the last release's manual keep working. So the tests compare what the tree offers to programs with
// what that release offered. They compare names and types, and leave behaviour to the replay.
//
// What users stored with a release opens whole in every later one. In the files stored_*_test.go, each release's own
// executable writes a PostgreSQL database, an outbox and a links file, and says what they contain. Today's executable then
// migrates them, must say the same, and must be able to work with them. The storage of the pages is tested in node/web/e2e.
package compat
