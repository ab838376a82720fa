// Package timesheet prepares stored days for the manager's screens: the timesheet grid of people by dates, the attendance
// report, the explanation behind "Why this number?", the exceptions that need a manager's attention, how complete the data
// is, and the cached counts of the attendance board. It has no SQL and computes no hours, which come from node/attendance.
package timesheet
