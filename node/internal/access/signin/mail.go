package signin

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/subtle"
	"errors"
	"fmt"
	"math/big"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	maxAddress = 254
	// homeTimeout keeps an unreachable home from delaying the sign-in to the person's other companies.
	homeTimeout = 7 * time.Second
	// letterTimeout keeps a mailbox that keeps responding with a temporary SMTP error (4xx) from tying up a sender.
	letterTimeout = 2 * time.Minute
)

// Letter is a sign-in code that waits to be sent by e-mail.
type Letter struct {
	To, Language, Code string
	// Holders has an employee for each company to which the address can sign in. It is filled in just before sending.
	Holders map[string]string
}

// AskByMail stores a challenge and queues an e-mail with its code. It does the same work for every address, and only the
// background sender checks whether the address is known, so that neither the response nor its timing reveals that. For
// the same reason, only the sender applies the limits by mailbox and company. The queue is in memory and bounded, and
// requests are refused while it is more than half full.
//
// The code is valid only together with request, a secret of the device that asks. So nobody else can use up the code's
// tries, and someone who reads the database cannot find its eight digits by brute force.
func (s *Service) AskByMail(ctx context.Context, email, request, language string) error {
	email = strings.ToLower(strings.TrimSpace(email))
	_, random := enrol.TokenDigest(request)
	switch {
	case s.deps.Mail == nil:
		return punch.Retryable(punch.Unavailable, time.Minute, "this deployment sends no e-mail", nil)
	case len(email) > maxAddress || !strings.Contains(email, "@"):
		return punch.InvalidField("email", "must be an e-mail address of at most %d bytes", maxAddress)
	case len(s.letters) > maxLetters/2: // the rest is kept for requests that are still storing their challenge
		return punch.Retryable(punch.RateLimited, time.Minute, "too many codes are waiting to be sent; try again", nil)
	case !random:
		return punch.InvalidField("request", "must be pcs_ and 32 random bytes in base64url without padding")
	}

	n, err := rand.Int(rand.Reader, big.NewInt(1e8))
	if err != nil {
		return err
	}
	code := fmt.Sprintf("%08d", n)
	added, err := s.AddChallenge(ctx, Challenge{Digest("request", request), AddressDigest(email), Digest("answer", request, code)})
	if err != nil || !added {
		return err
	}

	select {
	case s.letters <- Letter{To: email, Language: language, Code: code}:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (s *Service) sendLetters(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case l := <-s.letters:
			s.attempt(ctx, "a code was not sent", func(ctx context.Context) error { return s.sendIfKnown(ctx, l) })
		}
	}
}

func (s *Service) sendIfKnown(ctx context.Context, l Letter) error {
	ctx, cancel := context.WithTimeout(ctx, letterTimeout)
	defer cancel()
	address := AddressDigest(l.To)
	companies, err := s.HoldersOf(ctx, address)
	if err != nil {
		return err
	}
	known, err := eachCompany(ctx, companies, func(ctx context.Context, h Holders) (Ticket, error) {
		if h.Suspended {
			return Ticket{}, Refused()
		}
		// A leaver gets her code too, because she can be told why she cannot sign in only once she has proved the address.
		err := s.CheckAddress(ctx, h, address)
		if errors.Is(err, ErrLeft) {
			err = nil
		}
		return Ticket{Company: h.Company, Subject: cmp.Or(h.Employees...)}, err
	})
	switch {
	case err == nil:
		l.Holders = make(map[string]string)
		for i := range known {
			l.Holders[known[i].Company] = known[i].Subject
		}
		return s.deps.Mail.Send(ctx, l)
	case final(err):
		return nil
	}
	return err
}

// ByMail returns a ticket for each company in which the address belongs to someone now.
func (s *Service) ByMail(ctx context.Context, request, code string, arrival Arrival) ([]Ticket, error) {
	code = plain(code)
	answer := Digest("answer", request, code)
	c, err := s.TryChallenge(ctx, Digest("request", request), answer, mailGuesses)
	if err != nil {
		return nil, err
	}
	if subtle.ConstantTimeCompare([]byte(c.Answer), []byte(answer)) != 1 {
		return nil, Refused()
	}
	companies, err := s.HoldersOf(ctx, c.Address)
	if err != nil {
		return nil, err
	}
	if len(companies) > 1 {
		arrival = Arrival{} // the person chooses first, and a token serves only one session
	}
	return eachCompany(ctx, companies, func(ctx context.Context, h Holders) (Ticket, error) {
		ticket := ticketCode(request, code, h.Company)
		return s.unlessBegun(ctx, ticket, arrival, func() (Ticket, error) {
			return s.OfferToAddress(ctx, h, c.Address, ticket, arrival)
		})
	})
}

// eachCompany calls do concurrently for each company, and collects the tickets. It fails only if do succeeds for no company.
func eachCompany(ctx context.Context, companies []Holders, do func(context.Context, Holders) (Ticket, error)) ([]Ticket, error) {
	ctx, cancel := context.WithTimeout(ctx, homeTimeout)
	defer cancel()
	tickets := make([]Ticket, len(companies))
	failures := make([]error, len(companies))
	refusals := make([]error, len(companies))
	var work routine.Group
	for i, h := range companies {
		work.Go(func() error {
			if o, err := do(ctx, h); err == nil {
				tickets[i] = o
			} else if !final(err) {
				failures[i] = err
			} else if errors.Is(err, ErrLeft) {
				refusals[i] = err
			}
			return nil
		})
	}
	if panicked := work.Wait(); panicked != nil {
		return nil, panicked
	}
	if tickets = slices.DeleteFunc(tickets, func(o Ticket) bool { return o.Company == "" }); len(tickets) == 0 {
		return nil, cmp.Or(slices.Concat(failures, refusals, []error{Refused()})...)
	}
	return tickets, nil
}

func final(err error) bool {
	return punch.CodeOf(err) == punch.NotFound || punch.CodeOf(err) == punch.Forbidden
}
