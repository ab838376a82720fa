paths:
  /v1/periods/{period}/seal:
    get:
      operationId: readSeal
      tags: [Seals]
      summary: Whether a period is sealed, and who has not confirmed it
      description: For those who may close periods.
      parameters:
        - {name: period, in: path, required: true, schema: {$ref: "#/components/schemas/Name"}}
      responses:
        "200":
          description: The seal.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SealStatus"}
        "304": {$ref: "#/components/responses/NotModified"}
        default: {$ref: "#/components/responses/Refused"}
  /v1/periods/{period}/statements:
    get:
      operationId: exportStatements
      tags: [Seals]
      summary: The sealed file of a period, or of one person in it
      description: |
        For those who may export. It is streamed and audited like an export. While the period is being sealed the response
        is 503, and if the stored tree is damaged it is 409.
      parameters:
        - {name: period, in: path, required: true, schema: {$ref: "#/components/schemas/Name"}}
        - {name: employee, in: query, schema: {type: string}}
        - {name: since, in: query, description: "The size of an earlier tree, for `consistency`.", schema: {type: integer, minimum: 0}}
      responses:
        "200":
          description: The file.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SealedFile"}
        default: {$ref: "#/components/responses/Refused"}
  /v1/me/statements:
    get:
      operationId: listOwnStatements
      tags: [Seals]
      summary: The closed periods, and the caller's statement in each
      responses:
        "200":
          description: The periods that are closed, or have a statement of the caller, or may have lost one, the latest first.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/OwnSeals"}
        "304": {$ref: "#/components/responses/NotModified"}
        default: {$ref: "#/components/responses/Refused"}
  /v1/me/statements/{period}:
    get:
      operationId: readOwnStatement
      tags: [Seals]
      summary: The caller's sealed file of a period
      description: |
        It has the caller's statements and the period's reopenings, of which the latest 50, and may have none. The response
        is 404 if the company has no tree, and 409 if the stored tree is damaged. An unusually large file is streamed, to
        one employee of a company at a time, and the others get 503 meanwhile.

        To dispute a day, request a correction with the op `note` and the source `dispute`.
      parameters:
        - {name: period, in: path, required: true, schema: {$ref: "#/components/schemas/Name"}}
        - {name: since, in: query, description: "The size of an earlier tree, for `consistency`.", schema: {type: integer, minimum: 0}}
      responses:
        "200":
          description: The file.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SealedFile"}
        default: {$ref: "#/components/responses/Refused"}
  /v1/me/statements/{period}/confirmation:
    put:
      operationId: confirmStatement
      tags: [Seals]
      summary: Agree with a statement
      description: The response is 409 unless the entry is the caller's latest of a sealed period. An amendment needs a new confirmation.
      parameters:
        - {name: period, in: path, required: true, schema: {$ref: "#/components/schemas/Name"}}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, additionalProperties: false, required: [entry], properties: {entry: {type: integer, minimum: 0}}}
      responses:
        "200":
          description: The time of the first confirmation of this entry.
          content:
            application/json:
              schema: {type: object, required: [confirmed_at], properties: {confirmed_at: {type: string, format: date-time}}}
        default: {$ref: "#/components/responses/Refused"}
  /v1/inspections:
    get:
      operationId: listInspections
      tags: [Seals]
      summary: Inspectors' links and their log
      description: For owners and operators.
      responses:
        "200":
          description: The links that have not expired, and the latest 200 uses of any link, the newest first.
          content:
            application/json:
              schema:
                type: object
                required: [links, log]
                properties:
                  links: {type: array, items: {$ref: "#/components/schemas/InspectionLink"}}
                  log: {type: array, items: {$ref: "#/components/schemas/InspectionUse"}}
        "304": {$ref: "#/components/responses/NotModified"}
        default: {$ref: "#/components/responses/Refused"}
    post:
      operationId: addInspection
      tags: [Seals]
      summary: Make a read-only link for an inspector
      description: For owners and operators. A company has at most 20 links, each for at most 3,660 dates.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [label, from, to, days]
              properties:
                label: {type: string, minLength: 1, maxLength: 100, description: Whom the link is for. The inspector sees it.}
                from: {type: string, format: date}
                to: {type: string, format: date}
                sites: {type: array, maxItems: 20, items: {type: string}, description: None for the whole company.}
                sealed_files:
                  type: boolean
                  description: |
                    Also offers the sealed files, which show a person's other sites and some days around the period. It is false by
                    default, and refused with `upgrading` until the company's `features` have `sealed_files`.
                days: {type: integer, minimum: 1, maximum: 90, description: How long the link lasts.}
      responses:
        "201":
          description: The link. Its `path` has the key, and cannot be read again.
          content:
            application/json:
              schema:
                allOf:
                  - {$ref: "#/components/schemas/InspectionLink"}
                  - {type: object, required: [path], properties: {path: {type: string}}}
        default: {$ref: "#/components/responses/Refused"}
  /v1/inspections/{id}:
    delete:
      operationId: endInspection
      tags: [Seals]
      summary: End an inspector's link
      parameters:
        - {name: id, in: path, required: true, schema: {type: string}}
      responses:
        "204": {description: The link has ended.}
        default: {$ref: "#/components/responses/Refused"}
  /v1/inspection:
    get:
      operationId: inspect
      tags: [Seals]
      summary: What an inspector's link grants
      description: |
        The routes below this path take the link's key as their bearer token, and log each use. A wrong, expired or ended
        link gets 404. After a restore, an older link gets 503 `awaits_review` until an owner or an operator has reviewed the access.
      security: []
      parameters:
        - {name: company, in: query, required: true, schema: {type: string}}
      responses:
        "200":
          description: The link. If it has `sealed_files`, `periods` are the closed periods that lie wholly within its dates.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Inspection"}
        "304": {$ref: "#/components/responses/NotModified"}
        default: {$ref: "#/components/responses/Refused"}
  /v1/inspection/days:
    get:
      operationId: inspectDays
      tags: [Seals]
      summary: Daily times and corrections for an inspector
      description: Up to 31 dates and 50 people, without notes, reasons or kinds of absence. A page with `next` may be empty.
      security: []
      parameters:
        - {name: company, in: query, required: true, schema: {type: string}}
        - {name: from, in: query, required: true, schema: {type: string, format: date}}
        - {name: to, in: query, required: true, schema: {type: string, format: date}}
        - {name: cursor, in: query, schema: {type: string}}
      responses:
        "200":
          description: People in the order of their ids.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/InspectedPage"}
        "304": {$ref: "#/components/responses/NotModified"}
        default: {$ref: "#/components/responses/Refused"}
  /v1/inspection/statements/{period}:
    get:
      operationId: inspectStatements
      tags: [Seals]
      summary: The sealed file of a period for an inspector
      description: A link without `sealed_files` gets 403. Reasons, badges and kinds of absence are withheld, and so are the statements of people without a day at the link's sites.
      security: []
      parameters:
        - {name: period, in: path, required: true, schema: {$ref: "#/components/schemas/Name"}}
        - {name: company, in: query, required: true, schema: {type: string}}
        - {name: since, in: query, description: "The size of an earlier tree, for `consistency`.", schema: {type: integer, minimum: 0}}
      responses:
        "200":
          description: The file.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SealedFile"}
        default: {$ref: "#/components/responses/Refused"}
components:
  schemas:
    SealState:
      type: string
      description: "`unsealed` means that the node has no key, or that a release without seals closed the period."
      enum: [open, unsealed, sealing, sealed]
    PeriodSeal:
      type: object
      required: [period, from, to, state]
      properties:
        period: {$ref: "#/components/schemas/Name"}
        from: {type: string, format: date}
        to: {type: string, format: date}
        state: {$ref: "#/components/schemas/SealState"}
        sealed_at: {type: string, format: date-time}
    SealStatus:
      allOf:
        - {$ref: "#/components/schemas/PeriodSeal"}
        - type: object
          required: [keys, failing, people, amendments, unconfirmed, first_unconfirmed]
          properties:
            keys: {type: array, items: {type: string}, description: The node's public keys.}
            failing: {type: boolean, description: Sealing has failed for this company and will be tried again. The node's log has the cause.}
            people: {type: integer, description: Statements of the latest closing so far.}
            amendments: {type: integer}
            unconfirmed: {type: integer, description: People who have not confirmed their latest statement.}
            first_unconfirmed:
              type: array
              maxItems: 20
              items: {type: object, required: [employee], properties: {employee: {type: string}, name: {type: string}}}
    OwnSeal:
      allOf:
        - {$ref: "#/components/schemas/PeriodSeal"}
        - type: object
          properties:
            entry: {type: integer, description: The index of the caller's latest statement.}
            confirmed_at: {type: string, format: date-time}
            removed:
              type: string
              description: |
                Why a statement that the caller may have had in this period is gone: `expired` if retention has reached the
                period, or `erased` if the caller's data was erased. It is absent if there is an `entry`.

                This member is not signed. Retention keeps at least 13 months, so believe `expired` only if the `to` of the
                statement that you hold is that old by your own clock. An erasure can happen at any time, so tell the user
                about `erased`, and keep your copy.
    OwnSeals:
      type: object
      required: [periods]
      properties:
        periods: {type: array, items: {$ref: "#/components/schemas/OwnSeal"}}
        restored_from: {type: string, format: date-time, description: The latest restore has lost what was stored after this time.}
    SealedFile:
      type: object
      description: What `punchclock verify` reads. Only the checkpoint is signed, and the entries are proven against it.
      required: [format, checkpoint, keys, period, entries]
      properties:
        format: {type: string, example: punchclock-seal/1}
        checkpoint: {type: string, description: A signed note in the format of c2sp.org/tlog-checkpoint.}
        keys: {type: array, items: {type: string}, description: The node's public keys. Do not trust them merely because the file has them.}
        period: {type: string}
        employee: {type: string, description: Absent for a whole period.}
        consistency: {type: array, items: {type: string, format: byte}, description: The RFC 6962 proof that the tree extends that of the size `since`.}
        restored_from: {type: string, format: date-time}
        people: {type: object, additionalProperties: {type: string}, description: Today's names of one person's senders and authors. They are not sealed.}
        entries: {type: array, items: {$ref: "#/components/schemas/SealedItem"}}
    SealedItem:
      type: object
      required: [index, proof]
      properties:
        index: {type: integer}
        proof: {type: array, items: {type: string, format: byte}, description: The RFC 6962 inclusion proof.}
        text: {type: string, description: "The leaf: a `SealedEntry` as JSON."}
        disclosures:
          type: array
          description: In the order of the entry's `hidden`, and null where withheld.
          items:
            type: object
            nullable: true
            required: [of, salt, value]
            properties:
              of: {type: string, description: "name, person, badge, reason or absence"}
              salt: {type: string}
              value: {type: string}
        absent: {type: string, description: "Why there is no text: erased, expired, withheld or missing. An entry of more than 32 MiB is always withheld."}
        hash: {type: string, format: byte, description: The leaf hash of an absent entry.}
    SealedEntry:
      type: object
      description: |
        A hidden value is written as `#000` for the first of `hidden`. These are names, senders, authors, badges,
        reasons and kinds of absence.
      required: [kind, salt, company, period, from, to, closed_at, sealed_at]
      properties:
        kind: {type: string, description: "statement, amendment, closing or reopening"}
        salt: {type: string}
        company: {type: string}
        period: {type: string}
        from: {type: string, format: date}
        to: {type: string, format: date}
        closed_at: {type: string, format: date-time}
        sealed_at: {type: string, format: date-time}
        by: {type: string, description: Who closed or reopened the period.}
        people: {type: integer, description: "Of a closing, or a reopening that interrupts one: how many statements directly precede it."}
        covers_pay: {type: boolean, description: "Of a closing and its statements: everyone whom the run pays has a statement with `pay`."}
        hidden:
          type: array
          description: For each disclosure, the SHA-256 of its `of`, `salt` and `value`, joined by line feeds.
          items: {type: string, format: byte}
        statement: {$ref: "#/components/schemas/SealedStatement"}
    SealedStatement:
      type: object
      required: [employee, fold_version, zone_version, since, until, punches, corrections, plan, rules, days, totals]
      properties:
        employee: {type: string}
        name: {type: string}
        fold_version: {type: integer}
        zone_version: {type: string}
        since: {type: string, format: date-time, description: The statement has every punch from this time to before `until`.}
        until: {type: string, format: date-time}
        punches:
          type: array
          items:
            type: object
            required: [id, kind, at]
            properties:
              id: {type: string}
              kind: {type: string}
              at: {type: string, format: date-time}
              source: {type: string}
              needs_review: {type: boolean}
              sender_role: {type: string}
              sender_subject: {type: string}
              received_at: {type: string, format: date-time}
              job: {type: string}
              badge: {type: string, description: "The id under which the punch is stored, if that is not the person's."}
        corrections:
          type: array
          items:
            type: object
            required: [id, op, work_date, decision, reason, author, made_at]
            properties:
              id: {type: string}
              op: {type: string}
              work_date: {type: string, format: date}
              target: {type: string}
              kind: {type: string}
              at: {type: string, format: date-time}
              source: {type: string}
              from: {type: string, format: date-time}
              until: {type: string, format: date-time}
              by_seconds: {type: integer}
              job: {type: string}
              decision: {type: string}
              reason: {type: string}
              author: {type: string}
              made_at: {type: string, format: date-time, description: "For a request that was decided, the time of the decision."}
              decided_by: {type: string}
              decision_reason: {type: string}
              inherited: {type: boolean, description: The void was filed under a badge of the person.}
        plan: {$ref: "#/components/schemas/SealedPlan"}
        rules: {$ref: "#/components/schemas/SealedRules"}
        days:
          type: array
          description: The dates with a punch, a target or an absence.
          items:
            type: object
            required: [date, hours]
            properties:
              date: {type: string, format: date}
              sites: {type: array, items: {type: string}}
              sessions:
                type: array
                items:
                  type: object
                  required: [start, end, state]
                  properties:
                    start: {type: string, format: date-time}
                    end: {type: string, format: date-time}
                    state: {type: string}
              hours: {$ref: "#/components/schemas/SealedHours"}
        totals: {$ref: "#/components/schemas/SealedHours"}
        pay: {$ref: "#/components/schemas/SealedPay"}
    SealedPay:
      type: object
      description: >-
        What the run pays the person. It depends on earlier runs too, so it does not follow from the statement's punches. The kinds
        of absence and of leave in the amounts are hidden, as in `absence_hours:#001`.
      properties:
        list: {type: array, description: The list that the closing has frozen., items: {$ref: "#/components/schemas/PayLine"}}
        payouts: {type: array, description: The payouts of leave and flexitime., items: {$ref: "#/components/schemas/PayLine"}}
        bank: {type: array, items: {$ref: "#/components/schemas/BankPayout"}}
        offsets:
          type: array
          description: What the run pays and banks differently from its days and adjustments, because the bank has settled those hours.
          items:
            type: object
            required: [date, work_date]
            properties:
              date: {type: string, format: date}
              work_date: {type: string, format: date}
              shares: {type: array, items: {$ref: "#/components/schemas/Share"}}
              banked: {type: array, items: {$ref: "#/components/schemas/Banked"}}
    SealedPlan:
      type: object
      description: What the person was to work in and near the period.
      required: [rostered, employments]
      properties:
        zone: {type: string, description: "The person's own time zone, if any."}
        rostered: {type: boolean, description: False for an id that has punched without being in the roster.}
        employments:
          type: array
          description: Each lasts from `from` to before `to`. An open end is absent.
          items: {type: object, properties: {from: {type: string, format: date-time}, to: {type: string, format: date-time}}}
        assignments:
          type: array
          description: Each names the schedule that applies until the next assignment. An empty name means none.
          items: {type: object, required: [from, schedule], properties: {from: {type: string, format: date}, schedule: {type: string}}}
        postings: {type: array, items: {$ref: "#/components/schemas/Posting"}}
        shifts:
          type: array
          description: Each replaces the schedule's shift on its date. A null shift is a day off.
          items:
            type: object
            required: [date, shift]
            properties:
              date: {type: string, format: date}
              shift: {$ref: "#/components/schemas/Shift"}
        absences:
          type: array
          items:
            type: object
            required: [date, kind, part]
            properties:
              date: {type: string, format: date}
              kind: {type: string, description: A hidden value.}
              part: {type: string, description: As in an `AbsenceEntry`.}
              minutes: {type: integer, description: The length of an absence by the hour.}
              standard: {type: integer, description: "Whether the absence pays a standard day where nothing is planned: yes if positive, and no if negative. Otherwise the neighbouring dates decide."}
    SealedRules:
      type: object
      description: |
        The versions that are in effect from 35 days before the period to 21 days after it. Only the person's own schedules
        and sites are listed. A site has no `area`, and no `clock_in` if that is `near`. Statements that release 0.4 sealed
        have all sites in full.
      required: [settings]
      properties:
        settings: {type: array, items: {$ref: "#/components/schemas/Settings"}}
        schedules: {type: array, items: {$ref: "#/components/schemas/Schedule"}}
        holidays: {type: array, items: {$ref: "#/components/schemas/HolidayEntry"}}
        banked_kind:
          type: string
          description: The reference of the kind `banked_overtime`. It is present only if work has covered some of that time off.
        upgrades:
          type: array
          description: The dates from which newer rules versions calculate the hours. Earlier dates have rules version 5.
          items:
            type: object
            required: [rules_version, from]
            properties:
              rules_version: {type: integer}
              from: {type: string, format: date}
        changed_at: {type: string, format: date-time, description: When the latest of these rules was saved.}
    SealedHours:
      type: object
      description: Seconds. Those that are zero are left out. The lists are as in a `Day`.
      properties:
        worked: {type: integer}
        worked_rounded: {type: integer}
        target: {type: integer}
        break: {type: integer}
        automatic_break: {type: integer}
        late: {type: integer}
        early: {type: integer}
        overtime: {type: integer, description: "Daily and weekly, from the rounded time."}
        holiday: {type: integer}
        holiday_worked: {type: integer}
        unapproved: {type: integer}
        unrequested: {type: integer}
        declined: {type: integer}
        standby: {type: integer}
        overtime_rates: {type: array, items: {$ref: "#/components/schemas/OvertimeRate"}}
        premiums: {type: array, items: {type: object, required: [premium, seconds], properties: {premium: {type: string}, seconds: {type: integer}}}}
        absences: {type: array, items: {type: object, required: [kind, seconds], properties: {kind: {type: string}, seconds: {type: integer}, days: {type: number}}}}
        shares: {type: array, items: {$ref: "#/components/schemas/Share"}}
        banked: {type: array, items: {$ref: "#/components/schemas/Banked"}}
    InspectionLink:
      type: object
      required: [id, label, from, to, expires_at]
      properties:
        id: {type: string}
        label: {type: string}
        from: {type: string, format: date}
        to: {type: string, format: date}
        sites: {type: array, items: {type: string}}
        sealed_files: {type: boolean}
        expires_at: {type: string, format: date-time}
        waits: {type: string, description: "In an owner's list, `restored` if the link waits for the review after a restore."}
    InspectionUse:
      type: object
      required: [id, label, what, at]
      properties:
        id: {type: string}
        label: {type: string}
        what: {type: string, description: "made, ended, opened, days or file"}
        from: {type: string, format: date}
        to: {type: string, format: date}
        period: {type: string}
        at: {type: string, format: date-time}
    Inspection:
      allOf:
        - {$ref: "#/components/schemas/InspectionLink"}
        - type: object
          required: [company, site_names, keys, periods]
          properties:
            company: {type: string, description: Its name.}
            site_names: {type: object, additionalProperties: {type: string}}
            keys: {type: array, items: {type: string}}
            periods: {type: array, items: {$ref: "#/components/schemas/PeriodSeal"}}
    InspectedPage:
      type: object
      required: [people, complete, outstanding]
      properties:
        people:
          type: array
          items:
            type: object
            required: [employee, days]
            properties:
              employee: {type: string}
              name: {type: string}
              days: {type: array, items: {$ref: "#/components/schemas/InspectedDay"}}
        next: {type: string}
        complete: {$ref: "#/components/schemas/SourcesComplete"}
        complete_until: {$ref: "#/components/schemas/LocalTime"}
        outstanding: {type: array, items: {$ref: "#/components/schemas/Source"}}
    InspectedDay:
      type: object
      description: Times are on the person's clocks, after corrections and before rounding.
      required: [date, sessions, worked_seconds]
      properties:
        date: {type: string, format: date}
        sites: {type: array, items: {type: string}}
        sessions: {type: array, items: {$ref: "#/components/schemas/InspectedSpan"}}
        breaks: {type: array, items: {$ref: "#/components/schemas/InspectedSpan"}}
        unpaired: {type: array, items: {$ref: "#/components/schemas/InspectedPunch"}}
        worked_seconds: {type: integer}
        overtime_seconds: {type: integer}
        absence_seconds: {type: integer}
        unapproved_seconds: {type: integer, description: Time outside the shifts that waits for approval.}
        unrequested_seconds: {type: integer, description: "The part of `unapproved_seconds` that no request covers, under `only_requested`."}
        banked_seconds: {type: integer, description: "Overtime that becomes time off. Part of the worked time, but not of the overtime."}
        declined_seconds: {type: integer, description: Time outside the shifts that a manager has declined.}
        standby_seconds: {type: integer, description: The length of standby shifts. Not part of the worked time.}
        corrections:
          type: array
          items:
            type: object
            required: [op, decision, author, made_at]
            properties:
              op: {type: string}
              was: {$ref: "#/components/schemas/InspectedPunch"}
              is: {$ref: "#/components/schemas/InspectedPunch"}
              by_seconds: {type: integer}
              source: {type: string, description: "`approved-time`, `declined-time`, `requested-overtime` or `requested-time-off`, for a note about time outside the shift."}
              from: {$ref: "#/components/schemas/LocalTime"}
              until: {$ref: "#/components/schemas/LocalTime"}
              decision: {type: string}
              author: {type: string}
              decided_by: {type: string}
              made_at: {type: string, format: date-time}
              differs_from_seal:
                type: boolean
                description: |
                  A sealed statement does not bear out the stored correction. `author` and `decided_by` are then the sealed
                  ones, or empty if the seal no longer shows them. The absence of this member proves nothing; the file does.
    InspectedSpan:
      type: object
      description: An end that was not punched is absent.
      properties:
        from: {type: string, format: date-time}
        to: {type: string, format: date-time}
    InspectedPunch:
      type: object
      properties:
        kind: {type: string}
        at: {type: string, format: date-time}
