// Package storedrules deals with a company's rules as the database holds them. It does no I/O.
//
// It names the version of stored documents, by which a node knows whether it can read the document.
//
// It also caches compiled rules, because reading and compiling them costs more than computing a day. Entries of the cache
// are never invalidated. Instead, a reader compares the cached version with the version that it has just read from the
// database.
package storedrules
