package wages

import (
	"strings"

	"golang.org/x/text/currency"
	"golang.org/x/text/language"
)

// Decimals returns the minor unit of the currency in ISO 4217. That is two for all but the currencies that are listed here.
func (o *Options) Decimals() int {
	switch o.Currency {
	case "BIF", "CLP", "DJF", "GNF", "ISK", "JPY", "KMF", "KRW", "PYG", "RWF", "UGX", "UYI", "VND", "VUV", "XAF", "XOF", "XPF":
		return 0
	case "BHD", "IQD", "JOD", "KWD", "LYD", "OMR", "TND":
		return 3
	case "CLF", "UYW":
		return 4
	default:
		return 2
	}
}

// WrittenDecimals returns how many decimals people write in the currency, according to CLDR. Nobody writes the minor unit of a
// weak currency, so a file's 25.000 rupiah are thousands.
func (o *Options) WrittenDecimals() int {
	known, err := currency.ParseISO(o.Currency)
	if err != nil {
		return o.Decimals()
	}
	decimals, _ := currency.Standard.Rounding(known)
	return decimals
}

// unit returns the currency's smallest unit.
func (o *Options) unit() Amount {
	unit := One
	for range o.Decimals() {
		unit /= 10
	}
	return unit
}

// CurrencyOf returns the currency of a country such as DE or DE-BY, or "".
func CurrencyOf(country string) string {
	country, _, _ = strings.Cut(country, "-")
	if country == "BG" || country == "HR" { // they adopted the euro after the library's table was made
		return "EUR"
	}
	region, err := language.ParseRegion(country)
	if err != nil {
		return ""
	}
	if unit, found := currency.FromRegion(region); found {
		return unit.String()
	}
	return ""
}
