package history

// OwnPayKind is the kind of the events which say that a person's change raises her own pay, or can do so. They accompany
// the events of the change itself.
const OwnPayKind = "own_pay"

// OwnPay is the new value of such an event.
type OwnPay struct {
	What    string `json:"what"`            // the kind of the change's own events
	Shared  bool   `json:"shared,omitzero"` // the change is to the company's records, and not to her own
	Raised  bool   `json:"raised,omitzero"` // her days were compared, and one of them pays more
	Punches int    `json:"punches,omitzero"`
}

// OwnPay returns the value of a stored event of the kind OwnPayKind.
func (d *Difference) OwnPay() OwnPay {
	return OwnPay{
		What: member[string](d.New["what"]), Shared: member[bool](d.New["shared"]), Raised: member[bool](d.New["raised"]),
		Punches: member[int](d.New["punches"]),
	}
}
