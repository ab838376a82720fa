package signin

import (
	"context"
	"strings"
	"unicode"

	"github.com/punchclock/punchclock/node/internal/access/enrol"
)

// plain normalises a typed code. It evens out case, separators, look-alike letters and the digits of other scripts.
func plain(code string) string {
	return strings.Map(func(r rune) rune {
		switch r = unicode.ToUpper(r); {
		case r == 'O':
			return '0'
		case r == 'I' || r == 'L':
			return '1'
		case '٠' <= r && r <= '٩', '۰' <= r && r <= '۹', '０' <= r && r <= '９':
			return '0' + r%16
		case unicode.In(r, unicode.White_Space, unicode.Dash, unicode.Cf):
			return -1
		}
		return r
	}, code)
}

// NewRecoveryCodes replaces an owner's recovery codes.
func (s *Service) NewRecoveryCodes(ctx context.Context, by Caller) ([]string, error) {
	codes := make([]string, recoveryCodes)
	list := make([]Credential, recoveryCodes)
	for i := range codes {
		codes[i] = newRecoveryCode()
		list[i].Digest = Digest(Recovery, plain(codes[i]))
		list[i].Document, _ = enrol.CodeDigest(ticketCode(plain(codes[i])))
	}
	return codes, s.AddCredentials(ctx, by, Recovery, list)
}

// ByRecoveryCode returns the ticket for a recovery code. The code stays valid until the ticket is redeemed.
func (s *Service) ByRecoveryCode(ctx context.Context, code string, arrival Arrival) (Ticket, error) {
	ticket := ticketCode(plain(code))
	return s.unlessBegun(ctx, ticket, arrival, func() (Ticket, error) {
		c, err := s.FindCredential(ctx, Digest(Recovery, plain(code)))
		if err != nil {
			return Ticket{}, err
		}
		return s.OfferToCredential(ctx, c, ticket, arrival)
	})
}
