package wages

import (
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
)

// A rate is unusual if it looks like one of two slips: the wrong time, as in a year's salary entered for an hour, or a lost decimal
// mark. Both miss by a factor of ten or more, so the limits can be wide and the sizes of currencies rough. An unusual rate is only
// asked about, and after that the person's own rates are the measure, so no limit has to follow inflation.
const (
	// The limits for a first rate, in a currency whose unit is worth about a US dollar.
	mostUsualHourly  = 500 * One
	leastUsualSalary = One / 4 // for an hour of full-time work
	// unusualFactor is how many times higher or lower than all of a person's other rates a rate must be.
	unusualFactor = 8
)

// weakCurrencies lists currencies by the order of magnitude of their units to the US dollar. All others count as 1.
var weakCurrencies = map[Amount]string{
	5:      "AED BOB BRL CNY DKK GTQ HKD ILS MAD MOP MYR NOK PEN PLN QAR RON SAR SEK TTD",
	20:     "BWP CZK DOP EGP GHS HNL INR MDL MUR MXN NAD NIO PHP THB TRY TWD UAH UYU ZAR ZMW",
	100:    "AFN ALL AMD BDT DZD ETB HUF ISK JMD JPY KES KGS KZT LKR MKD MZN NPR PKR RSD RUB XAF XOF XPF",
	1000:   "AOA ARS BIF CDF CLP COP CRC IQD KHR KRW MGA MMK MNT MWK NGN RWF TZS UGX",
	10_000: "GNF IDR IRR LAK LBP PYG UZS VND",
}

func (o *Options) magnitude() Amount {
	for magnitude, codes := range weakCurrencies {
		if slices.Contains(strings.Fields(codes), o.Currency) {
			return magnitude
		}
	}
	return 1
}

// hoursOfFullTime makes salaries comparable with hourly rates. No cost depends on it.
var hoursOfFullTime = map[Per]Amount{Week: 40, Month: 173, Year: 2080}

// byHour returns a rate's amounts for an hour, apart from those that are zero.
func (r *Rate) byHour() (amounts []Amount) {
	if r.Hourly != nil && *r.Hourly > 0 {
		amounts = append(amounts, *r.Hourly)
	}
	if r.Salary != nil && *r.Salary > 0 {
		amounts = append(amounts, max(1, *r.Salary/hoursOfFullTime[r.Per]))
	}
	return amounts
}

// Unusual reports whether a valid rate is probably a slip, for a person who has the rates of the list.
func (list Rates) Unusual(r *Rate, o *Options) bool {
	var known []Amount
	for i := range list {
		known = append(known, list[i].byHour()...)
	}
	amounts := r.byHour()
	if len(known) > 0 {
		return slices.ContainsFunc(amounts, func(a Amount) bool {
			return a >= slices.Max(known)*unusualFactor || a*unusualFactor <= slices.Min(known)
		})
	}
	if r.Salary != nil && *r.Salary > 0 && *r.Salary/hoursOfFullTime[r.Per] < leastUsualSalary*o.magnitude() {
		return true
	}
	return slices.ContainsFunc(amounts, func(a Amount) bool { return a > mostUsualHourly*o.magnitude() })
}

// LastDate returns the last date to which a rate of the list applies.
func (list Rates) LastDate(r *Rate) attendance.Date {
	for _, later := range list {
		if later.Job == r.Job && later.From > r.From {
			return later.From - 1
		}
	}
	return attendance.MaxDate
}
