package tally

import "github.com/punchclock/punchclock/node/attendance"

// numbers is the stored form of board.Counts. It also holds differences, so its values may be negative.
type numbers struct {
	ByStatus  map[attendance.Status]int `json:"status,omitempty"`
	Late      int                       `json:"late,omitzero"`
	NotFolded int                       `json:"not_folded,omitzero"`
}

// add adds a multiple of other to n.
func (n *numbers) add(factor int, other numbers) {
	for status, count := range other.ByStatus {
		n.addStatus(status, factor*count)
	}
	n.Late += factor * other.Late
	n.NotFolded += factor * other.NotFolded
}

// addDay adds a day that is counted factor times.
func (n *numbers) addDay(factor int, status attendance.Status, lateSeconds int64) {
	n.addStatus(status, factor)
	if lateSeconds > 0 {
		n.Late += factor
	}
}

// addStatus removes a status whose number becomes 0, because a count of the rows does not list such a status either.
func (n *numbers) addStatus(status attendance.Status, count int) {
	if n.ByStatus == nil {
		n.ByStatus = make(map[attendance.Status]int)
	}
	n.ByStatus[status] += count
	if n.ByStatus[status] == 0 {
		delete(n.ByStatus, status)
	}
}
