package store

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/credential"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
)

// maxDevices bounds a list of devices.
const maxDevices = 2000

// personRoles are the values of sessions.role whose subject is a person.
var personRoles = []string{"employee", "manager", "payroll"}

// auditInvitationsSQL writes a separate entry for each invited person, so that erasing that person finds the entry.
const auditInvitationsSQL = `INSERT INTO audit (crdb_region, company_id, done_at, audit_id, actor, role, action, subject, document, author)
	SELECT $1::text::crdb_internal_region, $2::text, statement_timestamp(), gen_random_uuid(), $3::text, $4::text, $5::text, u.subject,
		'{"role":"employee","roles":"' || u.roles || '"}', CASE WHEN u.subject = $8::text THEN '` + ownEntry + `' ELSE $8::text END
	FROM unnest($6::text[], $7::text[]) AS u (subject, roles)`

// Invite makes a sign-in code for each of the employees, with the rights of an actor.
func (db *DB) Invite(ctx context.Context, by access.Actor, in access.Invite) (list []access.Invitation, err error) {
	return db.invite(ctx, by, in, delivery{})
}

// delivery says how invitations reach their people. The zero value is for codes that the inviter hands over.
type delivery struct {
	byMail      bool
	unconfirmed map[string]bool // the employees whose address is not confirmed
}

func (db *DB) invite(ctx context.Context, by access.Actor, in access.Invite, via delivery) (list []access.Invitation, err error) {
	if in, err = in.MadeBy(by); err != nil {
		return nil, err
	}
	// The codes are generated before the transaction, so that a retry after an unconfirmed commit finds its own rows.
	n := len(in.Employees)
	list = make([]access.Invitation, n)
	digests := make([]string, n)
	for i, employee := range in.Employees {
		list[i] = access.Invitation{Employee: employee, Code: enrol.NewCode()}
		digests[i], _ = enrol.CodeDigest(list[i].Code)
	}
	err = db.changeAccess(ctx, enrol.Session{Company: in.Company, Maker: in.Maker, Sponsor: in.Sponsor}, func(ctx context.Context, v *companyView) error {
		if err := db.checkColleagues(ctx, v, by, in.Employees...); err != nil {
			return err
		}
		checkRoom := queueRoomForCodes(v, in.Sponsor, in.Employees...)
		grants, err := grantsOf(ctx, v, in.Employees...)
		if err != nil {
			return err
		}
		if err := checkRoom(ctx, digests...); err != nil {
			return err
		}
		roles := make([]string, n)
		teams := make([]string, n)
		for i, employee := range in.Employees {
			g, ok := grants[employee]
			if !ok {
				return notOnRoster(employee)
			}
			if in.CarriesRoles(employee, via.unconfirmed[employee]) {
				roles[i] = g.Stored()
				teams[i] = g.Team
			}
			list[i].Roles = access.Parse(roles[i], "").Roles
		}
		if err := execLater(ctx, v.tx, pruneSessionsSQL, in.Company); err != nil {
			return err
		}
		added, err := v.tx.Exec(ctx, `INSERT INTO sessions (code, subject, roles, team, role, company_id, code_ends_at, ends_at, maker, sponsor, by_address, proof)
			SELECT u.code, u.subject, u.roles, u.team, 'employee', $5::text, $6::timestamptz, $7::timestamptz, $8::text, $9::text, $10::bool, $11::text
			FROM unnest($1::text[], $2::text[], $3::text[], $4::text[]) AS u (code, subject, roles, team) ON CONFLICT (code) DO NOTHING`,
			digests, in.Employees, roles, teams, in.Company, in.CodeEnds, in.Ends, in.Maker, in.Sponsor, via.byMail, string(credential.ProofOf(by)))
		if err != nil || added.RowsAffected() == 0 {
			return err
		}
		return execLater(ctx, v.tx, auditInvitationsSQL, v.home, in.Company, by.Logged.Name, by.Logged.Role, madeCode, in.Employees, roles, by.Person())
	})
	if err != nil {
		return nil, err
	}
	return list, nil
}

// Devices returns the sessions and unused codes of a person. current is the digest of the caller's token.
func (db *DB) Devices(ctx context.Context, company, employee, current string) ([]access.Device, error) {
	return db.devices(ctx, `role = ANY ($4::text[]) AND subject = $5`, company, current, maxDevices, personRoles, employee)
}

// Kiosks returns the sessions and unused codes of a company's kiosks.
func (db *DB) Kiosks(ctx context.Context, company string) ([]access.Device, error) {
	return db.devices(ctx, `role = 'kiosk'`, company, "", maxDevices)
}

func (db *DB) devices(ctx context.Context, where string, args ...any) (list []access.Device, err error) {
	err = db.query(ctx, controlLane, func(ctx context.Context, pool *pool) error {
		rows, _ := pool.Query(ctx, `SELECT subject, role, roles <> '', token IS NULL, coalesce(token = $2, false), device,
				CASE WHEN token IS NOT NULL THEN coalesce(began_at, changed_at) END, CASE WHEN token IS NULL THEN code_ends_at ELSE ends_at END
			FROM sessions WHERE company_id = $1 AND ends_at > now() AND (token IS NOT NULL OR code_ends_at > now()) AND `+where+`
			ORDER BY token IS NULL, subject, ends_at DESC LIMIT $3`, args...)
		list, err = pgx.CollectRows(rows, pgx.RowToStructByPos[access.Device])
		return err
	})
	return list, err
}
