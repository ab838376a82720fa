// Package payroll divides the calendar into pay runs, says what holds a run up and why it has adjustments, and writes a
// run for the payroll clerk: as a workbook, or as CSV in one of the company's layouts. It has no SQL and computes no
// attendance. The raw exports for other programs are in node/internal/feed.
package payroll
