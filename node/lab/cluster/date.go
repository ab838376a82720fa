package cluster

import "os"

// DateEnvironment returns the variables by which scripts/test-date has shifted the clock of this process. A child that
// does not inherit the whole environment needs them, or it would disagree with the tests about the date, and would find
// their certificates invalid.
func DateEnvironment() []string {
	if os.Getenv("FAKETIME") == "" {
		return nil
	}
	var env []string
	for _, name := range []string{"FAKETIME", "DATEFUDGE", "LD_PRELOAD"} {
		env = append(env, name+"="+os.Getenv(name))
	}
	return env
}
