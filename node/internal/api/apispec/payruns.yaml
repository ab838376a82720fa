paths:
  /v1/pay-runs:
    get:
      operationId: listPayRuns
      tags: [Payroll]
      summary: Pay runs
      description: |
        Every date belongs to one run. Stored periods keep their dates. All other runs follow the company's `pay_period`, cut
        short where they meet a stored period. To close or reopen a run, send its dates to `PUT /v1/periods/{period}`.
      parameters:
        - {name: date, in: query, description: Any date of the run; today by default., schema: {type: string, format: date}}
        - {name: limit, in: query, description: Entries per page., schema: {type: integer, minimum: 1, maximum: 100, default: 100}}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: The run of the date, then the runs before it.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PayRuns"}
        "304": {$ref: "#/components/responses/NotModified"}
        default: {$ref: "#/components/responses/Refused"}
  /v1/pay-runs/checklist:
    get:
      operationId: readPayRunChecklist
      tags: [Payroll]
      summary: What to settle before closing a run
      description: |
        Missing punches and pending requests are advice: they do not prevent a closing. A closed run lists no days or
        requests. `/v1/pay-runs/sign-offs` says who is signed off. For managers of the company, `payroll` and operators.
      parameters:
        - {name: date, in: query, description: Any date of the run; today by default., schema: {type: string, format: date}}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: The run and its checklist.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PayRunChecklist"}
        "304": {$ref: "#/components/responses/NotModified"}
        default: {$ref: "#/components/responses/Refused"}
  /v1/pay-runs/misplaced-punches:
    post:
      operationId: decideMisplacedPunches
      tags: [Payroll]
      summary: Move or confirm the punches that were imported with an outdated time zone table
      description: |
        Decides all punches of one source that belong to `misplaced_punches` of the run's checklist, for the people whom the caller
        manages. `move` stores a `retime` to the file's local time for each punch. `confirm` stores a `note` with the source
        `confirmed-time`, which changes no hours. A `void` of such a correction lists its punch again.

        A punch is never decided twice, so repeat the request after a failure, and while `more` is true. A closed run is refused
        as a `conflict`, because the next open run lists its punches.
      parameters:
        - {name: date, in: query, description: Any date of the run; today by default., schema: {type: string, format: date}}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [source, decision, reason]
              properties:
                source: {type: string}
                decision: {type: string, enum: [move, confirm]}
                reason: {type: string, minLength: 1, maxLength: 500}
      responses:
        "200":
          description: What this request has done.
          content:
            application/json:
              schema:
                type: object
                required: [decided, own, more]
                properties:
                  decided: {type: integer, description: The punches that were moved or confirmed.}
                  own: {type: integer, description: "The caller's own punches, which are left to another manager unless the company allows `self_approval`."}
                  more: {type: boolean, description: The request stopped after ten seconds. Send it again.}
        default: {$ref: "#/components/responses/Refused"}
  /v1/pay-runs/held-rows/dismiss:
    post:
      operationId: dismissHeldRows
      tags: [Payroll]
      summary: Take the rows that imports have held back off a run's checklist
      description: |
        Dismisses `held_rows` of an open or closed run, all of them or those of one kind. No hours change, and importing the file
        again holds its rows again. A caller can dismiss the kinds that they may import: `wages` needs `payroll` or an owner, and
        the other kinds need a manager of the whole company. The answer is `conflict` if one of the rows was held after `latest`.
      parameters:
        - {name: date, in: query, description: Any date of the run; today by default., schema: {type: string, format: date}}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [latest]
              properties:
                kind: {$ref: "#/components/schemas/ImportKind"}
                latest: {type: string, format: date-time, description: The member `latest` of the checklist's `held_rows`.}
      responses:
        "200":
          description: What this request has done.
          content:
            application/json:
              schema:
                type: object
                required: [dismissed, own, forbidden]
                properties:
                  dismissed: {type: integer}
                  own: {type: integer, description: "The caller's own rows, which are left to somebody else unless the company allows `self_approval`."}
                  forbidden: {type: integer, description: The rows that are left because the caller may not import their kind.}
        default: {$ref: "#/components/responses/Refused"}
  /v1/pay-runs/adjustments:
    get:
      operationId: listPayRunAdjustments
      tags: [Payroll]
      summary: The adjustments that a run pays, with their causes
      description: |
        For managers of the company, `payroll` and operators.
      parameters:
        - {name: date, in: query, description: Any date of the run; today by default., schema: {type: string, format: date}}
        - {name: limit, in: query, description: Entries per page., schema: {type: integer, minimum: 1, maximum: 100, default: 100}}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: A page of adjustments, the oldest first.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PayRunAdjustments"}
        "304": {$ref: "#/components/responses/NotModified"}
        default: {$ref: "#/components/responses/Refused"}
components:
  schemas:
    PayRuns:
      type: object
      required: [runs]
      properties:
        runs: {type: array, maxItems: 100, items: {$ref: "#/components/schemas/PayRun"}}
        first_date: {type: string, format: date, description: Earlier runs have no work or leave and are not stored. Absent if `limit` is 1.}
    PayRun:
      type: object
      required: [period, from, to, state]
      properties:
        period: {type: string, description: "The name under which the run is, or can be, stored."}
        from: {type: string, format: date}
        to: {type: string, format: date}
        state: {type: string, enum: [upcoming, running, open, closed], description: An `open` run has ended and is not closed.}
        closed_by: {type: string}
        closed_at: {type: string, format: date-time}
        restored_at:
          allOf: [{$ref: "#/components/schemas/LocalTime"}]
          description: The dates may have been closed and paid before the database was restored at this time. Compare with the file that was paid.
    PayRunChecklist:
      type: object
      required: [run, complete, outstanding, ends_at, ended, computing, previous_open, adjusted, clocked_in, missing_punches, correction_requests, leave_requests]
      properties:
        run: {$ref: "#/components/schemas/PayRun"}
        ends_at:
          allOf: [{$ref: "#/components/schemas/LocalTime"}]
          description: When the last shift of the run can end.
        ended: {type: boolean}
        complete: {$ref: "#/components/schemas/Complete"}
        complete_until: {$ref: "#/components/schemas/LocalTime"}
        complete_until_apart_from_outstanding: {$ref: "#/components/schemas/LocalTime"}
        outstanding: {type: array, maxItems: 20, items: {$ref: "#/components/schemas/Source"}}
        more_outstanding: {type: integer, minimum: 1}
        computing: {type: boolean, description: Corrections or changes of the roster have not reached the days yet.}
        previous_open: {type: boolean, description: The run before is open although an earlier one is closed.}
        restored_at:
          type: string
          format: date-time
          description: |
            Present if the run may have been closed and paid in the time that this restore of the database has lost. Compare its
            export with the file that was paid, because no adjustment pays a difference.
        adjusted: {type: boolean, description: "A later run adjusts days of this one, so it cannot be reopened."}
        outside_shift: {type: boolean, description: "Time outside the shifts needs approval in this run. `/v1/totals` has each person's."}
        clocked_in: {$ref: "#/components/schemas/PayRunItems"}
        missing_punches: {$ref: "#/components/schemas/PayRunItems"}
        correction_requests: {$ref: "#/components/schemas/PayRunItems"}
        leave_requests: {$ref: "#/components/schemas/PayRunItems"}
        implausible: {$ref: "#/components/schemas/PayRunItems"}
        no_shows: {$ref: "#/components/schemas/PayRunItems"}
        unapproved_time: {$ref: "#/components/schemas/PayRunItems"}
        legal_limits: {$ref: "#/components/schemas/PayRunItems"}
        unknown_people: {$ref: "#/components/schemas/PayRunItems"}
        questions: {$ref: "#/components/schemas/OpenQuestions"}
        missing_holidays:
          type: array
          description: The calendars of the company and its sites that have no date in the year in which the run ends.
          items:
            type: object
            required: [calendar, year]
            properties:
              calendar: {type: string}
              year: {type: integer}
              site: {type: string}
              country: {type: string, description: "Present if `POST /v1/company/holidays` can add that year."}
        off_site: {$ref: "#/components/schemas/PayRunItems"}
        unknown_job: {$ref: "#/components/schemas/PayRunItems"}
        unassigned_job: {$ref: "#/components/schemas/PayRunItems"}
        other_site_rules: {$ref: "#/components/schemas/PayRunItems"}
        misplaced_punches: {$ref: "#/components/schemas/MisplacedPunches"}
        held_rows: {$ref: "#/components/schemas/HeldRows"}
        unanswered:
          type: object
          description: The saved layouts whose export of this run would be refused. A closed run has it too.
          required: [layouts]
          properties:
            incomplete: {type: boolean, description: "Adding up the run failed or took too long, so the layouts were not checked."}
            layouts:
              type: array
              maxItems: 20
              items:
                type: object
                required: [layout, name, amounts]
                properties:
                  layout: {type: string, description: The layout's id.}
                  name: {type: string}
                  amounts: {$ref: "#/components/schemas/UnansweredAmounts"}
        bank_debts:
          type: object
          description: |
            The people whose account of banked overtime is negative on the run's last date, or today if that is earlier. No run
            deducts a debt from pay. A closed run has it too. Only for callers who may read `/v1/overtime-bank`.
          required: [count, first]
          properties:
            count: {type: integer}
            incomplete: {type: boolean, description: "The search failed or took too long, so people may be missing."}
            first:
              type: array
              maxItems: 20
              description: The largest debts.
              items:
                type: object
                required: [employee, balance_seconds]
                properties:
                  employee: {type: string}
                  name: {type: string}
                  balance_seconds: {type: integer, format: int64, maximum: -1}
        own_pay:
          type: object
          description: What people did without a second person that raises their own pay in this run, or can do so. A closed run has it too.
          required: [count, first]
          properties:
            count: {type: integer}
            incomplete: {type: boolean, description: "The search failed or took too long, so items may be missing."}
            sole_manager: {type: string, description: "The only person who has held a manager's, an owner's or a payroll role since the run began."}
            first: {type: array, maxItems: 1000, description: Changes come before punches., items: {$ref: "#/components/schemas/OwnPayItem"}}
    HeldRows:
      type: object
      description: The rows with dates in the run that imports have held back, and that were neither imported nor dismissed since. A closed run has it too.
      required: [count, hours, latest, kinds, may_dismiss, first]
      properties:
        count: {type: integer}
        hours: {type: number}
        latest: {type: string, format: date-time, description: When the newest row was held.}
        kinds: {type: object, description: The number of rows of each kind., additionalProperties: {type: integer}}
        may_dismiss: {type: array, description: The kinds that the caller may dismiss., items: {$ref: "#/components/schemas/ImportKind"}}
        first:
          type: array
          maxItems: 20
          description: The earliest rows. Rows of `wages` are only counted.
          items:
            allOf:
              - {$ref: "#/components/schemas/HeldRow"}
              - {type: object, properties: {name: {type: string}}}
    HeldRow:
      type: object
      description: What one kind of import has held back for a person's date. `kind`, `employee` and `date` identify it.
      required: [kind, date]
      properties:
        kind: {$ref: "#/components/schemas/ImportKind"}
        employee: {type: string, description: "It need not be on the roster, and is absent from a row about nobody, such as a holiday."}
        date: {type: string, format: date}
        line: {type: integer, minimum: 0, description: The first of its lines in the file.}
        code: {type: string, description: Names the doubt.}
        hours: {type: number}
        made_at: {type: string, format: date-time, description: The node sets it.}
    ImportKind:
      type: string
      enum: [punches, employees, badges, assignments, holidays, absences, shifts, balances, wages]
    MisplacedPunches:
      type: object
      description: |
        The punches that were imported with an outdated time zone table, and that nobody has moved, confirmed or corrected. An open
        run also lists those of the closed runs whose adjustments it pays, up to 366 days before its first date.
      required: [count, sources]
      properties:
        count: {type: integer}
        incomplete:
          type: boolean
          description: There may be more. The search begins with the latest dates, and stops at 5,000 punches, at 20 sources, or if it takes too long.
        sources: {type: array, maxItems: 20, items: {$ref: "#/components/schemas/MisplacedSource"}}
    MisplacedSource:
      type: object
      required: [source, count, from, to, first]
      properties:
        source: {type: string}
        count: {type: integer}
        from: {type: string, format: date}
        to: {type: string, format: date}
        first:
          type: array
          maxItems: 20
          description: The earliest punches.
          items:
            type: object
            required: [employee, date, at, file_time]
            properties:
              employee: {type: string}
              name: {type: string}
              date: {type: string, format: date, description: The work date.}
              at: {type: string, format: date-time, description: "The time that counts now, with the offset of the day's zone."}
              file_time: {type: string, format: date-time, description: The local time that the file showed.}
    OwnPayItem:
      type: object
      description: One person's actions of one kind. Dates before the run are paid as adjustments.
      required: [employee, what, from, to]
      properties:
        employee: {type: string}
        name: {type: string}
        what:
          type: string
          description: >-
            `punches` if she imported her own punches or sent them more than an hour late, and `device_punches` if a kiosk or an
            API key that she made sent them late. Otherwise it is the kind under which `GET /v1/history` lists her change.
        from: {type: string, format: date}
        to: {type: string, format: date}
        raised: {type: boolean, description: A change of rules made one of her days pay more at once. Other items can raise her pay too.}
        punches: {type: integer, minimum: 1}
    PayRunItems:
      type: object
      required: [count, first]
      properties:
        count: {type: integer}
        first: {type: array, maxItems: 20, description: The earliest ones., items: {$ref: "#/components/schemas/PayRunItem"}}
    PayRunItem:
      type: object
      required: [employee, date]
      properties:
        employee: {type: string}
        name: {type: string}
        date: {type: string, format: date}
    PayRunAdjustments:
      type: object
      required: [from, to, adjustments]
      properties:
        from: {type: string, format: date}
        to: {type: string, format: date}
        adjustments: {type: array, maxItems: 100, items: {$ref: "#/components/schemas/PayRunAdjustment"}}
        next: {type: string}
    PayRunAdjustment:
      type: object
      required: [employee, date, made_at, causes, difference]
      properties:
        employee: {type: string}
        name: {type: string}
        date: {type: string, format: date, description: The work date in a closed run.}
        made_at: {$ref: "#/components/schemas/LocalTime"}
        causes: {type: array, minItems: 1, maxItems: 10, items: {$ref: "#/components/schemas/AdjustmentCause"}}
        difference: {$ref: "#/components/schemas/Adjustment"}
    AdjustmentCause:
      type: object
      description: Something about the day that changed since the closing, or since its previous adjustment.
      required: [kind]
      properties:
        kind:
          type: string
          description: |
            `late_punch`, `correction`, `leave`, `holiday`, `shift`, `site_or_job`, `rules` (settings, schedule or employment), `week`
            (another day moved the weekly overtime), `closed_early` (the day was not over), or `recalculated` if none of
            these is found. Kinds may be added.
        source: {type: string, description: The device that sent a late punch.}
        author: {type: string, description: "The name, or else the id, of whoever made or requested a correction."}
        reason: {type: string, description: The correction's reason.}
