package api

import "github.com/punchclock/punchclock/node/attendance"

// currentJob returns the job in which someone is working or last worked. Before the day's first punch it returns the job
// of the first shift.
func currentJob(d *attendance.Day) string {
	if len(d.Sessions) == 0 {
		if len(d.Shifts) == 0 {
			return ""
		}
		return d.Shifts[0].Job
	}
	last := &d.Sessions[len(d.Sessions)-1]
	if n := len(d.Switches); n > 0 && !d.Switches[n-1].At.Before(last.Start) {
		return d.Switches[n-1].Job
	}
	return last.Job
}
