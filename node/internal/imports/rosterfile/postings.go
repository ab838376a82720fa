package rosterfile

import (
	"slices"

	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/punch"
)

// withPostings adds the columns for sites and jobs if the company has any. For other companies a column such as
// "Location" stays ignored. "Job title" is not recognised, because personnel files have far more titles than a rota has
// jobs.
func (in Import) withPostings(schema table.Schema) table.Schema {
	hasSites := in.workplace != nil && len(in.workplace.Sites) > 0
	hasJobs := in.workplace != nil && len(in.workplace.Jobs) > 0
	add := func(wanted bool, c table.Column) {
		if wanted {
			schema.Columns = append(slices.Clip(schema.Columns), c)
		}
	}
	add(hasSites, column("site", table.Text, "site id, site name, home site, standort, sede, centro, centro de trabajo",
		"location, work location, home location, primary location, branch, store, filiale, betriebsstätte, arbeitsort, sucursal, ubicación, 工作地点, 办公地点, 门店"))
	add(hasJobs, column("jobs", table.Text, "job, job id, tätigkeit, tätigkeiten, puesto, puestos", "role, roles, position, positions, 岗位"))
	add(hasSites || hasJobs, column("site_from", table.Date, "jobs from, job from, transfer date, standort ab, sede desde", ""))
	add(hasSites || hasJobs, column("postings", table.Text, "", ""))
	return schema
}

func readPostings(e *roster.Employee, r row) (err error) {
	e.Site = cell(r, "site")
	e.Jobs = cell(r, "jobs")
	e.Postings = cell(r, "postings")
	switch from := r.Field("site_from"); {
	case from == "":
	case !e.Site.Set && !e.Jobs.Set:
		err = punch.InvalidField("site_from", "needs the column site or jobs")
	default:
		e.SiteFrom, err = date("site_from", from)
	}
	return err
}
