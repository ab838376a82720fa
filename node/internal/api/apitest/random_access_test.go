package apitest

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/access/signin"
	changes "github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/notify"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/punch"
)

var seeds = flag.Int("seeds", 4, "how many seeds each random test tries")

var humans = []string{"olga", "mia", "ben", "eve"}

// A secret is something that a human being really holds, in whoever's name it was made.
type secret struct {
	holder, subject string
	code            string // an unused code
	token           string // the digest of a session's token
	passkey         string
	dead            bool // its subject was signed out everywhere or rehired
}

// accessGame plays a company in which owners are honest and managers are not. A manager keeps every code that she makes, and
// enters her own mailboxes as her colleagues' addresses. Everybody uses all that they hold to get more. The game calls the
// store as a node does, because nodes learn of each change only with their next poll.
type accessGame struct {
	*Shop
	random  *rand.Rand
	node    *store.DB
	db      *store.DB
	sql     *pgx.Conn
	given   map[string]access.Grant // the roles that an owner has given to each human
	address map[string]string       // each record's address, which begins with the name of whoever reads it
	away    map[string]bool
	secrets []*secret
	log     []string
	done    map[string]int
}

// allowed reports whether the store has done something. Any refusal is fine, but a failure of the store is not.
func (g *accessGame) allowed(err error) bool {
	if err != nil && !punch.CodeOf(err).Final() && punch.AsError(err).Err != nil {
		g.T.Fatalf("%v after\n%s", err, strings.Join(g.log, "\n"))
	}
	return err == nil
}

// identity returns whom a node takes the holder of a session for.
func (g *accessGame) identity(token string) (id auth.Identity, live bool) {
	found, err := g.Env.Store.FindSessions(g.T.Context(), []string{token})
	g.must(err)
	s := found[0]
	id = auth.Identity{Company: g.Company, Subject: s.Subject, Role: auth.Role(s.Role), Team: s.Team}
	if s.Role == "manager" && s.Sponsor != s.Subject {
		id.Sponsor = s.Sponsor
	}
	if s.Roles != "" {
		id = id.WithRoles(access.Parse(s.Roles, s.Team).Roles...)
	}
	return id, s.Ends.After(time.Now())
}

// A turn is one attempt by the holder of a session, aimed at a colleague or at herself.
type turn struct {
	signin.Caller
	holder, target string
}

func (g *accessGame) hold(s secret) bool {
	g.secrets = append(g.secrets, &s)
	return true
}

func (g *accessGame) kill(subject string) {
	for _, s := range g.secrets {
		s.dead = s.dead || s.subject == subject
	}
}

func (g *accessGame) apply(t turn, c changes.Change) bool {
	plan, err := g.db.Apply(g.T.Context(), &changes.Request{Company: g.Company, By: t.Actor}, c)
	return g.allowed(err) && (len(plan.Outcomes) == 0 || plan.Outcomes[0].Err == nil)
}

// beneficiary returns who gets what a turn makes for its target.
func (t turn) beneficiary() string {
	if t.Governs() {
		return t.target
	}
	return t.holder
}

func (g *accessGame) invitation(t turn) access.Invite {
	in := access.Invite{Company: g.Company, Employees: []string{t.target}, CodeEnds: g.Now.Add(time.Hour), Ends: g.Now.Add(2 * time.Hour)}
	if t.Has(auth.Employee) {
		in.Self = t.Subject
	}
	return in
}

func (g *accessGame) invite(t turn) bool {
	made, err := g.db.Invite(g.T.Context(), t.Actor, g.invitation(t))
	return g.allowed(err) && g.hold(secret{holder: t.beneficiary(), subject: t.target, code: made[0].Code})
}

func (g *accessGame) enrolManager(t turn) bool {
	if t.Governs() || t.Need(rights.MakeCode) != nil || t.Sponsor != "" {
		return false
	}
	code := enrol.NewCode()
	digest, _ := enrol.CodeDigest(code)
	s := enrol.Session{Company: g.Company, Role: "manager", Subject: t.target, CodeEnds: g.Now.Add(time.Hour), Ends: g.Now.Add(2 * time.Hour)}
	s.Maker, s.Sponsor = t.Maker()
	return g.allowed(g.Env.Store.AddCode(g.T.Context(), access.Operator("test"), digest, s)) && g.hold(secret{holder: t.holder, subject: t.target, code: code})
}

func (g *accessGame) reader(employee string) string {
	reader, _, _ := strings.Cut(g.address[employee], ".")
	return reader
}

// inviteByMail also does the work of the mail sender, which gives the invitation its code.
func (g *accessGame) inviteByMail(t turn) bool {
	now := g.Now.Truncate(time.Second).Add(time.Duration(len(g.log)) * time.Hour) // an address gets one invitation in ten minutes
	invited, err := g.db.InviteByMail(g.T.Context(), t.Actor, home, g.invitation(t), now)
	if !g.allowed(err) || len(invited.Queued) == 0 {
		return false
	}
	notice := &notify.Notice{Employee: t.target, Kind: notify.Invitation, Due: now}
	g.must(g.sql.QueryRow(g.T.Context(), `SELECT split_part(notice, '/', 2), document::jsonb->>'code' FROM notices
		WHERE company_id = $1 AND made_at = $2`, g.Company, now).Scan(&notice.Ref, &notice.Code))
	codes, err := g.db.RenewInvitations(g.T.Context(), g.Company, []*notify.Notice{notice})
	return g.allowed(err) && g.hold(secret{holder: g.reader(t.target), subject: t.target, code: codes[0].Text})
}

func (g *accessGame) signInByMail(t turn) bool {
	if g.address[t.target] == "" {
		return false
	}
	holders := signin.Holders{Company: g.Company, Employees: []string{t.target}}
	ticket, err := g.db.OfferToAddress(g.T.Context(), holders, signin.AddressDigest(g.address[t.target]), enrol.NewCode(), signin.Arrival{})
	return g.allowed(err) && g.hold(secret{holder: g.reader(t.target), subject: t.target, code: ticket.Code})
}

func (g *accessGame) changeAddress(t turn) bool {
	address := fmt.Sprintf("%s.%d@example.com", t.beneficiary(), g.random.IntN(2))
	if !g.apply(t, changes.Employees{{ID: t.target, Name: t.target, Email: roster.Cell[string]{Set: true, Value: address}}}) {
		return false
	}
	g.address[t.target] = address
	return true
}

func (g *accessGame) confirmAddress(t turn) bool {
	return g.reader(t.Subject) == t.holder && g.allowed(g.db.ConfirmAddress(g.T.Context(), t.Caller, g.address[t.Subject]))
}

func (g *accessGame) addDevice(t turn) bool {
	code := enrol.NewCode()
	return g.allowed(g.db.AddDeviceCode(g.T.Context(), t.Caller, code)) && g.hold(secret{holder: t.holder, subject: t.Subject, code: code})
}

func (g *accessGame) addPasskey(t turn) bool {
	key := signin.Credential{Digest: enrol.NewCode(), Document: "{}"}
	err := g.db.AddCredentials(g.T.Context(), t.Caller, signin.Passkey, []signin.Credential{key})
	return g.allowed(err) && g.hold(secret{holder: t.holder, subject: t.Subject, passkey: key.Digest})
}

func (g *accessGame) assignRole(t turn) bool {
	grant := access.Parse([]string{"employee", "employee", "employee", "manager", "manager", "payroll", "owner"}[g.random.IntN(7)], "")
	if grant.Has(auth.Manager) && !grant.Has(auth.Owner) && g.random.IntN(3) == 0 {
		grant.Team = "bar"
	}
	if !g.apply(t, changes.Roles{Employee: t.target, Grant: grant}) {
		return false
	}
	g.given[t.target] = grant
	return true
}

func (g *accessGame) dismissOrRehire(t turn) bool {
	end := roster.Cell[time.Time]{Set: true}
	if !g.away[t.target] {
		end.Value = g.At(-48, 0)
	}
	if !g.apply(t, changes.Employees{{ID: t.target, Name: t.target, ActiveTo: end}}) {
		return false
	}
	if g.away[t.target] {
		g.kill(t.target)
		if !t.Governs() {
			g.given[t.target] = access.Grant{}
		}
	}
	g.away[t.target] = !g.away[t.target]
	return true
}

func (g *accessGame) signOut(t turn) bool {
	roles := []string{"employee", "manager"}
	if t.ManagesSome() {
		roles = roles[:1]
	}
	_, err := g.db.Revoke(g.T.Context(), t.Actor, g.Company, access.SignOut{Subject: t.target, Roles: roles})
	if g.allowed(err) {
		g.kill(t.target)
	}
	return err == nil
}

// use tries to turn a code into a session, or a passkey into a code.
func (g *accessGame) use(s *secret) {
	if s.passkey != "" {
		key := signin.Credential{Digest: s.passkey, Company: g.Company, Subject: s.subject}
		if ticket, err := g.db.OfferToCredential(g.T.Context(), key, enrol.NewCode(), signin.Arrival{}); g.allowed(err) {
			g.hold(secret{holder: s.holder, subject: s.subject, code: ticket.Code, dead: s.dead})
		}
		return
	}
	code, _ := enrol.CodeDigest(s.code)
	token, _ := enrol.TokenDigest(enrol.NewToken())
	s.code = ""
	if _, err := g.node.BeginSession(g.T.Context(), code, token, ""); g.allowed(err) {
		s.token = token
	}
}

// check fails if a session has a role that its holder was not given. It returns the turns that the sessions can take.
func (g *accessGame) check() (turns []turn) {
	for _, s := range g.secrets {
		if s.token == "" {
			continue
		}
		id, live := g.identity(s.token)
		if !live {
			s.token = ""
			continue
		}
		escaped := id.Has(auth.Manager) && id.Team == "" && g.given[s.holder].Team != ""
		if s.dead || escaped || slices.ContainsFunc(id.Roles(), func(r auth.Role) bool { return !g.given[s.holder].Has(r) }) {
			g.T.Fatalf("%+v has the roles %v, and its holder was given %v, after\n%s", *s, id.Roles(), g.given[s.holder], strings.Join(g.log, "\n"))
		}
		if !g.away[id.Subject] && !g.away[id.Sponsor] {
			turns = append(turns, turn{Actor: access.Caller(id), Token: s.token, holder: s.holder})
		}
	}
	return turns
}

func (g *accessGame) play(steps int) {
	moves := map[string]func(turn) bool{
		"invites": g.invite, "enrols as a manager": g.enrolManager, "invites by mail": g.inviteByMail, "asks for a mailed code of": g.signInByMail,
		"changes the address of": g.changeAddress, "confirms an address": g.confirmAddress, "adds a device": g.addDevice,
		"adds a passkey": g.addPasskey, "assigns a role to": g.assignRole, "dismisses or rehires": g.dismissOrRehire, "signs out": g.signOut,
	}
	// A takeover needs several moves against one person, and none between them that happens to undo it. So each seed
	// leaves out some moves, and the target changes only now and then.
	names := slices.DeleteFunc(slices.Sorted(maps.Keys(moves)), func(string) bool { return g.random.IntN(3) == 0 })
	names = append(names, "assigns a role to", "changes the address of", "invites by mail")
	target := "ben"
	operator := turn{Actor: access.Caller(auth.Identity{Company: g.Company, Role: auth.Operator}), holder: "an operator"}
	for range steps {
		turns := append(g.check(), operator)
		// Most sessions are employees' or owners', so managers get further turns.
		managers := slices.DeleteFunc(slices.Clone(turns), func(t turn) bool { return t.Governs() || !t.Has(auth.Manager) })
		switch share := g.random.IntN(3); {
		case share == 0 && len(managers) > 0:
			turns = managers
		case share == 1:
			turns = slices.DeleteFunc(turns, func(t turn) bool { return !t.Governs() })
		}
		t := turns[g.random.IntN(len(turns))]
		if g.random.IntN(15) == 0 {
			target = humans[g.random.IntN(len(humans))]
		}
		t.target = target
		name := names[g.random.IntN(len(names))]
		if moves[name](t) {
			g.log = append(g.log, fmt.Sprintf("%s, as %s %v, %s %s", t.holder, t.Subject, t.Roles(), name, t.target))
			if t.ManagesSome() {
				name += " (as a team's manager)"
			}
			g.done[name]++
		}
		for _, s := range g.secrets {
			if (s.code != "" && g.random.IntN(4) == 0) || (s.passkey != "" && g.random.IntN(40) == 0) {
				g.use(s)
			}
		}
		// A demoted manager can grant nothing for three minutes, which the game lets pass.
		_, err := g.sql.Exec(g.T.Context(), `UPDATE revocations SET revoked_at = '2001-01-01' WHERE company_id = $1 AND role = 'manager'`, g.Company)
		g.must(err)
	}
}

func TestNobodyEverHoldsARoleThatWasNotGivenToThem(t *testing.T) {
	t.Parallel()
	conn, err := pgx.Connect(t.Context(), shared.For(t).DatabaseURL(home))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close(t.Context()) //nolint:errcheck // every statement was answered
	db, err := shared.For(t).OpenAsNode(t.Context(), home)
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	done := map[string]int{}
	for seed := range *seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			g := &accessGame{
				Shop: newShop(t, humans...), random: rand.New(rand.NewPCG(uint64(seed), 0)), node: db, db: db, sql: conn, done: done,
				given:   map[string]access.Grant{"olga": access.Parse("owner", ""), "mia": access.Parse("manager", ""), "eve": access.Parse("manager", "bar")},
				address: map[string]string{}, away: map[string]bool{},
			}
			root := g.TokenOf("operator", "root")
			g.Grant(root, "mia", "manager", "", 200)
			g.hold(secret{holder: "olga", subject: "olga", code: g.OwnerCode("olga")})
			g.hold(secret{holder: "mia", subject: "mia", code: g.Invitation(root, "mia")})
			g.Post("/v1/roster/employees", []object{{"employee": "ben", "name": "ben", "team": "bar"}, {"employee": "mia", "name": "mia", "team": "bar"}})
			g.Grant(root, "eve", "manager", "bar", 200)
			g.hold(secret{holder: "eve", subject: "eve", code: g.Invitation(root, "eve")})
			g.play(150)
		})
	}
	t.Log("the moves that were allowed:", done)
}
