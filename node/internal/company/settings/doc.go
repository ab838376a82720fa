// Package settings holds what a company chooses for itself: its profile (name, country and pay period), the presets from
// which its pay rules start, and drafts of changes to those rules, with a count of the past days that a draft would alter.
// It stores nothing, because package change decides and saves a draft. The settings of a node are in node/internal/config.
//
// A preset is copied into a company's settings once, so changing it here alters no company's days. Presets are not legal
// advice.
package settings
