package admission

import (
	"encoding/binary"
	"fmt"
	"hash/maphash"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

const (
	// maxEmployees bounds the employees in each of the two generations. Both together take at most 12 MB. With the
	// default limit they forget no employee early up to 2,100 punches a second.
	maxEmployees = 32_768
	// maxCompanies bounds the companies with a limit to about 1 MB. Operators limit some companies, never thousands.
	maxCompanies = 10_000
	// freshFor is the age up to which a punch counts as just made. Older punches come from an outbox, which may bring a
	// month of one employee at once.
	freshFor = time.Minute
	// recentIDs is how many of an employee's latest ids are remembered, so that retries do not count against the limit. A
	// device that gets no response sends the same punch several times within seconds.
	recentIDs = 5
	// lookupInterval and lookupBurst bound the look-ups for an employee who exceeds the limit. A look-up costs more than
	// a write in a batch, so without them a script would do more harm than without any limit.
	lookupInterval = time.Second
	lookupBurst    = 5
	// outOfOrder is how far a punch's receive time may lie before that of the previous punch. The punches of a batch have
	// receive times one microsecond apart, and are recorded concurrently in any order.
	outOfOrder = time.Millisecond
	// companyWait is the shortest Retry-After of a limited company, and companySpread what is added at random. Its
	// devices must not come back together.
	companyWait   = time.Second
	companySpread = 4 * time.Second
)

// RatesConfig limits how often punches of one employee arrive.
type RatesConfig struct {
	// EmployeeBurst is the size of an employee's token bucket: how many punches pass at once. 0 means no limit.
	EmployeeBurst int
	// EmployeeInterval is the time in which the bucket regains one token.
	EmployeeInterval time.Duration
}

// Validate names the field that is wrong.
func (c RatesConfig) Validate() error {
	switch {
	case c.EmployeeBurst < 0:
		return fmt.Errorf("rates: EmployeeBurst must not be negative, is %d", c.EmployeeBurst)
	case c.EmployeeBurst > 0 && c.EmployeeInterval <= 0:
		return fmt.Errorf("rates: EmployeeInterval must be more than 0, is %s", c.EmployeeInterval)
	default:
		return nil
	}
}

// Rates limits how often punches arrive at this node, with token buckets. The limit per employee stops a stuck key or a
// looping script, and the limit per company stops an integration that sends too much. Both count the times of arrival,
// never the times of the punches. Memory is bounded, so Rates may forget an employee or a company, which then starts again
// with a full bucket.
//
// It is safe for concurrent use.
type Rates struct {
	cfg  RatesConfig
	seed maphash.Seed

	mu sync.Mutex // guards the fields below
	// Employees are kept in two generations, and each arrival puts its employee in young. When young is full or old
	// enough, it replaces old, whose entries are forgotten. This needs neither a list nor a goroutine, and the maps hold
	// no pointers for the garbage collector to scan.
	young, old map[uint64]employeeRate
	turned     time.Time // when young was empty
	companies  map[string]companyRate
}

// employeeRate is what is known about one employee.
type employeeRate struct {
	punches debt
	lookups debt
	recent  [recentIDs]uint64 // random parts of the ids that passed last
	next    int               // place in recent
}

type companyRate struct {
	debt
	perSecond int
}

// NewRates makes Rates.
func NewRates(cfg RatesConfig) (*Rates, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	return &Rates{
		cfg: cfg, seed: maphash.MakeSeed(),
		young: make(map[uint64]employeeRate), old: make(map[uint64]employeeRate), companies: make(map[string]companyRate),
	}, nil
}

// debt is a token bucket in eight bytes: the time at which it is full again, in nanoseconds since 1970.
type debt int64

// take takes one of burst tokens, which come back one in each interval. It returns how long the caller must wait for the
// token, or 0 when the token was taken.
func (d *debt) take(at time.Time, interval time.Duration, burst int) time.Duration {
	now := at.UnixNano()
	window := int64(interval) * int64(burst)
	paid := int64(*d)
	// The second test resets the bucket after the clock was set back, which would otherwise block the employee.
	if paid < now || paid > now+window+int64(outOfOrder) {
		paid = now
	}
	if wait := paid + int64(interval) - now - window; wait > int64(outOfOrder) {
		return time.Duration(wait)
	}
	*d = debt(paid + int64(interval))
	return 0
}

// Employee counts the arrival of a punch and refuses it with RateLimited if its employee sends too many. A punch that is
// older than a minute passes, and so does a retry of a punch that has passed. With a refusal, lookUp says that the caller
// may check whether the punch is already stored, because the device may have missed its receipt.
func (r *Rates) Employee(p *punch.Punch) (lookUp bool, err error) {
	if r.cfg.EmployeeBurst == 0 || p.ReceivedAt.Sub(p.PunchedAt()) > freshFor {
		return false, nil
	}
	key := maphash.Comparable(r.seed, [2]string{p.Company, p.Employee})
	id := binary.BigEndian.Uint64(p.ID[8:])

	r.mu.Lock()
	defer r.mu.Unlock()
	r.turn(p.ReceivedAt)
	employee, known := r.young[key]
	if !known {
		employee = r.old[key]
	}
	for _, passed := range employee.recent {
		if passed == id {
			return false, nil
		}
	}
	wait := employee.punches.take(p.ReceivedAt, r.cfg.EmployeeInterval, r.cfg.EmployeeBurst)
	if wait == 0 {
		employee.recent[employee.next] = id
		employee.next = (employee.next + 1) % recentIDs
	} else {
		lookUp = employee.lookups.take(p.ReceivedAt, lookupInterval, lookupBurst) == 0
		err = punch.Retryable(punch.RateLimited, wait,
			"too many punches of this employee within seconds; send the punch again with the same id", nil)
	}
	r.young[key] = employee
	return lookUp, err
}

// turn begins a new generation when the current one is full, or has lasted long enough for an empty bucket to refill.
func (r *Rates) turn(now time.Time) {
	age := now.Sub(r.turned)
	if len(r.young) < maxEmployees && age >= 0 && age < r.memory() {
		return
	}
	r.young, r.old = r.old, r.young
	r.turned = now
	clear(r.young)
}

// memory returns the time in which an employee's empty buckets refill.
func (r *Rates) memory() time.Duration {
	return max(r.cfg.EmployeeInterval*time.Duration(r.cfg.EmployeeBurst), lookupInterval*lookupBurst)
}

// Company counts the arrival of a punch of a company that may send perSecond punches a second to this node. A second's
// worth may arrive at once. With 0 the company has no limit. A refusal is RateLimited.
func (r *Rates) Company(company string, perSecond int, at time.Time) error {
	if perSecond <= 0 {
		return nil
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	c, known := r.companies[company]
	if !known || c.perSecond != perSecond {
		if len(r.companies) >= maxCompanies {
			clear(r.companies)
		}
		c = companyRate{perSecond: perSecond}
	}
	wait := c.take(at, time.Second/time.Duration(perSecond), perSecond)
	r.companies[company] = c
	if wait == 0 {
		return nil
	}
	return punch.Retryable(punch.RateLimited, companyWait+rand.N(companySpread),
		"the company sends more punches than its limit; send the punch again with the same id", nil)
}
