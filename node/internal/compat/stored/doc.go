// Package stored tests the promise that what users stored with a release opens whole in every later one. Each release's
// own executable writes a PostgreSQL database, an outbox and a links file, and says what they contain. Today's executable
// then migrates them, must say the same, and must be able to work with them.
//
// The package has only tests, which `make compat` runs. The storage of the pages is tested in node/web, and the
// compatibility of interfaces in the package above.
package stored
