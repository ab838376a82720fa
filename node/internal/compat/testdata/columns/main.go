// Command columns prints the columns of the exports of the module in which it is run.
package main

import (
	"encoding/json"
	"os"

	"github.com/punchclock/punchclock/node/feed"
)

func main() {
	if err := json.NewEncoder(os.Stdout).Encode(feed.Exports); err != nil {
		panic(err)
	}
}
