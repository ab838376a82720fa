package costs

import "fmt"

// MostGrowth is how many times the young company's count the old company's may be. It leaves room for records that are few
// and are read whatever their dates, such as the shifts of a clock.
const MostGrowth = 1.2

// Growth is one count of an operation in two companies that differ only in their age.
type Growth struct{ Young, Old int64 }

// TooSteep reports whether the old company's count exceeds MostGrowth times the young one's.
func (g Growth) TooSteep() bool { return float64(g.Old) > MostGrowth*float64(g.Young) }

func (g Growth) String() string {
	return fmt.Sprintf("%d/%d = %.2f", g.Old, g.Young, float64(g.Old)/float64(g.Young))
}
