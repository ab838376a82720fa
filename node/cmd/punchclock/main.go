// Command punchclock runs a node, prepares the database, and has the tools of an operator. Its files parse flags and print
// results. The packages behind them do the work.
package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"runtime/debug"
	"slices"
	"syscall"

	"github.com/alecthomas/kong"

	"github.com/punchclock/punchclock/node"
	"github.com/punchclock/punchclock/node/client"
	"github.com/punchclock/punchclock/node/internal/config"
)

type commands struct {
	Settings  kong.ConfigFlag `help:"YAML file of settings. A key is the name of a flag." placeholder:"FILE"`
	ZoneTable zoneTableFlag   `help:"Folder with a newer time zone table than the built-in one, such as /usr/share/zoneinfo. Give all nodes and commands the same table." placeholder:"DIR"`

	Init      initCommand      `cmd:"" group:"operate" help:"Set up Punchclock on this machine, start it, and print the owner's sign-in link. Safe to repeat."`
	Node      nodeCommand      `cmd:"" group:"operate" help:"Run a node."`
	Migrate   migrateCommand   `cmd:"" group:"operate" help:"Bring the schema of the database up to date. Safe to repeat, and to run on two machines at once."`
	Upgrade   upgradeCommand   `cmd:"" group:"operate" help:"Show, hold back or raise the version of the deployment."`
	Doctor    doctorCommand    `cmd:"" group:"operate" help:"Check a node's settings, certificates, keys, ports, clock and database for problems. Exit status 1: something needs fixing."`
	Status    statusCommand    `cmd:"" group:"operate" help:"Show the cluster as a node sees it. Exit status 3: a region that is in use and not evacuated has no live node."`
	Top       topCommand       `cmd:"" group:"operate" help:"Watch regions, nodes and punches in the terminal. The view updates once a second."`
	Console   consoleCommand   `cmd:"" group:"operate" help:"Serve the console on this machine and print its link. With the migrator's account it also suspends and moves companies."`
	Backup    backupCommand    `cmd:"" group:"operate" help:"Make, list, verify and restore backups."`
	Retention retentionCommand `cmd:"" group:"operate" help:"Set for how long companies keep their attendance, and remove what has expired."`
	SealKey   sealKeyCommand   `cmd:"" group:"operate" name:"seal-key" help:"Make, show and rotate the keys that seal pay periods."`
	Version   versionCommand   `cmd:"" group:"operate" help:"Print the version and what it was built from."`

	Company    companyCommand    `cmd:"" group:"people" help:"Create, list, move, suspend, export, close and erase companies."`
	Employee   employeeCommand   `cmd:"" group:"people" help:"Import the employees of a company. Export or erase what is stored about one."`
	Badge      badgeCommand      `cmd:"" group:"people" help:"Import the badges of employees."`
	Schedule   scheduleCommand   `cmd:"" group:"people" help:"Import schedules, and assign employees to them."`
	Preset     presetCommand     `cmd:"" group:"people" help:"Fill in the pay rules of a labour law."`
	Holiday    holidayCommand    `cmd:"" group:"people" help:"Import holidays."`
	Absence    absenceCommand    `cmd:"" group:"people" help:"Import absences."`
	Balance    balanceCommand    `cmd:"" group:"people" help:"Import opening balances of leave."`
	Wages      wagesCommand      `cmd:"" group:"people" help:"Import wage rates."`
	Rota       rotaCommand       `cmd:"" group:"people" help:"Import planned shifts."`
	Enrol      enrolCommand      `cmd:"" group:"people" help:"Sign people and kiosks in by one-time codes: create and list codes, end sessions and API keys."`
	Link       linkCommand       `cmd:"" group:"people" help:"Sign people in without an identity provider: create, list and revoke links."`
	Punches    punchesCommand    `cmd:"" group:"people" help:"Import the punches of terminals."`
	Source     sourceCommand     `cmd:"" group:"people" help:"List the terminals that report, hand one to another token, or retire it."`
	Attendance attendanceCommand `cmd:"" group:"people" help:"Check, explain and recalculate the days that are derived from punches."`
	Why        whyCommand        `cmd:"" group:"people" help:"Show where a punch is and what happened to it. Exit status 1: the database has no row of it."`
	Verify     verifyCommand     `cmd:"" group:"people" help:"Verify a sealed statement or pay period, without a network or a database. Exit status 1: the file is not what was sealed, 3: the file is intact, but this release cannot recompute all its hours."`
	AuditLog   auditLogCommand   `cmd:"" group:"people" name:"audit-log" help:"Print who changed a company, and who exported its attendance."`

	Region   regionCommand   `cmd:"" group:"regions" help:"Evacuate, restore, add and remove regions."`
	Degrade  degradeCommand  `cmd:"" group:"regions" help:"Switch off other work so that punches keep flowing. An overloaded node also raises its own level."`
	Forecast forecastCommand `cmd:"" group:"regions" help:"Forecast next week's peaks, and the nodes that they need, from last week's punches."`
	Canary   canaryCommand   `cmd:"" group:"regions" help:"Send a test punch every minute through each public address to each home region, read it back, and publish the results as metrics."`
	Gossip   gossipCommand   `cmd:"" group:"regions" help:"Show and rotate the keys that encrypt gossip."`
	Adopt    adoptCommand    `cmd:"" group:"regions" name:"migrate-from" help:"Take companies over from another deployment, such as one machine with PostgreSQL, with all their punches. During the copy, devices keep their new punches and retry."`

	Punch   client.Command `cmd:"" group:"integrate" help:"Record a punch and print the receipt, or keep the punch on disk for later. Exit status 0: recorded, 1: in quarantine, 3: kept, 4: neither recorded nor kept."`
	Gateway gatewayCommand `cmd:"" group:"integrate" help:"Take the punches of time clocks that speak ZKTeco's push protocol (ADMS), keep them on disk and send them to the service."`
	Webhook webhookCommand `cmd:"" group:"integrate" help:"Notify other systems of changes: add, list, remove and replay webhooks."`
	Derive  deriveCommand  `cmd:"" group:"integrate" name:"id" help:"Print the id that an import derives for a terminal's event, for programs that import files. The same event always gets the same id."`
	ID      idCommand      `cmd:"" group:"integrate" name:"new-id" help:"Print a new id for a punch. Use the same id for every retry of that punch."`

	DevCA devCACommand `cmd:"" group:"develop" name:"dev-ca" help:"Create a CA for development, with certificates for nodes, the database and its users. Run it again to renew them."`
	Token tokenCommand `cmd:"" group:"develop" help:"Print a token signed by a development key. Nodes accept it only with --development."`

	Manual     manualCommand     `cmd:"" group:"develop" hidden:"" help:"Print the man page."`
	Completion completionCommand `cmd:"" group:"develop" hidden:"" help:"Print the shell completions for the last word."`
}

// groups divide the commands in the help text by audience.
var groups = kong.Groups{
	"people":    "People and attendance:",
	"operate":   "Running the service:",
	"regions":   "Regions and load:",
	"integrate": "Devices and other systems:",
	"develop":   "Development:",
}

// Exit statuses of every command. `punchclock punch` has more.
const (
	exitFailure = 1
	exitInvalid = 2   // an invalid command line, setting or environment
	exitKilled  = 130 // a second signal ended the process before its shutdown was complete
)

func main() {
	if info, ok := debug.ReadBuildInfo(); ok {
		node.Version = versionOf(node.Version, info)
		node.Commit = commitOf(node.Commit, info)
	}
	ctx, second := withSignals(context.Background())
	done := make(chan int, 1)
	go func() { done <- run(ctx, os.Args[1:]) }()
	var status int
	select {
	case status = <-done:
	case <-second:
		status = exitKilled
	}
	os.Exit(status)
}

// withSignals returns a context that ends with the first SIGINT or SIGTERM, and a channel that closes with the second.
func withSignals(parent context.Context) (ctx context.Context, second <-chan struct{}) {
	ctx, cancel := context.WithCancel(parent)
	signals := make(chan os.Signal, 2) // a second signal must not get lost while the first is handled
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
	killed := make(chan struct{})
	go func() {
		<-signals
		cancel()
		<-signals
		close(killed)
	}()
	return ctx, killed
}

// run parses the command line and runs the chosen command. It returns the exit status.
func run(ctx context.Context, args []string) int {
	if len(args) == 0 {
		fmt.Fprint(os.Stderr, howToStart)
		return exitInvalid
	}
	if slices.Contains(otherProgramsCommands, args[0]) {
		fmt.Fprintf(os.Stderr, "punchclock: there is no command %s.\n\n%s", args[0], howToStart)
		return exitInvalid
	}
	args = canonical(args)
	clock, err := nodeClock()
	if err != nil {
		return fail(err, exitInvalid)
	}

	app := commands{Node: nodeCommand{clock: clock}}
	parser := newParser(ctx, &app, os.Stdout)
	// A parser cannot read a command line twice: it would then leave out the names of files.
	args = withSavedSettings(newParser(ctx, &commands{}, io.Discard), args)
	chosen, err := parser.Parse(args)
	if err != nil {
		return fail(cmp.Or(config.ExplainRemoved(parser.Model, args), err), exitInvalid)
	}
	err = config.CheckEnvironment(parser.Model, os.Environ())
	if err == nil {
		err = app.ZoneTable.use()
	}
	if err != nil {
		return fail(err, exitInvalid)
	}

	if err := runTraced(ctx, chosen); err != nil {
		if exit, ok := errors.AsType[*client.ExitError](err); ok {
			return fail(err, exit.Status)
		}
		return fail(err, exitFailure)
	}
	return 0
}

// newParser panics for a mistake in the structs of the commands, which no input can cause.
func newParser(ctx context.Context, app *commands, out io.Writer) *kong.Kong {
	return kong.Must(app, append(config.Options(),
		kong.Name("punchclock"),
		kong.Description("Records clock-in punches in any region. Each punch is stored once, in the home region of its company."),
		groups, kong.ConfigureHelp(kong.HelpOptions{Compact: true, NoExpandSubcommands: true}), kong.PostBuild(arrangeHelp),
		kong.Vars(moveDefaults()), kong.Vars(forecastDefaults()),
		kong.BindTo(ctx, (*context.Context)(nil)),
		kong.BindTo(out, (*io.Writer)(nil)),
	)...)
}

// canonical translates other ways to write a command line into the one that the parser knows.
func canonical(args []string) []string {
	switch args[0] {
	case "help":
		return slices.Concat(args[1:], []string{"--help"})
	case "--version":
		return slices.Concat([]string{"version"}, args[1:])
	default:
		return args
	}
}

func fail(err error, status int) int {
	fmt.Fprintln(os.Stderr, "punchclock:", err)
	return status
}
