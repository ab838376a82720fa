-- Time outside the shift needs approval from the start. The pattern leaves out the companies that the lab creates for itself.
INSERT INTO settings (crdb_region, company_id, effective_from, document, changed_at, changed_by)
SELECT s.crdb_region, company_id, s.effective_from,
    json_build_object('effective_from', s.effective_from, 'zone', c.time_zone, 'outside_shift', json_build_object()), s.changed_at, 'bench'
FROM schedules AS s JOIN companies AS c USING (company_id)
WHERE company_id LIKE 'c_____';

-- Everybody stays some minutes after the shift, and a manager approves each whole session on the same evening.
INSERT INTO corrections (crdb_region, company_id, employee_id, work_date, correction_id, op, source, span_from, span_until,
    decision, reason, author, made_at)
SELECT crdb_region, company_id, employee_id, work_date,
    (lpad(to_hex((extract(epoch FROM ended) * 1000)::int8), 12, '0') || '70009' || left(md5(employee_id), 15))::uuid,
    'note', 'approved-time', began, ended, 'accepted', '', 'bench', ended + interval '1 hour'
FROM (
    SELECT crdb_region, company_id, employee_id, (punched_at AT TIME ZONE zone)::date AS work_date,
        min(punched_at) AS began, max(punched_at) AS ended
    FROM punches GROUP BY 1, 2, 3, 4 HAVING count(*) = 2
) AS sessions
ORDER BY ended
