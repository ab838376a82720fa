package store

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/access/signin"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/notify"
)

// InviteByMail queues an invitation for each of the employees who has an e-mail address, with the rights of an actor.
//
// A manager may have entered her own address on a colleague's record. So an invitation to an unconfirmed address signs in
// as an employee only, whoever sends it, and its session ends when the address is replaced. An invitation to a confirmed
// address depends on the address only until it is used. The address and its confirmation are read together, and the
// message goes to no other address, so a change in between cannot redirect the roles.
func (db *DB) InviteByMail(ctx context.Context, by access.Actor, home string, in access.Invite, now time.Time) (result notify.Invited, err error) {
	if err := by.Need(rights.MakeCode); err != nil {
		return result, err
	}
	var employees []signin.Employee
	var recent []string
	_, err = db.readCompany(ctx, home, in.Company, board.Look{Fresh: true}, func(_ context.Context, v *companyView) error {
		into(&recent, scanInvitedAddress, v.queue(`SELECT n.notice FROM notices AS n
			WHERE HERE(n) AND n.employee_id = ANY ($4::text[]) AND n.notice LIKE 'invitation/%' AND n.made_at > $5`, in.Employees, now.Add(-notify.ReinviteAfter)))
		v.queueSignInPeople(&employees, in.Employees...)
		return nil
	})
	if err != nil {
		return result, err
	}

	people := make(map[string]*notify.Contact, len(employees))
	via := delivery{byMail: true, unconfirmed: make(map[string]bool)}
	for _, p := range employees {
		people[p.ID] = contactOf(p)
		via.unconfirmed[p.ID] = !p.Confirmed
	}

	result = notify.Invited{Queued: []string{}, NoAddress: []string{}}
	for _, id := range slices.Compact(slices.Sorted(slices.Values(in.Employees))) {
		switch p := people[id]; {
		case p == nil:
			return result, notOnRoster(id)
		case p.Email == "" || p.Left:
			result.NoAddress = append(result.NoAddress, id)
		default:
			result.Queued = append(result.Queued, id)
		}
	}
	in.Employees = slices.DeleteFunc(slices.Clone(result.Queued), func(id string) bool { return slices.Contains(recent, people[id].Digest()) })
	if len(in.Employees) == 0 {
		return result, nil
	}
	invitations, err := db.invite(ctx, by, in, via)
	if err != nil {
		return result, err
	}
	list := make([]*notify.Notice, len(invitations))
	for i, made := range invitations {
		// The time is truncated so that concurrent requests produce the same ref, and only one of their notices is
		// stored.
		ref := fmt.Sprintf("%s-%d", people[made.Employee].Digest(), now.Truncate(notify.ReinviteAfter).Unix())
		list[i] = &notify.Notice{Employee: made.Employee, Kind: notify.Invitation, Ref: ref}
		list[i].Code, _ = enrol.CodeDigest(made.Code)
	}
	err = db.withCompanyLock(ctx, controlLane, in.Company, func(_ context.Context, v *companyView, _ sheetLock) error {
		v.queue(insertNoticesSQL+`DO NOTHING`, noticeArgs(list, now, now)...)
		return nil
	})
	return result, err
}

func contactOf(p signin.Employee) *notify.Contact {
	return &notify.Contact{ID: p.ID, Email: p.Email, Left: p.Left}
}

// mailedCode says whether an unused code was sent as an invitation, and to which address. This is read from the
// invitation's notice, which is kept for as long as the code is valid. The code's own row cannot tell, because release
// 0.4 does not mark a mailed code, and gives it all roles whether or not the address is confirmed.
type mailedCode struct {
	addresses []string // the digest of the address; empty for any other code
}

// scanInvitedAddress reads the key of an invitation's notice, and returns the digest of the address with which its
// reference begins.
func scanInvitedAddress(row pgx.CollectableRow) (string, error) {
	var key string
	err := row.Scan(&key)
	digest, _, _ := strings.Cut(strings.TrimPrefix(key, "invitation/"), "-")
	return digest, err
}

// queueMailedCode looks for the notice that holds the digest of a code.
func queueMailedCode(v *companyView, employee, digest string) *mailedCode {
	mailed := new(mailedCode)
	into(&mailed.addresses, scanInvitedAddress, v.queue(`SELECT n.notice FROM notices AS n
		WHERE HERE(n) AND n.employee_id = $4 AND n.notice LIKE 'invitation/%' AND strpos(n.document, $5) > 0`, employee, digest))
	return mailed
}

func (m *mailedCode) delivery(to signin.Employee) signin.Delivery {
	switch {
	case len(m.addresses) == 0:
		return signin.HandedOver
	case m.addresses[0] == contactOf(to).Digest():
		return signin.Mailed
	}
	return signin.MailedToFormerAddress
}

// RenewInvitations implements notify.Store. It replaces all codes in one statement, because each write to the GLOBAL
// table sessions takes CockroachDB up to a second. The statement also maps each new digest to itself, so that it still
// finds the rows if the transaction is retried after a commit that succeeded but was not confirmed.
func (db *DB) RenewInvitations(ctx context.Context, company string, list []*notify.Notice) ([]notify.Code, error) {
	if len(list) == 0 {
		return nil, nil
	}
	texts := make([]string, len(list))
	renewed := make([]*notify.Notice, len(list))
	var from, to []string
	for i, n := range list {
		texts[i] = enrol.NewCode()
		renewed[i] = new(*n)
		digest, _ := enrol.CodeDigest(texts[i])
		from = append(from, n.Code, digest)
		renewed[i].Code = digest
		to = append(to, digest, digest)
	}
	open := make(map[string]time.Time, len(list))
	err := db.withCompanyLock(ctx, backgroundLane, company, func(ctx context.Context, v *companyView, _ sheetLock) error {
		clear(open)
		rows, _ := v.tx.Query(ctx, `UPDATE sessions AS s SET code = u.renewed FROM unnest($1::text[], $2::text[]) AS u (digest, renewed)
			WHERE s.code = u.digest AND s.code = ANY ($1::text[]) AND s.company_id = $3 AND s.token IS NULL
			AND least(s.code_ends_at, s.ends_at) > statement_timestamp() RETURNING code, code_ends_at`, from, to, company)
		var digest string
		var ends time.Time
		if _, err := pgx.ForEachRow(rows, []any{&digest, &ends}, func() error {
			open[digest] = ends
			return nil
		}); err != nil {
			return err
		}
		v.queueNotices(renewed, list[0].Due)
		return nil
	})
	if err != nil {
		return nil, err
	}
	codes := make([]notify.Code, len(list))
	for i, n := range renewed {
		if ends, ok := open[n.Code]; ok {
			list[i].Code = n.Code
			codes[i] = notify.Code{Text: texts[i], Ends: ends}
		}
	}
	return codes, nil
}
