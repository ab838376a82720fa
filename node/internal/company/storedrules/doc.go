// Package storedrules caches a company's compiled rules, because reading and compiling them costs more than computing a day. It does
// no I/O.
//
// Entries of the cache are never invalidated. Instead, a reader compares the cached version with the version that it has just read
// from the database.
package storedrules
