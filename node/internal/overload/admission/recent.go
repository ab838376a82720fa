package admission

import (
	"hash/maphash"
	"math"
	"time"
)

const (
	// rows and slots are the size of the count-min sketch. With 16 flooding companies, another company shares all four of
	// its slots with them with a probability of 0.0015%.
	rows  = 4
	slots = 256
	// fadeEvery is the minimum time between two decay steps. In between, the sums are too high by at most a twentieth.
	fadeEvery = 50 * time.Millisecond
)

// recent holds the gate's statistics as sums that decay exponentially with a time constant of one second. Each sum
// therefore approximates a rate per second.
type recent struct {
	faded             time.Time
	arrived, admitted float64 // items
	waited, busy      float64 // seconds
	punches           float64 // live punches only

	// The punches of each company are counted in a count-min sketch (Cormode, Muthukrishnan 2005), which takes 8 kB no
	// matter how many company names the clients claim.
	seed        maphash.Seed
	rates       [rows][slots]float64
	largest     string
	largestRate float64
}

func newRecent() recent { return recent{faded: time.Now(), seed: maphash.MakeSeed()} }

func (r *recent) arrive(class Class, company string, n int) {
	if class != handshakes { // its request is counted when it comes
		r.arrived += float64(n)
	}
	if class != Interactive {
		return
	}
	rate := math.Inf(1)
	hash := maphash.String(r.seed, company)
	for i := range rows {
		slot := &r.rates[i][hash%slots]
		*slot += float64(n)
		rate = min(rate, *slot)
		hash = hash / slots
	}
	r.punches += float64(n)
	if rate > r.largestRate || company == r.largest {
		r.largest = company
		r.largestRate = rate
	}
}

// fade decays the sums and returns the seconds since it last did so. Within fadeEvery of that, it does nothing and returns
// 0.
func (r *recent) fade(now time.Time) (seconds float64) {
	took := now.Sub(r.faded)
	if took < fadeEvery {
		return 0
	}
	r.faded = now
	factor := math.Exp(-took.Seconds())
	fade := func(sum *float64) {
		if *sum *= factor; *sum < 1e-9 { // arithmetic on subnormal numbers is slow
			*sum = 0
		}
	}
	for _, sum := range []*float64{&r.arrived, &r.admitted, &r.waited, &r.busy, &r.punches, &r.largestRate} {
		fade(sum)
	}
	for i := range rows {
		for j := range slots {
			fade(&r.rates[i][j])
		}
	}
	return took.Seconds()
}

// refusedShare returns the share of the arrivals for which the node has no room. It does not count the refusals themselves,
// because they come late, and all at once when a lane turns out to be overloaded.
func (r *recent) refusedShare() float64 { return max(0, r.arrived-r.admitted) / max(1, r.arrived) }

func (r *recent) largestShare() float64 {
	if r.punches < 1 {
		return 0
	}
	return min(1, r.largestRate/r.punches)
}
