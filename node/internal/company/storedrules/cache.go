package storedrules

import (
	"github.com/maypok86/otter/v2"

	"github.com/punchclock/punchclock/node/attendance"
)

// Compiled is one version of a company's rules. It is shared, and must not be changed.
type Compiled struct {
	Version  string
	Rules    *attendance.Rules
	Settings []attendance.Settings
	bytes    int // an estimate
}

// maxCacheBytes holds the rules of about 50,000 companies with one schedule. Exceeding it adds no round trip to a fold, because missing
// rules are read together with the punches.
const maxCacheBytes = 96 << 20

// Cache holds the latest compiled rules of each company, up to maxCacheBytes. It is safe for concurrent use.
type Cache struct {
	entries *otter.Cache[string, Compiled]
}

// NewCache returns an empty cache, which starts no goroutine.
func NewCache() *Cache {
	return &Cache{otter.Must(&otter.Options[string, Compiled]{
		MaximumWeight: maxCacheBytes,
		Weigher:       func(_ string, e Compiled) uint32 { return uint32(e.bytes) },
		Executor:      func(task func()) { task() },
	})}
}

// Get returns a company's cached rules, or the zero Compiled if there are none.
func (c *Cache) Get(company string) Compiled {
	e, _ := c.entries.GetIfPresent(company)
	return e
}

// Put compiles and caches rules. The rules must have been read together with their version or after it, so that old rules
// are never cached under a newer version.
func (c *Cache) Put(company, version string, set *attendance.RuleSet) (Compiled, error) {
	rules, err := attendance.NewRules(*set)
	if err != nil {
		return Compiled{}, err
	}
	e := Compiled{version, rules, set.Settings, 300 + 700*len(set.Settings) + 150*len(set.Holidays)}
	for i := range set.Schedules {
		e.bytes += 500 + 64*len(set.Schedules[i].Cycle)
	}
	c.entries.Set(company, e)
	return e, nil
}
