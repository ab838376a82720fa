package replay

import (
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"
)

// longestRun is the timeout in scripts/compat/run. Two sides cannot read their clocks further apart than this.
const longestRun = 20 * time.Minute

// foldCounters are the members and columns that vary in every step. A day's revision counts how often the day was stored, and
// the background work may fold two changes together or one after the other.
var foldCounters = []string{"*.revision", "*:revision"}

// comparison collects what a program that was written for the release would miss in the current code's result.
//
// Some values cannot be equal on two sides, such as secrets, random ids and the time of the request. No list names them.
// Instead the release runs the script twice, and a text that it does not repeat is unstable: the current code need only
// return a text there too, and a time close to the release's if the text is a time. Each step runs on the current code
// between its two runs on the release. So if the release reads the same second or date from the clock both times, the
// current code has read that second or date too.
//
// Anything else that the release does not repeat, such as a number or the length of a list, usually comes from a race with
// background work. Such a value can be equal in two runs and different in the third, so it is a fault of the script unless
// the step says that the member varies.
type comparison struct {
	varies      []string
	differences []string // between the release and the current code
	unrepeated  []string // between the two runs of the release
}

// compare takes the results of one step in the order in which they were obtained.
func compare(release, current, control result, varies []string) comparison {
	c := comparison{varies: slices.Concat(varies, foldCounters)}
	switch {
	case release.status != control.status:
		c.unrepeated = append(c.unrepeated, change("status", release.status, control.status))
	case release.status != current.status:
		// The body of another status has nothing in common with the release's.
		c.differences = append(c.differences, change("status", release.status, current.status))
	default:
		c.objects("", release.members, current.members, control.members)
	}
	return c
}

func (c *comparison) values(path string, release, current, control any) {
	if fmt.Sprintf("%T", release) != fmt.Sprintf("%T", current) {
		c.differences = append(c.differences, change(path, release, current))
		return
	}
	if c.mayVary(path) {
		return
	}
	if fmt.Sprintf("%T", release) != fmt.Sprintf("%T", control) {
		c.unrepeated = append(c.unrepeated, change(path, release, control))
		return
	}

	switch release := release.(type) {
	case map[string]any:
		c.objects(path+".", release, current.(map[string]any), control.(map[string]any))
	case []any:
		c.lists(path, release, current.([]any), control.([]any))
	case string:
		if !sameText(release, current.(string), control.(string)) {
			c.differences = append(c.differences, change(path, release, current))
		}
	default:
		if release != control {
			c.unrepeated = append(c.unrepeated, change(path, release, control))
		} else if release != current {
			c.differences = append(c.differences, change(path, release, current))
		}
	}
}

// objects looks only at the release's members, because the current code may add others.
func (c *comparison) objects(prefix string, release, current, control map[string]any) {
	for _, name := range slices.Sorted(maps.Keys(release)) {
		path := prefix + name
		_, repeated := control[name]
		_, present := current[name]
		switch {
		case repeated && present:
			c.values(path, release[name], current[name], control[name])
		case repeated:
			c.differences = append(c.differences, fmt.Sprintf("%s was %s and is gone", path, show(release[name])))
		default:
			c.unrepeated = append(c.unrepeated, fmt.Sprintf("%s was %s and is gone", path, show(release[name])))
		}
	}
}

// lists requires the same elements in the same order, because a further row of hours or of refusals is no mere addition.
func (c *comparison) lists(path string, release, current, control []any) {
	switch {
	case len(release) != len(control):
		c.unrepeated = append(c.unrepeated, change(path+".length", len(release), len(control)))
	case len(release) != len(current):
		c.differences = append(c.differences, change(path+".length", len(release), len(current)))
	default:
		for i := range release {
			c.values(fmt.Sprintf("%s[%d]", path, i), release[i], current[i], control[i])
		}
	}
}

func (c *comparison) mayVary(path string) bool {
	return slices.ContainsFunc(c.varies, func(pattern string) bool { return matches(pattern, path) })
}

func sameText(release, current, control string) bool {
	if release == control {
		return current == release
	}
	releaseTime, err := time.Parse(time.RFC3339, release)
	if err != nil {
		return current != "" || release == ""
	}
	currentTime, err := time.Parse(time.RFC3339, current)
	return err == nil && currentTime.Sub(releaseTime).Abs() <= longestRun
}

func change(path string, before, after any) string {
	return fmt.Sprintf("%s was %s and is %s", path, show(before), show(after))
}

func show(value any) string {
	text, _ := json.Marshal(value) // the value was decoded from JSON or from a table
	return fmt.Sprintf("%.300s", text)
}

// matches reports whether a whole text matches a pattern in which * stands for any characters.
func matches(pattern, text string) bool {
	expression := strings.ReplaceAll(regexp.QuoteMeta(pattern), `\*`, `.*`)
	return regexp.MustCompile("^" + expression + "$").MatchString(text)
}
