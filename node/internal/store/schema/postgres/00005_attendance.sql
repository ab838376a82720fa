-- Attendance: who works when, the days that are folded from punches, and what other systems are told.
-- Every row belongs to a company, and its key begins with region and company. companytables.go lists the tables: a move,
-- an export and an erasure go by that list.
-- While a company moves, these tables are read-only, so a key is at one home alone.
-- Documents are JSON texts of node/attendance and the packages above it, stored and read whole.
-- No table has a rule for the values of its columns: a newer release may store values that this release does not know.

-- +goose Up
-- One row for each company that uses attendance. Its lock orders the numbers of changes.
CREATE TABLE IF NOT EXISTS timesheets (
    crdb_region crdb_internal_region NOT NULL,
    company_id  TEXT NOT NULL,
    next_seq    INT8 NOT NULL DEFAULT 1,
    swept_at    TIMESTAMPTZ,
    sweep_after TEXT NOT NULL DEFAULT '',
    PRIMARY KEY (crdb_region, company_id)
) PARTITION BY LIST (crdb_region);

-- The rules of a company from a date on, as attendance.ParseSettings reads them.
CREATE TABLE IF NOT EXISTS settings (
    crdb_region    crdb_internal_region NOT NULL,
    company_id     TEXT NOT NULL,
    effective_from DATE NOT NULL,
    document       TEXT NOT NULL,
    changed_at     TIMESTAMPTZ NOT NULL,
    changed_by     TEXT NOT NULL,
    PRIMARY KEY (crdb_region, company_id, effective_from)
) PARTITION BY LIST (crdb_region);

-- A time without a value is an open end.
CREATE TABLE IF NOT EXISTS employees (
    crdb_region crdb_internal_region NOT NULL,
    company_id  TEXT NOT NULL,
    employee_id TEXT NOT NULL,
    name        TEXT NOT NULL,
    team        TEXT NOT NULL DEFAULT '',
    zone        TEXT,
    active_from TIMESTAMPTZ,
    active_to   TIMESTAMPTZ,
    pin_hash    TEXT,
    changed_at  TIMESTAMPTZ NOT NULL,
    PRIMARY KEY (crdb_region, company_id, employee_id)
) PARTITION BY LIST (crdb_region);
CREATE INDEX IF NOT EXISTS employees_teams ON employees (crdb_region, company_id, team, employee_id);

-- A badge is a card, the number of an employee at a terminal, or an address. It may pass to another employee.
CREATE TABLE IF NOT EXISTS badges (
    crdb_region crdb_internal_region NOT NULL,
    company_id  TEXT NOT NULL,
    badge       TEXT NOT NULL,
    valid_from  TIMESTAMPTZ NOT NULL,
    valid_to    TIMESTAMPTZ,
    employee_id TEXT NOT NULL,
    changed_at  TIMESTAMPTZ NOT NULL,
    PRIMARY KEY (crdb_region, company_id, badge, valid_from)
) PARTITION BY LIST (crdb_region);
CREATE INDEX IF NOT EXISTS badges_holders ON badges (crdb_region, company_id, employee_id, badge, valid_from);

-- Versions of schedules, as attendance.ParseSchedule reads them.
CREATE TABLE IF NOT EXISTS schedules (
    crdb_region    crdb_internal_region NOT NULL,
    company_id     TEXT NOT NULL,
    schedule       TEXT NOT NULL,
    effective_from DATE NOT NULL,
    document       TEXT NOT NULL,
    changed_at     TIMESTAMPTZ NOT NULL,
    changed_by     TEXT NOT NULL,
    PRIMARY KEY (crdb_region, company_id, schedule, effective_from)
) PARTITION BY LIST (crdb_region);

-- The schedule of an employee from a date on. An empty schedule ends the one before. Rosters of two systems have two
-- names, and may disagree.
CREATE TABLE IF NOT EXISTS assignments (
    crdb_region crdb_internal_region NOT NULL,
    company_id  TEXT NOT NULL,
    employee_id TEXT NOT NULL,
    from_date   DATE NOT NULL,
    roster      TEXT NOT NULL DEFAULT '',
    schedule    TEXT NOT NULL,
    changed_at  TIMESTAMPTZ NOT NULL,
    PRIMARY KEY (crdb_region, company_id, employee_id, from_date, roster)
) PARTITION BY LIST (crdb_region);

-- Holidays.
CREATE TABLE IF NOT EXISTS calendars (
    crdb_region crdb_internal_region NOT NULL,
    company_id  TEXT NOT NULL,
    calendar    TEXT NOT NULL,
    date        DATE NOT NULL,
    name        TEXT NOT NULL,
    part        TEXT NOT NULL,
    changed_at  TIMESTAMPTZ NOT NULL,
    PRIMARY KEY (crdb_region, company_id, calendar, date)
) PARTITION BY LIST (crdb_region);

-- Leave, sickness, travel. absence_id is the id in the system that knows the absence.
CREATE TABLE IF NOT EXISTS absences (
    crdb_region crdb_internal_region NOT NULL,
    company_id  TEXT NOT NULL,
    employee_id TEXT NOT NULL,
    date        DATE NOT NULL,
    absence_id  TEXT NOT NULL,
    kind        TEXT NOT NULL,
    part        TEXT NOT NULL,
    changed_at  TIMESTAMPTZ NOT NULL,
    PRIMARY KEY (crdb_region, company_id, employee_id, date, absence_id)
) PARTITION BY LIST (crdb_region);

-- Append only, as attendance.Correction. decision is accepted, or requested until decisions has a row. A shift of all
-- punches of a source has an empty employee.
CREATE TABLE IF NOT EXISTS corrections (
    crdb_region   crdb_internal_region NOT NULL,
    company_id    TEXT NOT NULL,
    employee_id   TEXT NOT NULL,
    work_date     DATE NOT NULL,
    correction_id UUID NOT NULL,
    op            TEXT NOT NULL,
    target        UUID,
    kind          TEXT NOT NULL DEFAULT '',
    corrected_at  TIMESTAMPTZ,
    source        TEXT NOT NULL DEFAULT '',
    span_from     TIMESTAMPTZ,
    span_until    TIMESTAMPTZ,
    by_seconds    INT8 NOT NULL DEFAULT 0,
    decision      TEXT NOT NULL,
    reason        TEXT NOT NULL,
    author        TEXT NOT NULL,
    made_at       TIMESTAMPTZ NOT NULL,
    PRIMARY KEY (crdb_region, company_id, employee_id, work_date, correction_id)
) PARTITION BY LIST (crdb_region);
CREATE UNIQUE INDEX IF NOT EXISTS corrections_ids ON corrections (crdb_region, company_id, correction_id);
CREATE INDEX IF NOT EXISTS corrections_requests ON corrections (crdb_region, company_id, made_at, correction_id) WHERE decision = 'requested';

-- Append only: what a manager decided about a requested correction.
CREATE TABLE IF NOT EXISTS decisions (
    crdb_region   crdb_internal_region NOT NULL,
    company_id    TEXT NOT NULL,
    correction_id UUID NOT NULL,
    decision      TEXT NOT NULL,
    reason        TEXT NOT NULL,
    author        TEXT NOT NULL,
    made_at       TIMESTAMPTZ NOT NULL,
    PRIMARY KEY (crdb_region, company_id, correction_id)
) PARTITION BY LIST (crdb_region);

-- The folded days, one row for an employee and a work date. document is an attendance.Day. revision grows with each
-- other document. A day with a time in fold_again_at can change by the passing of time alone.
CREATE TABLE IF NOT EXISTS days (
    crdb_region   crdb_internal_region NOT NULL,
    company_id    TEXT NOT NULL,
    work_date     DATE NOT NULL,
    employee_id   TEXT NOT NULL,
    revision      INT8 NOT NULL,
    seq           INT8 NOT NULL,
    status        TEXT NOT NULL,
    fold_version  INT8 NOT NULL,
    zone_version  TEXT NOT NULL,
    punches       INT8 NOT NULL,
    digest        TEXT NOT NULL,
    rules         TEXT NOT NULL,
    folded_at     TIMESTAMPTZ NOT NULL,
    fold_again_at TIMESTAMPTZ,
    document      TEXT NOT NULL,
    PRIMARY KEY (crdb_region, company_id, work_date, employee_id)
) PARTITION BY LIST (crdb_region);
CREATE INDEX IF NOT EXISTS days_employees ON days (crdb_region, company_id, employee_id, work_date);
CREATE INDEX IF NOT EXISTS days_board ON days (crdb_region, company_id, work_date, status, employee_id);
CREATE INDEX IF NOT EXISTS days_due ON days (crdb_region, company_id, fold_again_at, employee_id) WHERE fold_again_at IS NOT NULL;

-- Pay periods. document says up to when the period was complete when it was closed.
CREATE TABLE IF NOT EXISTS periods (
    crdb_region crdb_internal_region NOT NULL,
    company_id  TEXT NOT NULL,
    period      TEXT NOT NULL,
    from_date   DATE NOT NULL,
    to_date     DATE NOT NULL,
    state       TEXT NOT NULL,
    changed_at  TIMESTAMPTZ NOT NULL,
    changed_by  TEXT NOT NULL,
    document    TEXT NOT NULL DEFAULT '{}',
    PRIMARY KEY (crdb_region, company_id, period)
) PARTITION BY LIST (crdb_region);
CREATE INDEX IF NOT EXISTS periods_dates ON periods (crdb_region, company_id, from_date);

-- Append only: differences of days in closed periods. period is the open period that pays.
CREATE TABLE IF NOT EXISTS adjustments (
    crdb_region crdb_internal_region NOT NULL,
    company_id  TEXT NOT NULL,
    period      TEXT NOT NULL,
    employee_id TEXT NOT NULL,
    work_date   DATE NOT NULL,
    seq         INT8 NOT NULL,
    document    TEXT NOT NULL,
    made_at     TIMESTAMPTZ NOT NULL,
    PRIMARY KEY (crdb_region, company_id, period, employee_id, work_date, seq)
) PARTITION BY LIST (crdb_region);
CREATE INDEX IF NOT EXISTS adjustments_days ON adjustments (crdb_region, company_id, employee_id, work_date, seq);

-- Append only: what other systems are told, in order and without gaps in seq.
CREATE TABLE IF NOT EXISTS changes (
    crdb_region crdb_internal_region NOT NULL,
    company_id  TEXT NOT NULL,
    seq         INT8 NOT NULL,
    kind        TEXT NOT NULL,
    employee_id TEXT NOT NULL DEFAULT '',
    work_date   DATE,
    document    TEXT NOT NULL,
    changed_at  TIMESTAMPTZ NOT NULL,
    PRIMARY KEY (crdb_region, company_id, seq)
) PARTITION BY LIST (crdb_region);

-- Dates of an employee that must be folded. An empty employee means all. mark changes with each addition: a worker
-- deletes the row only with the mark that it has read.
CREATE TABLE IF NOT EXISTS pending (
    crdb_region crdb_internal_region NOT NULL,
    company_id  TEXT NOT NULL,
    employee_id TEXT NOT NULL,
    from_date   DATE NOT NULL,
    to_date     DATE NOT NULL,
    mark        UUID NOT NULL,
    added_at    TIMESTAMPTZ NOT NULL,
    PRIMARY KEY (crdb_region, company_id, employee_id)
) PARTITION BY LIST (crdb_region);

-- What terminals and programs have reported about the punches that they still hold. reported_at is the time of the
-- latest report, and last_contact that of the latest request.
CREATE TABLE IF NOT EXISTS sources (
    crdb_region     crdb_internal_region NOT NULL,
    company_id      TEXT NOT NULL,
    source          TEXT NOT NULL,
    last_contact    TIMESTAMPTZ NOT NULL,
    reported_at     TIMESTAMPTZ,
    waiting         INT8 NOT NULL DEFAULT 0,
    oldest          TIMESTAMPTZ,
    complete_until  TIMESTAMPTZ NOT NULL,
    clock_offset_ms INT8,
    PRIMARY KEY (crdb_region, company_id, source)
) PARTITION BY LIST (crdb_region);

-- Append only: who did what.
CREATE TABLE IF NOT EXISTS audit (
    crdb_region crdb_internal_region NOT NULL,
    company_id  TEXT NOT NULL,
    done_at     TIMESTAMPTZ NOT NULL,
    audit_id    UUID NOT NULL,
    actor       TEXT NOT NULL,
    role        TEXT NOT NULL,
    action      TEXT NOT NULL,
    subject     TEXT NOT NULL,
    document    TEXT NOT NULL DEFAULT '{}',
    PRIMARY KEY (crdb_region, company_id, done_at, audit_id)
) PARTITION BY LIST (crdb_region);

-- Addresses that are told of changes, and how far each has been told.
CREATE TABLE IF NOT EXISTS webhooks (
    crdb_region crdb_internal_region NOT NULL,
    company_id  TEXT NOT NULL,
    webhook     TEXT NOT NULL,
    url         TEXT NOT NULL,
    secret      TEXT NOT NULL,
    state       TEXT NOT NULL,
    next_seq    INT8 NOT NULL,
    changed_at  TIMESTAMPTZ NOT NULL,
    changed_by  TEXT NOT NULL,
    PRIMARY KEY (crdb_region, company_id, webhook)
) PARTITION BY LIST (crdb_region);

-- Changes that a webhook has not accepted yet, or never will.
CREATE TABLE IF NOT EXISTS deliveries (
    crdb_region crdb_internal_region NOT NULL,
    company_id  TEXT NOT NULL,
    webhook     TEXT NOT NULL,
    seq         INT8 NOT NULL,
    employee_id TEXT NOT NULL,
    state       TEXT NOT NULL,
    attempts    INT8 NOT NULL DEFAULT 0,
    next_at     TIMESTAMPTZ,
    last_error  TEXT NOT NULL DEFAULT '',
    changed_at  TIMESTAMPTZ NOT NULL,
    PRIMARY KEY (crdb_region, company_id, webhook, seq)
) PARTITION BY LIST (crdb_region);
CREATE INDEX IF NOT EXISTS deliveries_due ON deliveries (crdb_region, company_id, webhook, next_at, seq);

-- +goose Down
DROP TABLE IF EXISTS deliveries;
DROP TABLE IF EXISTS webhooks;
DROP TABLE IF EXISTS audit;
DROP TABLE IF EXISTS sources;
DROP TABLE IF EXISTS pending;
DROP TABLE IF EXISTS changes;
DROP TABLE IF EXISTS adjustments;
DROP TABLE IF EXISTS periods;
DROP TABLE IF EXISTS days;
DROP TABLE IF EXISTS decisions;
DROP TABLE IF EXISTS corrections;
DROP TABLE IF EXISTS absences;
DROP TABLE IF EXISTS calendars;
DROP TABLE IF EXISTS assignments;
DROP TABLE IF EXISTS schedules;
DROP TABLE IF EXISTS badges;
DROP TABLE IF EXISTS employees;
DROP TABLE IF EXISTS settings;
DROP TABLE IF EXISTS timesheets;
