package apitest

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/testkit"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/lab/passkey"
)

// afterPrefill stores all but the last record in bulk, for limits that would take too long to reach one request at a time.
func afterPrefill(prefill func(s *Shop, n int), add filler) filler {
	filled := false
	return func(s *Shop, n int) response {
		if !filled {
			prefill(s, n-1)
			filled = true
		}
		return add(s, n)
	}
}

// insertRows runs a statement whose first parameter is the shop's company.
func insertRows(s *Shop, sql string, args ...any) {
	s.T.Helper()
	ctx := s.T.Context()
	conn, err := pgx.Connect(ctx, s.Env.DatabaseURL(home))
	s.must(err)
	_, err = conn.Exec(ctx, sql, append([]any{s.Company}, args...)...)
	closeErr := conn.Close(ctx)
	s.must(err)
	s.must(closeErr)
}

func fileOfRows(headings string, n int, row func(i int) string) []byte {
	return []byte(headings + "\n" + strings.Join(listOf(n, row), "\n") + "\n")
}

func fullPayRules(s *Shop, breaks, tiers, premiums int) object {
	return object{
		"schedule": "full", "effective_from": s.DateIn(1), "cycle_start": s.DateIn(1), "cycle": []object{splitShift(1)},
		"breaks":         listOf(breaks, func(i int) object { return object{"after_minutes": 120 + 60*i, "minutes": 10 + 5*i} }),
		"overtime_tiers": listOf(tiers, func(i int) object { return object{"basis": "day", "after_minutes": 480 + 15*i, "multiplier": 1.5} }),
		"premiums":       listOf(premiums, func(i int) object { return object{"premium": numbered("night")(i), "start": "22:00", "end": "06:00"} }),
	}
}

func fillersOfRules() map[string]filler {
	const patterns = "POST /v1/roster/schedules"
	const inspections = "POST /v1/inspections"
	return map[string]filler{
		"Required breaks #1": atOnce(patterns, func(s *Shop, n int) any { return fullPayRules(s, n, 16, 16) }),
		"Required breaks #2": atOnce(patterns, func(s *Shop, n int) any { return fullPayRules(s, 8, n, 16) }),
		"Required breaks #3": atOnce(patterns, func(s *Shop, n int) any { return fullPayRules(s, 8, 16, n) }),
		"Length of a PIN #2": atOnce("PUT /v1/employees/ana", func(_ *Shop, n int) any { return object{"pin": strings.Repeat("739", n)[:n]} }),
		"An inspector's link #2": atOnce(inspections, func(s *Shop, n int) any {
			return object{"label": "Audit", "from": s.DateIn(-1), "to": s.DateIn(0), "days": n}
		}),
		"An inspector's link #3": atOnce(inspections, func(s *Shop, n int) any {
			return object{"label": "Audit", "from": s.DateIn(1 - n), "to": s.DateIn(0), "days": 1}
		}),
		"An inspector's link #4": atOnce(inspections, func(s *Shop, n int) any {
			Call[object](s, s.Token, "PUT /v1/company", fullWorkplace(n, 1, 1), 200)
			return object{"label": "Audit", "from": s.DateIn(-1), "to": s.DateIn(0), "days": 1, "sites": listOf(n, numbered("site"))}
		}),
		"Leave rules of a company, or of one person": atOnce("PUT /v1/employees/ana/leave-allowances", func(s *Shop, n int) any {
			if got := s.send(s.Token, "PUT /v1/leave-allowances", fullLeaveRules(0), nil); !wasAccepted(got) {
				s.T.Fatalf("got %d %s, want the leave types to be saved", got.status, got.body)
			}
			return object{"allowances": []object{}, "rules": fullLeaveRules(n)["rules"]}
		}),
		"Columns, and pay codes, in one layout": atOnce("PUT /v1/payroll/layouts/full", func(_ *Shop, n int) any {
			layout := fullLayout(0)
			layout["columns"] = []object{{"field": "pay_code", "label": "Code"}, {"field": "quantity", "label": "Hours"}}
			layout["pay_codes"] = listOf(n, func(i int) object {
				return object{"field": numbered("absence_hours:leave")(i), "label": numbered("code")(i)}
			})
			return layout
		}),
		"Dates in one export": func(s *Shop, n int) response {
			return s.send(s.Token, "GET /v1/payroll/export?from="+s.DateIn(-n)+"&to="+s.DateIn(-1), nil, nil)
		},
		"Columns": atOnce("POST /v1/roster/employees", func(_ *Shop, n int) any {
			headings := "employee,name," + strings.Join(listOf(n-2, numbered("note ")), ",")
			return []byte(headings + "\ncleo,Cleo" + strings.Repeat(",x", n-2))
		}),
	}
}

// offerAndWithdraw withdraws the offer, so that it does not count towards the limit on offers that are still available.
func offerAndWithdraw(s *Shop, token string, i int, offer object) response {
	if i == 0 {
		Call[object](s, s.Token, "PUT /v1/shifts/options", object{"sharing": true}, 204)
	}
	path := "/v1/shift-offers/" + s.DateIn(3) + "/" + numbered("offer")(i)
	if got := s.send(token, "PUT "+path, offer, nil); !wasAccepted(got) {
		return got
	}
	return s.send(token, "DELETE "+path, nil, nil)
}

func fullPayout(s *Shop, id string) object {
	return object{"id": id, "type": "payout", "date": s.DateIn(0), "hours": 0.25, "reason": strings.Repeat("考", 500)}
}

// prefillPayouts saves one payout by its route, and copies it under ids that differ in their last 12 digits.
func prefillPayouts(s *Shop, n int) {
	id := IDAt(s.Now)
	s.Post("/v1/roster/employees?rebuild=1", []object{{"employee": "ana", "name": "ANA", "flexitime_balance": "900", "flexitime_from": s.DateIn(-1)}})
	s.Post("/v1/employees/ana/balance-entries?overdraw=1", fullPayout(s, id))
	insertRows(s, `INSERT INTO employee_documents (crdb_region, company_id, employee_id, name, document)
		SELECT crdb_region, company_id, employee_id, replace(name, $2, lpad(i::text, 12, '0')), replace(document, $2, lpad(i::text, 12, '0'))
		FROM employee_documents, generate_series(2, $3::int) AS i WHERE company_id = $1 AND strpos(name, $2) > 0`, id[len(id)-12:], n)
}

func fillersOfRecords() map[string]filler {
	return map[string]filler{
		"Changes of one person's site or jobs": afterPrefill(func(s *Shop, n int) {
			Call[object](s, s.Token, "PUT /v1/company", fullWorkplace(1, 2, 1), 200)
			postings := listOf(n, func(i int) string { return s.DateIn(1+i) + "/site-000/" + numbered("job")(i%2) })
			s.Post("/v1/roster/employees", []object{{"employee": "ana", "name": "ANA", "postings": strings.Join(postings, " ")}})
		}, atOnce("PUT /v1/employees/ana", func(s *Shop, n int) any {
			return object{"from": s.DateIn(n), "jobs": []string{numbered("job")((n - 1) % 2)}}
		})),
		"Offers that one employee makes": oneByOne(func(s *Shop, i int) response {
			return offerAndWithdraw(s, s.TokenOf("employee", "ana"), i, object{"start": "01:00"})
		}),
		"Absences of one person on one date": atOnce("POST /v1/roster/absences", func(s *Shop, n int) any {
			return listOf(n, func(i int) object {
				return object{"employee": "ana", "date": s.DateIn(3), "kind": "leave", "id": IDAt(s.Now)}
			})
		}),
		"Payouts and manual entries": afterPrefill(prefillPayouts, atOnce("POST /v1/employees/ana/balance-entries?overdraw=1", func(s *Shop, _ int) any {
			return fullPayout(s, IDAt(s.Now))
		})),
		"Passkeys of one person": oneByOne(func(s *Shop, i int) response {
			if i == 0 {
				s.Token = s.SessionOf(s.OwnerCode("ana"))
			}
			const options = "POST /v1/me/passkeys/options"
			got := s.send(s.Token, options, object{}, nil)
			if !wasAccepted(got) {
				return got
			}
			_, credential := passkey.New("clock.example", passkeyOrigin, decode[passkey.Options](s, options, got))
			return s.send(s.Token, "POST /v1/me/passkeys", object{"credential": credential}, nil)
		}),
		"Devices and unused codes": oneByOne(func(s *Shop, i int) response {
			if i == 0 {
				s.Token = s.SessionOf(s.OwnerCode("ana"))
				return response{status: 200} // this sign-in is her first device
			}
			return s.send(s.Token, "POST /v1/me/device-codes", object{}, nil)
		}),
		"Webhooks that a company's owners": oneByOne(func(s *Shop, i int) response {
			if i == 0 {
				s.Token = s.SessionOf(s.OwnerCode("ana"))
			}
			// Nothing is delivered, because the shop erases nobody.
			const origin = "https://hr..invalid/"
			hook := object{"webhook": numbered("hook")(i), "url": origin + strings.Repeat("x", 2000-len(origin)), "kinds": []string{"erasure"}}
			return s.send(s.Token, "POST /v1/webhooks", hook, nil)
		}),
	}
}

func slowFillersOfRecords() map[string]filler {
	return map[string]filler{
		"Employees of a company": afterPrefill(func(s *Shop, n int) {
			// The series starts at 3 because the shop has two people already.
			insertRows(s, `INSERT INTO employees (crdb_region, company_id, employee_id, name, name_key, keyed_name, changed_at)
				SELECT crdb_region, company_id, 'p' || i::text, name, name_key, keyed_name, changed_at
				FROM employees, generate_series(3, $2::int) AS i WHERE company_id = $1 AND employee_id = 'ana'`, n)
		}, func(s *Shop, n int) response {
			return s.send(s.Token, "PUT /v1/employees/"+numbered("new")(n)+"?create=1", object{"name": numbered("Cleo")(n)}, nil)
		}),
		"Entries for one badge": afterPrefill(func(s *Shop, n int) {
			s.Post("/v1/roster/badges?rebuild=1", listOf(n, func(i int) object {
				return object{"badge": "4711", "employee": []string{"ana", "ben"}[i%2], "from": s.At(i-n-48, 0), "to": s.At(i-n-48, 30)}
			}))
		}, func(s *Shop, n int) response {
			return s.send(s.Token, "PUT /v1/employees/"+[]string{"ana", "ben"}[n%2]+"/badges/4711", object{"transfer": true}, nil)
		}),
		"Versions of the settings": afterPrefill(func(s *Shop, n int) {
			missing := n - len(Stored[object](s, "settings"))
			s.Post("/v1/roster/settings", listOf(missing, func(i int) object { return object{"effective_from": s.DateIn(2 + i), "zone": "UTC"} }))
		}, atOnce("POST /v1/roster/settings", func(s *Shop, n int) any { return object{"effective_from": s.DateIn(2 + n), "zone": "UTC"} })),
		"Open shifts": oneByOne(func(s *Shop, i int) response {
			return offerAndWithdraw(s, s.Token, i, object{"shift": splitShift(1)})
		}),
	}
}

// recordPunches returns the response to a batch, and fails if an accepted batch was not recorded completely.
func recordPunches(s *Shop, punches []object) response {
	s.T.Helper()
	got := s.send(s.Token, "POST /v1/punches/batch", object{"punches": punches}, nil)
	if recorded := strings.Count(string(got.body), `"receipt"`); got.status < 300 && recorded != len(punches) {
		s.T.Fatalf("got %d receipts in %.300s, want %d", recorded, got.body, len(punches))
	}
	return got
}

// importPunches has the node read a file, and then sends its punches in batches, as the page does.
func importPunches(s *Shop, n int) response {
	const line = "POST /v1/punch-files?source=clock"
	people := listOf(500, numbered("person"))
	s.Post("/v1/roster/employees", listOf(len(people), func(i int) object { return object{"employee": people[i], "name": people[i]} }))
	got := s.send(s.Token, line, fileOfRows("employee,time,kind", n, func(i int) string {
		round := i / len(people)
		at := s.At(8+8*(round%2), 0).AddDate(0, 0, -1-round/2)
		return people[i%len(people)] + "," + at.Format(time.DateTime) + "," + []string{"in", "out"}[round%2]
	}), nil)
	if !wasAccepted(got) {
		return got
	}

	read := decode[struct{ Punches []struct{ Punch object } }](s, line, got).Punches
	if len(read) != n {
		s.T.Fatalf("got %d punches, want %d", len(read), n)
	}
	for batch := range slices.Chunk(listOf(n, func(i int) object { return read[i].Punch }), 1000) {
		if got = recordPunches(s, batch); !wasAccepted(got) {
			break
		}
	}
	return got
}

func slowFillersOfImports() map[string]filler {
	return map[string]filler{
		"Rows of a file other than punches": atOnce("POST /v1/roster/employees", func(_ *Shop, n int) any {
			return fileOfRows("employee,name,team", n, func(i int) string { return fmt.Sprintf("p%d,Person %[1]d,Warehouse", i) })
		}),
		"Rows with a PIN": atOnce("POST /v1/roster/employees", func(_ *Shop, n int) any {
			return fileOfRows("employee,name,pin", n, func(i int) string { return fmt.Sprintf("p%d,Person %[1]d,739%03[1]d", i) })
		}),
		"A file of punches": importPunches,
		"Punches in one batch": func(s *Shop, n int) response {
			return recordPunches(s, listOf(n, func(i int) object {
				return object{"id": IDAt(s.At(-i, 0)), "employee": "ana", "kind": []string{"out", "in"}[i%2]}
			}))
		},
	}
}

func TestALargeDocumentedLimitCanBeFilledAndNotExceeded(t *testing.T) {
	longtest.SkipLanding(t, "it fills limits with hundreds of thousands of rows")
	t.Parallel()
	longtest.Skip(t, "stores hundreds of thousands of rows")
	// The background work for these companies would delay the other tests on the shared node.
	own := testkit.Start(t, testkit.Config{Regions: []string{home}})
	fillAndExceed(t, own, slowFillersOfImports())
	fillAndExceed(t, own, slowFillersOfRecords())
}
