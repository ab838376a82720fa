package store

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/credential"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/internal/access/signin"
)

// deleteCredentialsSQL removes passkeys and recovery codes. The same table holds the index of e-mail addresses, which stays.
const deleteCredentialsSQL = `DELETE FROM credentials WHERE company_id = $1 AND kind <> 'address' AND `

// readWaysIn loads a person's live sessions, unused codes and credentials.
func readWaysIn(ctx context.Context, v *companyView, subject string) (w signin.WaysIn, err error) {
	into(&w.Sessions, func(row pgx.CollectableRow) (s signin.Session, err error) {
		err = row.Scan(append(sessionFields(&s.Session), &s.Code, &s.Root, &s.Platform, &s.Began, &s.ByAddress, &s.Proof)...)
		return s, err
	}, v.tx.Queue(`SELECT `+sessionColumns+`, code, root, device, coalesce(began_at, changed_at), by_address, coalesce(proof, '') FROM sessions
		WHERE company_id = $1 AND role = ANY ($2::text[]) AND subject = $3 AND ends_at > statement_timestamp()
		AND (token IS NOT NULL OR code_ends_at > now()) ORDER BY roles = '', token IS NULL, changed_at DESC LIMIT $4`, v.company, personRoles, subject, maxDevices))
	into(&w.Credentials, func(row pgx.CollectableRow) (c signin.StoredCredential, err error) {
		err = row.Scan(&c.Digest, &c.Kind, &c.Platform, &c.Document, &c.MadeAt, &c.Root, &c.Maker, &c.Sponsor)
		return c, err
	}, v.tx.Queue(`SELECT digest, kind, device, document, made_at, root, maker, sponsor FROM credentials
		WHERE company_id = $1 AND subject = $2 AND kind <> 'address' ORDER BY made_at`, v.company, subject))
	w.Subject = subject
	w.Revoked = make(map[credential.Revocation]time.Time)
	v.queueRevocations(w.Revoked, subject)
	w.Facts, err = readSignInFacts(ctx, v, subject)
	return w, err
}

func readOwnWays(ctx context.Context, v *companyView, by signin.Caller) (*signin.OwnWays, error) {
	if err := by.CheckPerson(); err != nil {
		return nil, err
	}
	ways, err := readWaysIn(ctx, v, by.Person())
	if err != nil {
		return nil, err
	}
	return ways.OwnedBy(by)
}

// OwnAccount implements signin.Store.
func (db *DB) OwnAccount(ctx context.Context, by signin.Caller) (a signin.Account, err error) {
	err = db.readCurrent(ctx, by.Company, func(ctx context.Context, v *companyView) error {
		w, err := readOwnWays(ctx, v, by)
		if err == nil {
			a = w.Account()
		}
		return err
	})
	return a, err
}

// changeOwn takes the company's lock, loads the caller's own sessions, codes and credentials, and runs do with them.
func (db *DB) changeOwn(ctx context.Context, by signin.Caller, do func(context.Context, *companyView, *signin.OwnWays) error) error {
	return db.changeAccess(ctx, enrol.Session{Company: by.Company}, func(ctx context.Context, v *companyView) error {
		w, err := readOwnWays(ctx, v, by)
		if err != nil {
			return err
		}
		return do(ctx, v, w)
	})
}

func auditCredential(ctx context.Context, by access.Actor, v *companyView, subject, action, kind string) error {
	return writeAudit(ctx, by, v.tx, v.home, v.company, audited{action: action, subject: subject, document: `{"credential":"` + kind + `"}`})
}

// AddDeviceCode implements signin.Store.
func (db *DB) AddDeviceCode(ctx context.Context, by signin.Caller, code string) error {
	return db.changeOwn(ctx, by, func(ctx context.Context, v *companyView, w *signin.OwnWays) error {
		session, err := w.NewDevice()
		if err != nil {
			return err
		}
		_, err = db.issueTicket(ctx, by.Actor, v, &w.Facts, session, code)
		return err
	})
}

// AddCredentials implements signin.Store.
func (db *DB) AddCredentials(ctx context.Context, by signin.Caller, kind string, list []signin.Credential) error {
	return db.changeOwn(ctx, by, func(ctx context.Context, v *companyView, w *signin.OwnWays) error {
		if err := w.CheckNewCredentials(kind); err != nil {
			return err
		}
		if kind == signin.Recovery {
			v.endCodes(w.UnusedTickets())
			v.tx.Queue(deleteCredentialsSQL+`subject = $2 AND kind = $3`, v.company, by.Person(), kind)
		}
		for _, c := range list {
			v.tx.Queue(`INSERT INTO credentials (digest, company_id, subject, kind, device, document, root, maker, sponsor)
				VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9) ON CONFLICT (digest, company_id, subject) DO NOTHING`,
				c.Digest, v.company, by.Person(), kind, c.Platform, c.Document, w.Root, w.Maker, w.Sponsor)
		}
		return auditCredential(ctx, by.Actor, v, by.Person(), madeCode, kind)
	})
}

// RemoveOwn implements signin.Store.
func (db *DB) RemoveOwn(ctx context.Context, by signin.Caller, id string) error {
	return db.changeOwn(ctx, by, func(ctx context.Context, v *companyView, w *signin.OwnWays) error {
		if token := w.DeviceToken(id); token != "" {
			v.endCodes(w.UnusedTickets())
			_, err := db.endSessionsIn(ctx, by.Actor, v.tx, `token = $1`, token)
			return err
		}
		if !w.HasCredential(id) {
			return nil // it is gone already, or not the caller's
		}
		v.endCodes(w.UnusedTickets())
		v.tx.Queue(deleteCredentialsSQL+`digest = $2`, v.company, id)
		return auditCredential(ctx, by.Actor, v, by.Person(), endedSession, signin.Passkey)
	})
}

// ConfirmAddress implements signin.Store.
func (db *DB) ConfirmAddress(ctx context.Context, by signin.Caller, email string) error {
	return db.changeOwn(ctx, by, func(ctx context.Context, v *companyView, w *signin.OwnWays) error {
		if err := w.CheckConfirmation(email); err != nil {
			return err
		}
		v.queue(confirmAddressesSQL, []string{by.Person()})
		return auditCredential(ctx, by.Actor, v, by.Person(), madeCode, "address")
	})
}

// RequireProvider implements signin.Store.
func (db *DB) RequireProvider(ctx context.Context, by signin.Caller, required bool) error {
	policy := signin.Policy{RequireProvider: required}
	if err := by.CheckPolicyChange(policy); err != nil {
		return err
	}
	maker, _ := by.Maker()
	return db.changeAccess(ctx, enrol.Session{Company: by.Company, Maker: maker}, func(ctx context.Context, v *companyView) error {
		if required {
			v.tx.Queue(endSessionsSQL+`company_id = $1 AND role = ANY ($2::text[])`, v.company, personRoles)
			v.tx.Queue(deleteCredentialsSQL+`true`, v.company)
		}
		return v.putDocument(ctx, by.Actor, signInDocument, policy)
	})
}
