paths:
  /v1/changes:
    get:
      operationId: readChanges
      tags: [Exports]
      summary: What has changed, in order
      description: |
        The changes of the company after a number, in order and with none left out. Each one holds the whole day, correction,
        adjustment or period, so no second request is needed. A day appears once for each of its versions, the newest
        last. The number of the last change that a program has handled is all that it must keep: numbers stay when the
        company moves to another region. `docs/integrating/payroll-consumer.md` says how a consumer pays everybody exactly once.
        For the roles `payroll` and `operator`. A response has at most 4 MiB of documents, or a single larger change, so
        only an empty list means that the caller is up to date. A node keeps 20 long polls open for a caller and 100 for a
        company. Together with event streams it keeps 200 for a company and 2,000 in all, and answers others 503.

        Numbers are consecutive, except directly before a `retention`, and stay below 2^53. After a restore of the database
        they continue above all that were used before. If `after` names a change that the restore has lost, the response
        is 409 `conflict`, also with `wait`. The caller must then read again from 0.
      parameters:
        - name: after
          in: query
          description: The number of the last change that the caller has handled; 0 or absent begins with the first.
          schema: {type: integer, format: int64, minimum: 0, default: 0}
        - name: limit
          in: query
          description: The most changes in the answer.
          schema: {type: integer, minimum: 1, maximum: 1000, default: 200}
        - name: wait
          in: query
          description: How long the answer may wait for a change, at most 30s. Without a change it is empty then.
          schema: {type: string, pattern: "^[0-9.]+(ms|s)$", default: 0s}
          example: 30s
      responses:
        "200":
          description: The changes. An empty list means that there is none yet.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Served-By: {$ref: "#/components/headers/ServedBy"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Changes"}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/UnknownCompany"}
        "409": {$ref: "#/components/responses/Conflict"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /v1/export/{what}:
    parameters:
      - name: what
        in: path
        required: true
        schema: {type: string, enum: [punches, days, totals]}
    get:
      operationId: export
      tags: [Exports]
      summary: Punches, days or totals as a file
      description: |
        The rows are streamed. The last line says how many rows there are and up to when they are complete. A file
        without it is a part. In CSV it begins with `#end`, in JSON lines it is an object with the member `end`. A cell
        of CSV that a spreadsheet would take for a formula begins with `'`, and so does a formula after a semicolon, tab
        or line break within a cell. For managers of the company, `payroll` and operators. A node serves four exports at
        once, at most three for a company and two for a caller, and answers others 503. An export ends after ten minutes, and
        when its reader takes nothing for 30 s. From level 2 of degradation on there are no exports.

        In `totals`, `payable` is what to pay: in JSON a list of `PayLine`, and in CSV the sum of each amount. The other figures are the days, plus the adjustments whose `booked_on` lies in the dates. `adjustments`
        counts them, and `adjusted_worked_seconds` is their part of `worked_seconds`. `days` has closed days as they
        were closed. `flexitime_balance_seconds` in `totals` is the balance of `/v1/flexitime` at the end of `to`.
        In JSON, a total also lists any `payouts` and `bank_payouts` on the dates. People with payouts but no days follow the others.

        `folds_pending` in the last line of `days` and `totals` is true while corrections or changes of the roster wait
        for their fold. The rows may lack these changes, so export again later. It is also true if the days could not all
        be brought up to date within 20 s; `unchecked` then says whose.
      parameters:
        - name: from
          in: query
          required: true
          description: The first work date; of punches the first calendar date, see `dates`.
          schema: {type: string, format: date}
        - name: to
          in: query
          required: true
          description: The last date, at most 366 days after `from`.
          schema: {type: string, format: date}
        - name: dates
          in: query
          description: For punches only. Whether `from` and `to` are dates in UTC (the default) or in each employee's time zone.
          schema: {type: string, enum: [utc, local]}
        - name: format
          in: query
          schema: {type: string, enum: [csv, jsonl], default: csv}
        - name: fresh
          in: query
          description: |
            1 reads the database's primary. Otherwise a local standby serves each page once it has caught up, so an export
            never has old rows and needs no `Age`.
          schema: {type: integer, enum: [1]}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: The rows.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Served-By: {$ref: "#/components/headers/ServedBy"}
            ETag: {$ref: "#/components/headers/ETag"}
            Punchclock-Complete-Until:
              description: Up to when every source has reported. Without sources it follows the clock.
              schema: {type: string, format: date-time}
            Punchclock-Restored-At:
              description: These dates may have been paid before the database was restored at this time.
              schema: {type: string, format: date-time}
            Punchclock-Outstanding:
              description: How many sources hold the last date back; the last line names them.
              schema: {type: integer, minimum: 0}
          content:
            text/csv:
              schema: {type: string}
            application/jsonl:
              schema: {type: string}
        "304": {$ref: "#/components/responses/NotModified"}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "503": {$ref: "#/components/responses/Unavailable"}
components:
  schemas:
    Changes:
      type: object
      required: [changes, next]
      properties:
        changes:
          type: array
          items: {$ref: "#/components/schemas/Change"}
        next:
          description: The number to ask after next time. It is the one of the request if there is no change.
          type: integer
          format: int64
    Change:
      type: object
      required: [seq, kind, at, document]
      properties:
        seq: {type: integer, format: int64, minimum: 1}
        kind:
          description: >-
            `day`, `correction`, `decision`, `adjustment`, `pay`, `period`, `erasure` or `retention`. Kinds are added; skip the
            kinds that you do not know. An `erasure` names an employee whose data must go. A `retention` stands for all
            changes before it, which are gone, unless its document has `restored_at`: then it marks a restore of the
            database, and only the changes in `lost` are gone.
          type: string
        employee: {$ref: "#/components/schemas/EmployeeID"}
        date: {type: string, format: date}
        at: {$ref: "#/components/schemas/Instant"}
        document: {type: object, allOf: [{$ref: "#/components/schemas/ChangeDocument"}]}
    # Responses refer to this schema through allOf, which states that it only narrows the object of earlier releases.
    ChangeDocument:
      type: object
      description: >-
        The `kind` of the change selects the schema: the whole day, correction, adjustment, list of a run or period, and with a decision
        its correction. After an erasure only totals are left, and nothing of a correction.
      anyOf:
        - {$ref: "#/components/schemas/Day"}
        - {$ref: "#/components/schemas/Correction"}
        - {$ref: "#/components/schemas/Adjustment"}
        - {$ref: "#/components/schemas/PeriodChange"}
        - {$ref: "#/components/schemas/PayChange"}
        - {$ref: "#/components/schemas/RetentionChange"}
    PeriodChange:
      type: object
      required: [period, from, to, closed]
      properties:
        period: {$ref: "#/components/schemas/Name"}
        from: {type: string, format: date}
        to: {type: string, format: date}
        closed: {type: boolean}
        changed_by: {type: string}
        changed_at: {type: string, format: date-time}
        pay_lists:
          type: integer
          description: >-
            Of a closing: how many changes of the kind `pay` directly precede it. It is missing if the closing has frozen no lists,
            because an earlier release has made it or an upgrade was under way.
    PayChange:
      type: object
      description: All that a run pays one person, as its closing has frozen it.
      required: [period, from, to, payable]
      properties:
        period: {$ref: "#/components/schemas/Name"}
        from: {type: string, format: date}
        to: {type: string, format: date}
        payable: {type: array, items: {$ref: "#/components/schemas/PayLine"}}
    PayLine:
      type: object
      description: One payable amount from one source, at one site and in one job.
      required: [amount, source]
      properties:
        amount: {type: string, description: "A column of the payroll export, such as `overtime_hours:1.5`.", example: regular_hours}
        source: {type: string, description: "`day`, `adjustment`, `payout`, `bank` or `settled`. Later releases may add more."}
        site: {type: string}
        job: {type: string}
        seconds: {type: integer, description: "Not multiplied, and negative if the line takes something back."}
        days: {type: number, description: "In place of `seconds`, for a payout in days."}
    RetentionChange:
      type: object
      properties:
        before: {type: string, format: date, description: The date before which changes have expired.}
        restored_at: {type: string, format: date-time, description: When the database was restored.}
        lost:
          type: array
          description: A restore has lost any change whose number is strictly between `after` and `before`.
          items:
            type: object
            required: [after, before]
            properties:
              after: {type: integer, format: int64}
              before: {type: integer, format: int64}
