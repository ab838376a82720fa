package store

import (
	"context"
	"encoding/json/v2"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/change"
)

var employeeDocumentSQL = `SELECT ` + ruleText("d") + ` FROM employee_documents AS d WHERE HERE(d) AND d.employee_id = $4 AND d.name = $5`

const putEmployeeDocumentSQL = `INSERT INTO employee_documents (crdb_region, company_id, employee_id, name, document, rules_version)
	VALUES ($1::text::crdb_internal_region, $2, $3, $4, $5, $6) ON CONFLICT (crdb_region, company_id, employee_id, name)
	DO UPDATE SET document = excluded.document, rules_version = excluded.rules_version WHERE employee_documents.document <> excluded.document`

// employeeDocument decodes one of a person's named JSON documents. Without such a document, into stays as it is.
func (v *companyView) employeeDocument(ctx context.Context, employee, name string, into any) error {
	v.queueEmployeeDocument(employee, name, into)
	return v.tx.Flush(ctx)
}

func (v *companyView) queueEmployeeDocument(employee, name string, into any) {
	v.decode("employee_documents", into,
		v.queue(employeeDocumentSQL, employee, name))
}

// putEmployeeDocument replaces a person's document. The caller must hold the lock that withCompanyLock takes. The audit
// entry leaves out the content, which may be private.
func (v *companyView) putEmployeeDocument(ctx context.Context, by access.Actor, employee, name string, document any) error {
	text, err := change.EncodeDocument(name, document)
	if err != nil {
		return err
	}
	version, err := v.deployed.RulesVersionOf("employee_documents/"+name, text)
	if err != nil {
		return err
	}
	tag, err := v.tx.Exec(ctx, putEmployeeDocumentSQL, v.home, v.company, employee, name, text, version)
	if err != nil || tag.RowsAffected() == 0 {
		return err
	}
	return writeAudit(ctx, by, v.tx, v.home, v.company, audited{action: "employee_document", subject: employee + " " + name})
}

func (v *companyView) queuePutEmployeeDocument(employee, name string, document any) error {
	text, err := change.EncodeDocument(name, document)
	if err != nil {
		return err
	}
	return v.queuePutEmployeeText(employee, name, text)
}

// queuePutEmployeeText is like queuePutDocument for a person's document.
func (v *companyView) queuePutEmployeeText(employee, name, text string) error {
	version, err := v.deployed.RulesVersionOf("employee_documents/"+name, text)
	if err == nil {
		v.tx.Queue(putEmployeeDocumentSQL, v.home, v.company, employee, name, text, version)
	}
	return err
}

// saveDocuments writes changed records that are stored as people's documents, in two statements at most.
func (v *companyView) saveDocuments[K, V any](list []change.Delta[K, V], place func(K) (employee, name string)) error {
	var put, gone []cells
	for _, c := range list {
		employee, name := place(c.Key)
		r := cells{"employee_id": employee, "name": name}
		if c.New == nil {
			gone = append(gone, r)
			continue
		}
		text, err := json.Marshal(c.New, json.Deterministic(true))
		if err != nil {
			return err
		}
		r["document"] = string(text)
		if r["rules_version"], err = v.deployed.RulesVersionOf("employee_documents/"+name, string(text)); err != nil {
			return err
		}
		put = append(put, r)
	}
	columns := []column{{"employee_id", "text", ""}, {"name", "text", ""}, {"document", "text", ""}, {"rules_version", "int8", ""}}
	if len(put) > 0 {
		from, args := v.unnest(put, columns)
		v.tx.Queue(`INSERT INTO employee_documents (crdb_region, company_id, employee_id, name, document, rules_version)
			SELECT $1::text::crdb_internal_region, $2::text, u.employee_id, u.name, u.document, u.rules_version FROM `+from+`
			ON CONFLICT (crdb_region, company_id, employee_id, name) DO UPDATE SET document = excluded.document, rules_version = excluded.rules_version`, args...)
	}
	if len(gone) > 0 {
		from, args := v.unnest(gone, columns[:2])
		v.tx.Queue(`DELETE FROM employee_documents AS t WHERE t.crdb_region = $1::text::crdb_internal_region AND t.company_id = $2
			AND (t.employee_id, t.name) IN (SELECT u.employee_id, u.name FROM `+from+`)`, args...)
	}
	return nil
}
