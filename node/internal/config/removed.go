package config

import (
	"fmt"
	"strings"

	"github.com/alecthomas/kong"
)

// replacements says what to use instead of each setting and command that was removed. A command's key begins with the
// program's name.
var replacements = map[string]string{
	"clock-skew":              "--max-future-skew",
	"deadline":                "--punch-timeout",
	"development-plaintext":   "--insecure",
	"gossip-label":            "--deployment",
	"lane-batch-items":        "--batch-max-items",
	"lane-max-bytes":          "--queue-max-bytes",
	"lane-max-items":          "--queue-max-items",
	"lane-remote-flushes":     "--peer-max-calls",
	"ops-authority-file":      "--ops-ca-file",
	"peer-authority-file":     "--peer-ca-file",
	"peer-certificate-file":   "--peer-cert-file",
	"public-certificate-file": "--public-cert-file",
	"stop-timeout":            "--shutdown-timeout",

	"allow-ignored": "`punchclock upgrade check` without it",
	"hours-of":      "`punchclock upgrade check` without it",

	"rates-by-calendar": "`punchclock preset apply` without it, because a preset is complete",
	"rest-days":         "`punchclock holiday add-country` without it, because the upgrade corrects stored dates",
	"no-rest-days":      "`punchclock holiday add-country` without it",

	"punchclock audit":    "`punchclock-lab audit`",
	"punchclock database": "`punchclock-lab database`",
	"punchclock demo":     "`punchclock-lab demo`",
	"punchclock drill":    "`punchclock-lab drill`",
	"punchclock nodes":    "`punchclock-lab nodes`",
	"punchclock rush":     "`punchclock-lab load`",
	"punchclock up":       "`punchclock-lab up`",

	"patience":   "--total-timeout of punchclock-lab",
	"travellers": "--cross-region of punchclock-lab",

	"attempt-timeout": inLab, "before": inLab, "binary": inLab, "cluster": inLab, "companies-per-region": inLab, "count": inLab,
	"dir": inLab, "duration": inLab, "engine": inLab, "heal": inLab, "inject": inLab, "keep-dir": inLab, "ledger": inLab,
	"max-in-flight": inLab, "nodes-per-region": inLab, "out": inLab, "rate": inLab, "repeats": inLab, "sampled": inLab,
	"seed": inLab, "settle": inLab, "steady": inLab, "traces": inLab, "verbose": inLab, "with": inLab,
}

const inLab = "the flag of that name in punchclock-lab"

// notASetting refuses a key or a variable that no command reads. written is its spelling there, and name that of a flag.
func notASetting(written, name string) error {
	if replacement, ok := replacements[name]; ok {
		return fmt.Errorf("%s was removed: use %s", written, replacement)
	}
	return fmt.Errorf("%s is not a setting", written)
}

// ExplainRemoved returns an error that names the replacement of a removed command or flag in a command line that the parser
// has refused. It returns nil if there is none.
func ExplainRemoved(app *kong.Application, args []string) error {
	command := app.Name + " " + args[0]
	if replacement, ok := replacements[command]; ok {
		return fmt.Errorf("`%s` was removed: use %s", command, replacement)
	}
	known := flagNames(app)
	for _, arg := range args {
		if arg == "--" {
			break
		}
		flag, _, _ := strings.Cut(arg, "=")
		name, isFlag := strings.CutPrefix(flag, "--")
		if isFlag && !known[name] && replacements[name] != "" {
			return notASetting(flag, name)
		}
	}
	return nil
}
