-- This clause goes before each of the statements below, which make one company with its records from @since until yesterday.
-- What a person does depends only on her place in the company and on the date, so two companies differ only in their age.
WITH c AS (
    SELECT @home::text::crdb_internal_region AS home, @company::text AS company, @since::text::date AS since,
        @today::text::date AS today, (@today::text::date - 1)::timestamptz AS changed
), e AS (
    SELECT c.*, i, @head::int + i AS n, 'e' || lpad((@head::int + i)::text, 7, '0') AS employee,
        'e' || lpad(@head::int::text, 7, '0') AS manager
    FROM c, generate_series(0, @size::int - 1) AS i
), dates AS (
    SELECT e.*, today - back AS date, (today - back)::timestamptz AS midnight, back, (i * 7 + back * 37) % 100 AS luck
    FROM e, generate_series(1, today - since) AS back WHERE extract(isodow FROM today - back) <= 5
), leave AS (
    SELECT * FROM dates WHERE luck >= 90
), work AS (
    SELECT *, midnight + interval '11 hours 40 minutes' AS came, midnight + interval '20 hours' AS went FROM dates WHERE luck < 90
), ids AS (
    -- An id is a UUIDv7 of its time. The rest of it says which of a day's records it belongs to.
    SELECT work.*,
        (lpad(to_hex((extract(epoch FROM came) * 1000)::int8), 12, '0') || '70008' || lpad(to_hex(i), 15, '0'))::uuid AS in_id,
        (lpad(to_hex((extract(epoch FROM went) * 1000)::int8), 12, '0') || '70008' || lpad(to_hex(i), 15, '0'))::uuid AS out_id,
        lpad(to_hex((extract(epoch FROM went) * 1000)::int8), 12, '0') || '70009' || lpad(to_hex(i), 14, '0') AS stem
    FROM work
), months AS (
    SELECT c.*, m::date AS first, (m + interval '1 month')::date - 1 AS last
    FROM c, generate_series(since, today - interval '2 months', interval '1 month') AS m
);

INSERT INTO companies (company_id, name, home_region, time_zone, created_at) SELECT company, company, home, 'UTC', changed FROM c;

INSERT INTO homes (crdb_region, company_id, epoch) SELECT home, company, 1 FROM c;

INSERT INTO timesheets (crdb_region, company_id) SELECT home, company FROM c;

INSERT INTO settings (crdb_region, company_id, effective_from, document, changed_at, changed_by)
SELECT home, company, since, @settings::text, changed, 'seed' FROM c;

INSERT INTO company_documents (crdb_region, company_id, name, document)
SELECT home, company, 'leave_allowances', '{"allowances":[{"kind":"vacation","days":30}]}' FROM c;

INSERT INTO schedules (crdb_region, company_id, schedule, effective_from, document, changed_at, changed_by)
SELECT home, company, 'day', since, json_build_object(
    'schedule', 'day', 'effective_from', since, 'cycle_start', date_trunc('week', since)::date,
    'cycle', (SELECT json_agg(CASE WHEN d < 5 THEN json_build_object('start', '12:00', 'end', '20:00') END) FROM generate_series(0, 6) AS d)),
    changed, 'seed'
FROM c;

INSERT INTO employees (crdb_region, company_id, employee_id, name, keyed_name, name_key, team, roles, active_from,
    flexitime_from, flexitime_seconds, changed_at)
SELECT home, company, employee, 'Employee ' || employee, 'Employee ' || employee, 'employee ' || employee, 'Floor',
    CASE WHEN i = 0 THEN 'manager' END, since, since, 0, changed
FROM e;

INSERT INTO sessions (code, token, company_id, role, subject, roles, code_ends_at, ends_at, began_at, changed_at)
SELECT employee, translate(encode(sha256(('pcs_' || lpad(n::text, 42, '0') || 'A')::bytea), 'base64'), '+/=', '-_'),
    company, 'employee', employee, CASE WHEN i = 0 THEN 'manager' ELSE '' END, changed, changed + interval '300 days',
    changed, changed + n * interval '1 ms'
FROM e;

INSERT INTO assignments (crdb_region, company_id, employee_id, from_date, schedule, changed_at)
SELECT home, company, employee, since, 'day', changed FROM e;

-- A fifth of the shifts are planned by date.
INSERT INTO shifts (crdb_region, company_id, employee_id, date, document, changed_at)
SELECT home, company, employee, date, '{"start":"12:30","end":"20:00"}', midnight FROM work WHERE luck % 5 = 0 ORDER BY date, i;

-- Everyone comes 20 minutes early. Three of a hundred forget to clock out.
INSERT INTO punches (crdb_region, company_id, day, employee_id, punch_id, kind, device_at, punched_at, received_at, recorded_at,
    zone, utc_offset, entry_region, late, review, fingerprint, source, sender_role, sender_subject)
SELECT home, company, date, employee, id, kind, at, at, at, at, 'UTC', 0, home, false, false, decode(md5(employee || at), 'hex'),
    'gate', 'employee', employee
FROM ids, LATERAL (VALUES (in_id, 'in', came), (out_id, 'out', went)) AS k (id, kind, at)
WHERE kind = 'in' OR luck >= 3 ORDER BY at, i;

-- The manager approves each early start. A forgotten clock-out is requested, two of a hundred clock-ins get another time, and one
-- of those corrections is taken back.
INSERT INTO corrections (crdb_region, company_id, employee_id, work_date, correction_id, op, target, kind, corrected_at, source,
    span_from, span_until, decision, reason, author, made_at)
SELECT home, company, employee, date, (stem || k.place)::uuid, op, target, kind, at, source, span_from, span_until, decision,
    'Seed', manager, went + k.place * interval '1 minute'
FROM ids, LATERAL (VALUES
    (1, true, 'note', NULL, '', NULL, 'approved-time', came, went, 'accepted'),
    (2, luck < 3, 'add', NULL, 'out', went, '', NULL, NULL, 'requested'),
    (3, luck IN (3, 4), 'retime', in_id, '', came + interval '5 minutes', '', NULL, NULL, 'accepted'),
    (4, luck = 4, 'void', (stem || 3)::uuid, '', NULL, '', NULL, NULL, 'accepted')
) AS k (place, made, op, target, kind, at, source, span_from, span_until, decision)
WHERE made ORDER BY date, i, k.place;

INSERT INTO decisions (crdb_region, company_id, correction_id, decision, reason, author, made_at)
SELECT home, company, (stem || 2)::uuid, 'accepted', '', manager, went + interval '1 hour' FROM ids WHERE luck < 3 ORDER BY date, i;

-- Once a year the gate's clock is a minute slow for a day.
INSERT INTO corrections (crdb_region, company_id, employee_id, work_date, correction_id, op, source, span_from, span_until,
    by_seconds, decision, reason, author, made_at)
SELECT home, company, '', first + 9, (lpad(to_hex((extract(epoch FROM last) * 1000)::int8), 12, '0') || '7000a000000000000000')::uuid,
    'shift', 'gate', first + 9, first + 10, 60, 'accepted', 'Seed', 'seed', last
FROM months WHERE extract(month FROM first) = 2;

INSERT INTO absences (crdb_region, company_id, employee_id, date, absence_id, kind, part, standard, changed_at)
SELECT home, company, employee, date, 'request:' || md5(employee || date)::uuid, 'vacation', 'full', 1, midnight FROM leave ORDER BY date, i;

INSERT INTO leave_requests (crdb_region, company_id, employee_id, request_id, from_date, to_date, state, document, made_at, changed_at)
SELECT home, company, employee, md5(employee || date)::uuid, date, date, 'approved', json_build_object(
    'employee', employee, 'kind', 'vacation', 'from', date, 'to', date, 'part', 'full', 'state', 'approved', 'days', 1), midnight, midnight
FROM leave ORDER BY date, i;

-- Each month is signed off, and has its frozen list and an import. A person keeps the records of her last 20 imports.
INSERT INTO employee_documents (crdb_region, company_id, employee_id, name, document)
SELECT e.home, e.company, employee, name, document FROM e, months, LATERAL (VALUES
    (true, 'sign-off:' || first || ':' || last, format('{"date":"%s","by":"%s","version":"seed"}', first, manager)),
    (last < e.today - 62, 'pay:' || first, format('{"period":"seed","from":"%s","to":"%s","payable":[]}', first, last)),
    (first > e.today - interval '22 months', 'import:' || md5(first::text), format('{"import":"%s","from":"%s","date":"%s"}', md5(first::text), first, last))
) AS k (kept, name, document)
WHERE kept ORDER BY first, i;

-- The audit log has the approvals, and about once a month an import and a change by the manager to her own shift.
INSERT INTO audit (crdb_region, company_id, done_at, audit_id, actor, role, author, action, subject, kind, listing, document)
SELECT home, company, went, (stem || k.place)::uuid, manager, 'manager', manager, action, subject, kind, listing, document
FROM ids, LATERAL (VALUES
    (1, true, 'correction', employee || ' ' || date || ' ' || (stem || 1)::uuid, '', '', '{}'),
    (2, i = 0 AND extract(isodow FROM date) = 5 AND extract(day FROM date) <= 7, 'change', 'punches', 'punches', 'summary', '{"kind":"punches"}'),
    (3, i = 0 AND luck % 20 = 0, 'employee_document', format('%s own_pay %s %s', employee, date, date), 'own_pay', 'own', format(
        '{"employee":"%s","kind":"own_pay","changes":[{"from":"%s","to":"%s","new":{"what":"shifts"}}]}', employee, date, date))
) AS k (place, made, action, subject, kind, listing, document)
WHERE made ORDER BY date, i, k.place
