package main

// attendanceCommand is `punchclock attendance`.
type attendanceCommand struct {
	Check    checkCommand    `cmd:"" help:"Compare the stored days of companies with a rebuild, and their rows with their seals. It changes nothing. Exit status 1: some differ."`
	Complete completeCommand `cmd:"" help:"Show up to when a date is complete, and which sources are outstanding."`
	Explain  explainCommand  `cmd:"" help:"Show how a day came about: its punches, its corrections, and each rule that was applied."`
	Rebuild  rebuildCommand  `cmd:"" help:"Fold all days of a company again, from its punches. It may run while people punch, and twice."`
}
