// Package fold keeps the stored days of employees up to date after punches were committed. It decides which node
// folds, when, and what of a fold is written. It declares the Store that it needs. It does not know how days come about
// (package attendance), and it holds no SQL (package store). Nothing asks it before a receipt is sent.
//
// # States of a day
//
//	no row ──fold──▶ stored ──newer inputs, or time──▶ stored
//	                   │ its period is closed
//	                   ▼
//	                 frozen ──newer inputs──▶ frozen, and an adjustment in the first open date
//
// # Failures
//
// A node that dies between a commit and its fold loses its queue: the sweep finds the day by the count and digest of its
// punches. A queue that is full hands its companies to the sweep. DESIGN.md has the reasons.
package fold
