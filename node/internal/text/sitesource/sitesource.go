// Package sitesource puts a site into the source of a punch, as in import.at.soho. A punch has no field for its site,
// because a site is known by its devices, but the rows of one file can come from several sites.
package sitesource

import "strings"

const mark = ".at."

// At returns the source of a punch that a device or file has recorded at a site.
func At(device, site string) string { return device + mark + site }

// Site returns the site that At has added to a source, or "".
func Site(source string) string {
	_, site, _ := strings.Cut(source, mark)
	return site
}

// Device returns a source without its site.
func Device(source string) string {
	device, _, _ := strings.Cut(source, mark)
	return device
}

// From reports whether a punch's source is the given one, with or without a site.
func From(source, device string) bool {
	return source == device || strings.HasPrefix(source, device+mark)
}
