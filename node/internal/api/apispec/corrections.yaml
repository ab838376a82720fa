paths:
  /v1/corrections:
    post:
      operationId: correct
      tags: [Corrections]
      summary: Correct a day, or ask for it
      description: |
        A manager's correction counts at once. An employee's is a request that a manager decides. Corrections are never
        changed: a later one cancels an earlier one. Only a manager of the company shifts a source for all employees. The same id again is a replay. Times may be without an offset: then
        they are of the employee's zone. A time that occurs twice there, as 02:30 in October, is refused, and the answer
        names both offsets.

        `add` needs `kind` and `at`; `void` needs `target`; `retime` needs `target` and `at`; `rekind` needs `target` and
        `kind`. `shift` moves the punches of a `source` between `from` and `until` by `by_seconds`, for one employee or,
        without `employee`, for all. `note` changes no punch.

        Under the setting `outside_shift`, a `note` with the `source` `approved-time` or `declined-time` decides about the time
        of its `work_date` that lies outside the shifts, between `from` and `until`. The latest decision wins.

        Under `outside_shift.overtime_requests`, a `note` with the `source` `requested-overtime` requests the time between `from`
        and `until`, before or after it is worked. It lasts one day at most, and covers all work in it, whatever its work date.
        `requested-time-off` also chooses time off where the company's `overtime_bank` leaves the choice. If some of that overtime
        is always paid, the request and its acceptance are a conflict with the field `overtime_bank`. A manager's refusal declines
        the time that nothing else has decided.

        A correction of the caller's own day is a request too, unless the company has the setting `self_approval`. An
        employee may have 100 undecided requests; one more is a conflict.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewCorrection"}
            examples:
              forgotten:
                value:
                  id: 019ca868-db4d-7c3e-8a54-2f1de07b9a11
                  employee: e-1042
                  op: add
                  kind: out
                  at: "2026-11-27T17:05:00"
                  reason: forgot to clock out, seen leaving
      responses:
        "201":
          description: The correction is stored, and its entry in the audit log. Its days follow within seconds.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Served-By: {$ref: "#/components/headers/ServedBy"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Correction"}
        "200":
          description: An earlier request stored the same correction. This is its present state.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Served-By: {$ref: "#/components/headers/ServedBy"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Correction"}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMedia"}
        "503": {$ref: "#/components/responses/Unavailable"}
    get:
      operationId: listCorrections
      tags: [Corrections]
      summary: Corrections and requests, the oldest first
      parameters:
        - {$ref: "#/components/parameters/Team"}
        - {$ref: "#/components/parameters/SiteFilter"}
        - name: employee
          in: query
          description: Only of this employee.
          schema: {$ref: "#/components/schemas/EmployeeID"}
        - name: from
          in: query
          description: The first work date; all by default.
          schema: {type: string, format: date}
        - name: to
          in: query
          description: The last work date; all by default.
          schema: {type: string, format: date}
        - name: waiting
          in: query
          description: 1 for requests that wait for a decision.
          schema: {type: integer, enum: [1]}
        - name: limit
          in: query
          description: The most corrections on a page.
          schema: {type: integer, minimum: 1, maximum: 500, default: 500}
        - name: cursor
          in: query
          description: The `next` of the page before.
          schema: {type: string}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: At most 500 corrections.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Served-By: {$ref: "#/components/headers/ServedBy"}
            Age: {$ref: "#/components/headers/Age"}
            ETag: {$ref: "#/components/headers/ETag"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Corrections"}
        "304": {$ref: "#/components/responses/NotModified"}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/UnknownCompany"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /v1/corrections/{id}/decision:
    parameters:
      - name: id
        in: path
        required: true
        description: The id of the request.
        schema: {$ref: "#/components/schemas/PunchID"}
    post:
      operationId: decide
      tags: [Corrections]
      summary: Approve or refuse a request
      description: |
        A request is decided once. The same decision by the same caller with the same reason is a replay, and another one
        a conflict. Accepting a request about the caller's own day needs the company's setting `self_approval`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewDecision"}
      responses:
        "201":
          description: The decision is stored.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Served-By: {$ref: "#/components/headers/ServedBy"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Correction"}
        "200":
          description: An earlier request stored the same decision.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Served-By: {$ref: "#/components/headers/ServedBy"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Correction"}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMedia"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /v1/employees/{employee}/days/{date}/history:
    parameters:
      - {$ref: "#/components/parameters/Employee"}
      - name: date
        in: path
        required: true
        description: The work date.
        schema: {type: string, format: date}
    get:
      operationId: readHistory
      tags: [Corrections]
      summary: How a day came about
      description: >-
        Every version of the day, its corrections, decisions and adjustments, the oldest first. A correction is listed
        under its `work_date`. A shift for all employees appears only as the version that it causes.
        A page has at most 1,000 changes and 1 MiB of documents, or a single larger change.
      parameters:
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: The changes.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Served-By: {$ref: "#/components/headers/ServedBy"}
            Age: {$ref: "#/components/headers/Age"}
            ETag: {$ref: "#/components/headers/ETag"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/History"}
        "304": {$ref: "#/components/responses/NotModified"}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/UnknownCompany"}
        "503": {$ref: "#/components/responses/Unavailable"}
components:
  schemas:
    NewCorrection:
      type: object
      additionalProperties: false
      required: [id, op, reason]
      properties:
        id: {$ref: "#/components/schemas/PunchID"}
        employee:
          allOf: [{$ref: "#/components/schemas/EmployeeID"}]
          description: Left out only to move the punches of a source for all employees.
        op: {$ref: "#/components/schemas/Op"}
        work_date:
          type: string
          format: date
          description: >-
            The date of the day that is wrong; the date of `at` or `from` by default. Name it for a night shift.
        target:
          allOf: [{$ref: "#/components/schemas/PunchID"}]
          description: The punch, or an earlier correction.
        kind: {$ref: "#/components/schemas/Kind"}
        at: {type: string, description: "RFC 3339, or without an offset in the employee's zone."}
        source: {$ref: "#/components/schemas/Name"}
        from: {type: string, description: The recorded time from which punches move. Written as `at` is.}
        until: {type: string, description: The recorded time before which punches move. Written as `at` is.}
        by_seconds: {type: integer, description: Negative for a clock that was ahead.}
        job: {type: string, pattern: "^[A-Za-z0-9._-]{0,64}$", description: "For `add` and `rekind`: the job that begins with the punch, which is no `out`."}
        reason: {type: string, minLength: 1, maxLength: 500}
        version:
          type: string
          description: >-
            The `version` of the day's explanation. If the day has another one by now, the correction is a conflict in this field.
            So is a decision about time outside the shift that would overturn someone else's, and names no version.
    Corrections:
      type: object
      required: [corrections, more]
      properties:
        corrections: {type: array, maxItems: 500, items: {$ref: "#/components/schemas/Correction"}}
        more: {type: boolean, description: Whether there are more.}
        next: {type: string, description: The `cursor` of the next page; missing on the last one.}
    NewDecision:
      type: object
      additionalProperties: false
      required: [decision]
      properties:
        decision: {type: string, enum: [accepted, refused]}
        reason: {type: string, maxLength: 500, description: Required for a refusal.}
        version:
          type: string
          description: >-
            The `version` of the day's explanation. It is needed to accept a request for time that has been decided otherwise.
    History:
      type: object
      required: [employee, date, changes]
      properties:
        employee: {$ref: "#/components/schemas/EmployeeID"}
        date: {type: string, format: date}
        changes:
          type: array
          items:
            type: object
            required: [seq, kind, made_at, change]
            properties:
              seq: {type: integer, minimum: 1, description: The number of the change in the company.}
              kind: {type: string, enum: [day, adjustment, correction, decision, period]}
              made_at: {type: string, format: date-time}
              change: {type: object, allOf: [{$ref: "#/components/schemas/ChangeDocument"}]}
        next: {type: string, description: The `cursor` of the next page. Missing on the last one.}
