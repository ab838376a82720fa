package main

import (
	"encoding/json"
	"io"
)

// printJSON writes the output of --json. It uses the standard library because scripts depend on that library's forms, such as
// null for a nil list, nanoseconds for a duration, and no member for a false or zero field with omitempty.
func printJSON(out io.Writer, v any) error {
	encoder := json.NewEncoder(out)
	encoder.SetIndent("", "  ")
	return encoder.Encode(v)
}
