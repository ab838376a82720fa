package wages

import (
	"bytes"
	"errors"
	"fmt"
	"math/big"
	"regexp"
	"strconv"
	"strings"
)

// Amount is an exact decimal number with four decimals. It is money, or a percentage.
type Amount int64

// One is the Amount of one unit.
const One Amount = 10_000

var (
	amountForm   = regexp.MustCompile(`^(-?)(\d{1,14})(?:\.(\d{1,4})0*)?$`)
	errNotAmount = errors.New("must be a decimal number with at most four decimals, such as 14.50")
)

// ParseAmount reads a number with a decimal point.
func ParseAmount(text string) (Amount, error) {
	parts := amountForm.FindStringSubmatch(text)
	if parts == nil {
		return 0, errNotAmount
	}
	decimals := (parts[3] + "0000")[:4]
	n, err := strconv.ParseInt(parts[1]+parts[2]+decimals, 10, 64)
	return Amount(n), err
}

// String has two decimals, and more only if they are needed.
func (a Amount) String() string {
	if a < 0 {
		return "-" + (-a).String()
	}
	text := fmt.Sprintf("%d.%04d", a/One, a%One)
	return strings.TrimSuffix(strings.TrimSuffix(text, "0"), "0")
}

// withDecimals writes exactly so many decimals. A cost loses nothing with its currency's, because it is rounded to them already.
func (a Amount) withDecimals(decimals int) string {
	return big.NewRat(int64(a), int64(One)).FloatString(decimals)
}

// MarshalText makes an Amount a string in JSON, because most programs would read a number as a float.
func (a Amount) MarshalText() ([]byte, error) { return []byte(a.String()), nil }

// UnmarshalJSON reads a string or a number.
func (a *Amount) UnmarshalJSON(text []byte) (err error) {
	*a, err = ParseAmount(string(bytes.Trim(text, `"`)))
	return err
}

// share returns an amount times a fraction, rounded to a multiple of unit.
func share(a Amount, numerator, denominator int64, unit Amount) Amount {
	product := new(big.Int).Mul(big.NewInt(int64(a)), big.NewInt(numerator))
	return quotient(product, big.NewInt(denominator), unit)
}

// rounded rounds an exact number of ten-thousandths to a multiple of unit.
func rounded(exact *big.Rat, unit Amount) Amount { return quotient(exact.Num(), exact.Denom(), unit) }

// quotient divides, and rounds to a multiple of unit with halves away from zero. This is the only place where a cost is rounded.
func quotient(numerator, denominator *big.Int, unit Amount) Amount {
	divisor := new(big.Int).Mul(denominator, big.NewInt(int64(unit)))
	units := new(big.Int).Abs(numerator)
	units.Add(units, new(big.Int).Rsh(divisor, 1))
	return Amount(numerator.Sign()) * Amount(units.Quo(units, divisor).Int64()) * unit
}
