package settings

import (
	"cmp"
	"slices"
)

// State is a state or territory of the United States. They all have the federal holidays, but differ in their overtime.
type State struct {
	Code string `json:"code"` // ISO 3166-2
	Name string `json:"name"`
	// OwnOvertime says that the state's law pays overtime which no preset has.
	OwnOvertime bool `json:"own_overtime,omitzero"`
}

// ownOvertime lists the states whose general law pays overtime by the day, or for a sixth or seventh day, apart from California.
var ownOvertime = []string{"US-AK", "US-CO", "US-KY", "US-NV", "US-PR", "US-VI"}

var stateNames = map[string]string{
	"AL": "Alabama", "AK": "Alaska", "AZ": "Arizona", "AR": "Arkansas", "CA": "California", "CO": "Colorado",
	"CT": "Connecticut", "DE": "Delaware", "DC": "District of Columbia", "FL": "Florida", "GA": "Georgia", "HI": "Hawaii",
	"ID": "Idaho", "IL": "Illinois", "IN": "Indiana", "IA": "Iowa", "KS": "Kansas", "KY": "Kentucky",
	"LA": "Louisiana", "ME": "Maine", "MD": "Maryland", "MA": "Massachusetts", "MI": "Michigan", "MN": "Minnesota",
	"MS": "Mississippi", "MO": "Missouri", "MT": "Montana", "NE": "Nebraska", "NV": "Nevada", "NH": "New Hampshire",
	"NJ": "New Jersey", "NM": "New Mexico", "NY": "New York", "NC": "North Carolina", "ND": "North Dakota", "OH": "Ohio",
	"OK": "Oklahoma", "OR": "Oregon", "PA": "Pennsylvania", "RI": "Rhode Island", "SC": "South Carolina", "SD": "South Dakota",
	"TN": "Tennessee", "TX": "Texas", "UT": "Utah", "VT": "Vermont", "VA": "Virginia", "WA": "Washington",
	"WV": "West Virginia", "WI": "Wisconsin", "WY": "Wyoming", "AS": "American Samoa", "GU": "Guam", "MP": "Northern Mariana Islands",
	"PR": "Puerto Rico", "VI": "U.S. Virgin Islands",
}

// States returns them in the order of their names.
func States() (states []State) {
	for code, name := range stateNames {
		states = append(states, State{"US-" + code, name, slices.Contains(ownOvertime, "US-"+code)})
	}
	slices.SortFunc(states, func(a, b State) int { return cmp.Compare(a.Name, b.Name) })
	return states
}
