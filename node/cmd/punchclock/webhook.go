package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/punchclock/punchclock/node/internal/feed"
)

// webhookCommand is `punchclock webhook`.
type webhookCommand struct {
	Add    addWebhookCommand    `cmd:"" help:"Send each change of a company to a URL. Adding the same name again replaces the URL and the secret."`
	List   listWebhooksCommand  `cmd:"" help:"List the webhooks of a company, with the last change that each has received and the deliveries that are waiting."`
	Remove removeWebhookCommand `cmd:"" help:"Remove a webhook and its waiting deliveries."`
	Replay replayWebhookCommand `cmd:"" help:"Deliver again the changes that were given up (dead letters), or every change from a number on. Each delivery keeps its id. This also resumes a disabled webhook."`
	Rotate rotateWebhookCommand `cmd:"" help:"Change the secret of a webhook without a gap in deliveries."`
}

// webhookOf names a webhook.
type webhookOf struct {
	switching
	Name string `arg:"" name:"webhook" help:"Name of the webhook."`
}

type addWebhookCommand struct {
	webhookOf
	URL        string `arg:"" help:"https URL that takes a POST for each change."`
	SecretFile string `help:"File with the secret that signs deliveries. Without it the command makes a secret and prints it once." type:"path"`
	From       int64  `help:"Number of the first change to deliver. The default is the next change that happens; 1 delivers all from the beginning."`
	Private    bool   `help:"Allow plain HTTP. Nodes deliver to such an address only with --webhook-private."`
}

// Run implements the command.
func (c *addWebhookCommand) Run(ctx context.Context, out io.Writer) error {
	if err := feed.CheckWebhook(c.Name, c.URL, c.Private); err != nil {
		return err
	}
	if c.From < 0 {
		return fmt.Errorf("--from: must not be negative, is %d", c.From)
	}
	secret, err := webhookSecret(c.SecretFile)
	if err != nil {
		return err
	}
	w := feed.Webhook{Company: c.ID, Name: c.Name, URL: c.URL, Secret: secret, NextSeq: c.From}
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	next, err := db.AddWebhook(ctx, c.actor(), w)
	if err != nil {
		return err
	}
	fmt.Fprintf(out, "webhook %s of company %s delivers from change %d on\n", c.Name, c.ID, next)
	if c.SecretFile == "" {
		fmt.Fprintln(out, "secret", w.Secret)
	}
	return nil
}

// webhookSecret reads a secret from a file, or makes one if there is no file.
func webhookSecret(file string) (string, error) {
	if file == "" {
		return feed.NewSecret(), nil
	}
	text, err := os.ReadFile(file)
	if err != nil {
		return "", fmt.Errorf("--secret-file: %w", err)
	}
	const shortest = 16 // characters; a hexadecimal secret needs twice as many to have 128 bits
	secret := strings.TrimSpace(string(text))
	if len(secret) < shortest {
		return "", fmt.Errorf("--secret-file: %s must have at least %d characters", file, shortest)
	}
	return secret, nil
}

type rotateWebhookCommand struct {
	webhookOf
	SecretFile string        `help:"File with the new secret. Without it the command makes a secret and prints it once." type:"path"`
	Overlap    time.Duration `help:"How long deliveries are also signed with the previous secret, at most 720h." default:"24h"`
}

// Run implements the command.
func (c *rotateWebhookCommand) Run(ctx context.Context, out io.Writer) error {
	if c.Overlap < 0 || c.Overlap > 720*time.Hour {
		return fmt.Errorf("--overlap: must be 0 to 720h, is %s", c.Overlap)
	}
	secret, err := webhookSecret(c.SecretFile)
	if err != nil {
		return err
	}
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	if err := db.RotateWebhook(ctx, c.actor(), feed.Webhook{Company: c.ID, Name: c.Name, Secret: secret}, c.Overlap); err != nil {
		return err
	}
	fmt.Fprintf(out, "webhook %s of company %s has a new secret; the previous one also signs for %s\n", c.Name, c.ID, c.Overlap)
	if c.SecretFile == "" {
		fmt.Fprintln(out, "secret", secret)
	}
	return nil
}

type listWebhooksCommand struct {
	database
	ID string `arg:"" name:"company" help:"Company's id."`
}

// Run implements the command.
func (c *listWebhooksCommand) Run(ctx context.Context, out io.Writer) error {
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	list, err := db.ListWebhooks(ctx, c.ID)
	if err != nil {
		return err
	}
	w := tabwriter.NewWriter(out, 0, 4, 2, ' ', 0)
	fmt.Fprintln(w, "WEBHOOK\tNEXT\tLAST\tWAITING\tDEAD\tURL\tLAST ERROR")
	for _, h := range list {
		if h.Disabled {
			h.LastError = "disabled: the receiver answered 410"
		}
		fmt.Fprintf(w, "%s\t%d\t%d\t%d\t%d\t%s\t%s\n", h.Name, h.NextSeq, h.Last, h.Waiting, h.Dead, h.URL, h.LastError)
	}
	return w.Flush()
}

type removeWebhookCommand struct{ webhookOf }

// Run implements the command.
func (c *removeWebhookCommand) Run(ctx context.Context, out io.Writer) error {
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	if err := db.RemoveWebhook(ctx, c.actor(), c.ID, c.Name); err != nil {
		return err
	}
	fmt.Fprintf(out, "webhook %s of company %s is removed\n", c.Name, c.ID)
	return nil
}

type replayWebhookCommand struct {
	webhookOf
	From int64 `help:"Deliver every change from this number on again, instead of only the dead letters."`
}

// Run implements the command.
func (c *replayWebhookCommand) Run(ctx context.Context, out io.Writer) error {
	if c.From < 0 {
		return errors.New("--from: must be the number of a change")
	}
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	dead, err := db.ReplayWebhook(ctx, c.actor(), c.ID, c.Name, c.From)
	if err != nil {
		return err
	}
	if c.From > 0 {
		_, err = fmt.Fprintf(out, "webhook %s of company %s delivers again from change %d on\n", c.Name, c.ID, c.From)
		return err
	}
	_, err = fmt.Fprintf(out, "%d dead letters of webhook %s are delivered again\n", dead, c.Name)
	return err
}
