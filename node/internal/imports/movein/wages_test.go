package movein

import (
	"testing"

	"github.com/punchclock/punchclock/node/internal/wages"
)

func TestRatesAreReadAsPeopleSaveThem(t *testing.T) {
	const anna = "anna 14.50 an hour"
	examples{
		"plain":                      {"name,hourly\nAnna Berg,14.5", "", anna},
		"German":                     {"\ufeffName;Stundenlohn (€);Gehalt\r\nAnna Berg;14,50 €;\r\nBen Ott;;3.200,- €\r\n", "period=month", anna + "; 7 3200.00 a month"},
		"a code in the header":       {"Name,Hourly rate (EUR)\nAnna Berg,14.50", "", anna},
		"another sign in the header": {"Name,Hourly rate ($)\nAnna Berg,14.50", "", "!currency EUR"},
		"a sign first":               {"Name,Rate\nAnna Berg,€ 14.50\nBen Ott,EUR15", "period=hour", anna + "; 7 15.00 an hour"},
		"a time in the cell":         {"Name,Pay\nAnna Berg,€14.50/hr\nBen Ott,\"52,000 € per year\"", "", anna + "; 7 52000.00 a year"},
		"a column per":               {"Name,Pay rate,Pay type\nAnna Berg,14.50,Hourly\nBen Ott,52000,Annual", "", anna + "; 7 52000.00 a year"},
		"spaces in a number":         {"Name;Annual salary\nBen Ott;52\u202f000,50\u00a0€", "", "7 52000.50 a year"},
		"thousands":                  {"Name;Jahresgehalt\nBen Ott;52.000", "", "7 52000.00 a year"},
		"three decimals by others":   {"Name,Hourly\nAnna Berg,14.50\nBen Ott,12.125", "", anna + "; 7 12.125 an hour"},
		"three decimals alone":       {"Name,Hourly\nBen Ott,12.125", "", "refused 2"},
		"thousands for an hour":      {"Name;Hourly\nAnna Berg;14.50\nBen Ott;12,125", "", anna + "; refused 3"},
		"Arabic digits":              {"Name;Hourly\nAnna Berg;١٤٫٥", "", anna},
		"per against the header":     {"Name;Monatsgehalt;Einheit\nBen Ott;45000;Jahr", "", "refused 2"},
		"a frequency":                {"Name;Rate;Pay frequency\nBen Ott;250;Weekly", "", "!'Pay frequency:Weekly=per_week'"},
		"an explained frequency":     {"Name;Gehalt;Zeitraum\nBen Ott;52000;jährlich", "Zeitraum:jährlich=per_year", "7 52000.00 a year"},
		"a rate for a day":           {"Name,Pay rate,Paid per\nAnna Berg,14.50,Hour\nBen Ott,120,Day", "", "!'Paid per:Day=MEANING'"},
		"an unknown date":            {"Name,Hourly,Start Date\nAnna Berg,14.50,2027-03-01", "", "!--map 'from=Start Date'"},
		"an unknown amount":          {"Name,Basic Salary,Hourly\nAnna Berg,3600.00,0.00", "", "!--map 'monthly_salary=Basic Salary'"},
		"an end":                     {"Name,Hourly,Effective From,Effective To\nAnna Berg,14.50,2027-01-04,2027-01-31", "", anna + " from 04 to 31"},
		"a rejected rise":            {"Name,Hourly,Effective Date,Status\nAnna Berg,14.50,2027-01-04,Approved\nanna,25,2027-01-11,Rejected", "", anna + " from 04"},
		"types of pay":               {"Name,Pay Type,Annual Salary,Hourly Rate\nAnna Berg,Hourly Non-Exempt,31200,14.50\n7,Salaried Exempt,52000,", "", anna + "; 7 52000.00 a year"},
		"two amounts":                {"Name,Annual Salary,Hourly Rate\nAnna Berg,31200,14.50", "", "doubts two_rates[2]"},
		"an id in capitals":          {"Employee ID,Hourly\nANNA,14.50\n007,15", "", anna + "; 7 15.00 an hour"},
		"an id with another name":    {"Employee ID,Name,Hourly\n007,Zoe Kim,15", "", "doubts lookalike[2]"},
		"an hourly worker's year":    {"Name,Hourly rate,Annual salary,Pay type\nAnna Berg,14.50,30160,Hourly", "", anna},
		"a formula":                  {"Name,Monthly salary\nBen Ott,4166.666666666667", "", "7 4166.6667 a month"},
		"zero for the other":         {"Name,Hourly rate,Annual salary\nAnna Berg,14.50,0", "", anna},
		"zero for the hour":          {"Name,Hourly rate,Annual salary\nBen Ott,0.00,52000", "", "7 52000.00 a year"},
		"a job and a date":           {"Name,Job,Hourly,Effective date\nAnna Berg,bar,14.50,2027-01-04", "", anna + " as j1 from 04"},
		"a date for the file":        {"姓名,时薪\nAnna Berg,１４.５", "2027-01-04", anna + " from 04"},
		"an unknown job":             {"Name,Job,Hourly\nAnna Berg,Chef,14.50", "", "refused 2"},
		"another currency":           {"Name,Hourly\nAnna Berg,$14.50", "", "refused 2"},
		"a column of currencies":     {"Name,Hourly,Currency\nAnna Berg,14.50,EUR\nBen Ott,15,CHF", "", anna + "; refused 3"},
		"a salary without a time":    {"Name,Salary\nBen Ott,3000", "", "doubts period[2]"},
		"rates without a time":       {"Name,Rate\nAnna Berg,14.50\nBen Ott,3000", "", "doubts period[2 3]"},
		"no amounts":                 {"Name,Hourly\nAnna Berg,-14\nBen Ott,.5\nanna,14-16\n7,5%", "", "refused 2; refused 3; refused 4; refused 5"},
		"two rates":                  {"Name,Hourly\nAnna Berg,14\nanna,15", "", "refused 2; refused 3"},
		"no column":                  {"Name,Team\nAnna Berg,Bar", "", "!the column hourly is missing"},
	}.check(t, (*Import).Wages)
}

func TestMoneyFollowsTheCurrency(t *testing.T) {
	for _, c := range []struct{ currency, text, want string }{
		{"USD", "$1,250.50", "1250.50"}, {"USD", "US$15", "15.00"}, {"USD", "A$15", ""}, {"CNY", "￥25元", ""}, {"CNY", "25元/小时", "25.00"},
		{"CNY", "￥25", "25.00"}, {"JPY", "¥1,200", "1200.00"}, {"CHF", "Fr. 1'250.–", "1250.00"}, {"INR", "₹1,20,000", "120000.00"},
		{"KWD", "450.500", ""}, {"BRL", "R$ 14,50", "14.50"}, {"", "£12", "12.00"}, {"", "about 12", ""}, {"EUR", "1,2,3", ""},
	} {
		reader := moneyReader{options: wages.Options{Currency: c.currency}}
		var got string
		if cell, ok := splitMoney(c.text); ok {
			if amount, err := reader.read(cell, "", perHour); err == nil {
				got = amount.String()
			}
		}
		if got != c.want {
			t.Errorf("%q in %s is %q, want %q", c.text, c.currency, got, c.want)
		}
	}
}
