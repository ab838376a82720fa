package payroll

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"strings"
	"time"

	"github.com/google/renameio/v2"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

// Consumer is `punchclock-lab payroll`. It runs until it is interrupted. Only one may run on the same books.
type Consumer struct {
	Endpoint  []string `help:"Base URLs of the service, in several regions, the nearest first." placeholder:"URL" required:""`
	TokenFile string   `help:"File with a token of the role payroll. It names the company." type:"existingfile" required:""`
	Books     string   `help:"File that keeps the number of the last change and all payments." default:"books.json" type:"path"`
	Recover   bool     `help:"If a restore has lost changes that the books contain, read the feed again from the start instead of stopping."`
}

// wait is how long an answer waits for a change. silent is how long a node may say nothing before another one is asked.
const (
	wait   = 10 * time.Second
	silent = 15 * time.Second
)

// errLost stops the consumer, because every node would refuse its number again.
var errLost = errors.New("the books hold changes that a restore has lost; " +
	"read \"After a restore\" in docs/integrating/payroll-consumer.md, and run the consumer with --recover")

// Run polls the change feed and prints each payment to out. The payments of one response are saved together with the number
// of its last change, in one atomic write. After a crash the consumer resumes from that number, so nothing is paid twice.
func (c *Consumer) Run(ctx context.Context, out io.Writer) error {
	books, err := Open(c.Books)
	if err != nil {
		return err
	}
	for next := 0; ctx.Err() == nil; {
		endpoint := c.Endpoint[next%len(c.Endpoint)]
		changes, err := c.ask(ctx, endpoint, books.Last)
		if err != nil && ctx.Err() != nil {
			return nil //nolint:nilerr // the consumer was interrupted while it waited, which is how it normally ends
		}
		if errors.Is(err, errLost) && c.Recover {
			books.rewind()
			continue
		}
		if errors.Is(err, errLost) {
			return err
		}
		if err != nil { // a node or a region is away, or the token has expired: the numbers are the same everywhere
			fmt.Fprintln(os.Stderr, err)
			next++
			routine.Sleep(ctx, time.Second/2)
			continue
		}
		paid := len(books.Payments)
		unnamed := len(books.Unnamed)
		export := func(from, to string) (Lists, error) { return c.export(ctx, endpoint, from, to) }
		for i := range changes {
			err := books.take(&changes[i], export)
			if err != nil && ctx.Err() != nil {
				return nil //nolint:nilerr // the consumer was interrupted during an export, and has saved nothing of this response
			}
			if err != nil {
				return err
			}
		}
		if len(changes) > 0 {
			err = books.save(c.Books)
		}
		if err != nil {
			return err
		}
		report(out, books.Payments[paid:], books.Unnamed[unnamed:])
	}
	return nil
}

// report prints new payments, and the changes that concern an erased employee.
func report(out io.Writer, payments []Payment, unnamed []int64) {
	for _, p := range payments {
		quantity := fmt.Sprint(p.Seconds, " seconds")
		if p.Days != 0 {
			quantity = fmt.Sprint(p.Days, " days")
		}
		fmt.Fprintf(out, "change %d: %s gets %s of %s for %s\n", p.Change, p.Employee, quantity, p.Amount, p.Period)
	}
	for _, seq := range unnamed {
		fmt.Fprintf(out, "change %d: nothing is paid to or taken from an erased employee; settle that by hand\n", seq)
	}
}

// ask returns the changes after a number, and waits for the next one if there is none.
func (c *Consumer) ask(ctx context.Context, endpoint string, after int64) ([]change, error) {
	ctx, cancel := context.WithTimeout(ctx, silent)
	defer cancel()
	var body struct{ Changes []change }
	err := c.get(ctx, fmt.Sprintf("%s/v1/changes?after=%d&wait=%s", endpoint, after, wait), func(answer *json.Decoder) error { return answer.Decode(&body) })
	return body.Changes, err
}

// export returns the lists of some dates from the raw totals. An export without its last line fails with io.EOF.
func (c *Consumer) export(ctx context.Context, endpoint, from, to string) (Lists, error) {
	lists := Lists{}
	return lists, c.get(ctx, fmt.Sprintf("%s/v1/export/totals?format=jsonl&from=%s&to=%s", endpoint, from, to), func(answer *json.Decoder) error {
		for {
			var row struct {
				Employee string
				Payable  []Line
				End      *struct{}
			}
			if err := answer.Decode(&row); err != nil || row.End != nil {
				return err
			}
			lists[row.Employee] = row.Payable
		}
	})
}

func (c *Consumer) get(ctx context.Context, url string, read func(*json.Decoder) error) error {
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return err
	}
	token, err := os.ReadFile(c.TokenFile) // each time, so that a new token needs no restart
	if err != nil {
		return err
	}
	r.Header.Set("Authorization", "Bearer "+strings.TrimSpace(string(token)))
	answer, err := http.DefaultClient.Do(r)
	if err != nil {
		return err
	}
	defer answer.Body.Close() //nolint:errcheck // only read
	if answer.StatusCode != http.StatusOK {
		text, _ := io.ReadAll(io.LimitReader(answer.Body, 1000)) // a part is better than nothing
		if answer.StatusCode == http.StatusConflict {
			return fmt.Errorf("%w: %s", errLost, text)
		}
		return fmt.Errorf("%s: %s: %s", url, answer.Status, text)
	}
	return read(json.NewDecoder(answer.Body))
}

// Open reads the books. Without the file they are new, and begin with the first change.
func Open(path string) (*Books, error) {
	b := &Books{Lists: Lists{}, Erased: make(map[string]int64)}
	text, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return b, nil
	}
	if err != nil {
		return nil, err
	}
	// Books in another form would not say what each period has been paid, so the consumer would pay it again.
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(b); err != nil {
		return nil, fmt.Errorf("%s does not hold the books of this consumer: %w", path, err)
	}
	return b, nil
}

// save replaces the file as a whole, so a crash leaves the old books or the new ones.
func (b *Books) save(path string) error {
	text, err := json.Marshal(b)
	if err != nil {
		return err
	}
	return renameio.WriteFile(path, text, 0o600)
}
