package change

import (
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/punch"
)

// RolesAction names a change of roles in the audit log.
const RolesAction = "roles"

// Roles replaces the roles of a person. The store gives the new roles to the devices that the person signed in with an
// invitation. Links and other sessions have one fixed role, so the store ends them if the person loses rights in that
// role.
type Roles struct {
	Employee string
	Grant    access.Grant
	// Maker is the owner who makes the change, or empty for an operator. The change is refused with access.ErrJustRevoked
	// if her own access has just been revoked.
	Maker string
}

func (r Roles) needs() (Needs, error) {
	return Needs{
		People: []string{r.Employee}, RolesOf: r.Employee, Maker: r.Maker, WithoutSettings: len(r.Grant.Limit().Sites) == 0,
	}, r.Grant.Validate()
}

func (r Roles) decide(d *decision) error {
	if err := d.checkSites(r.Grant.Limit().Sites); err != nil {
		return err
	}
	if d.stored.MakerRevoked {
		return access.ErrJustRevoked
	}
	old, rostered := d.stored.Grants[r.Employee]
	if !rostered {
		return punch.Errorf(punch.NotFound, "the roster has no employee %.64q", r.Employee)
	}
	if old.Stored() == r.Grant.Stored() && old.Team == r.Grant.Team {
		return nil
	}

	// A client that knows only the member team cannot see that a manager is limited to several teams or to sites, so it
	// would lift that limit by writing back what it has read. Lifting the limit therefore requires If-Match.
	shown := old.Assignment()
	liftsLimit := len(shown.Teams)+len(shown.Sites) > 0 && r.Grant.Team == "" && r.Grant.Has(auth.Manager) && !r.Grant.Has(auth.Owner)
	if liftsLimit && d.IfMatch == "" {
		return refuse(punch.Conflict, "teams", "this manager has teams or sites; send them again, or send If-Match to give the manager the whole company")
	}
	if err := d.IfMatch.Check(old.Version()); err != nil {
		return err
	}
	if old.Has(auth.Owner) && !d.stored.OtherOwner {
		return access.LastOwner(punch.Conflict)
	}
	if _, leaves, _ := d.stored.People[r.Employee].Periods.Stored(); r.Grant.Has(auth.Owner) && !leaves.IsZero() {
		return refuse(punch.Conflict, "active_to", "a person with a leaving date cannot become an owner")
	}
	d.next.Grants[r.Employee] = r.Grant
	return nil
}

// checkSites refuses sites that the company does not have, because a mistyped site would silently leave the manager with
// nobody to manage.
func (d *decision) checkSites(sites []string) error {
	for _, id := range sites {
		if !slices.ContainsFunc(d.stored.versions(), func(s attendance.Settings) bool { return s.Workplace.Site(id) != nil }) {
			return punch.InvalidField("sites", "has %s, which is not a site of the company; GET /v1/company lists them", id)
		}
	}
	return nil
}

func (d *decision) grantChanged(employee string, old, next *access.Grant) {
	d.audit(RolesAction, employee, struct {
		access.Assignment
		Old access.Assignment `json:"old"`
	}{next.Assignment(), old.Assignment()})
}
