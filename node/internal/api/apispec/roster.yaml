paths:
  /v1/roster/{kind}:
    parameters:
      - name: kind
        in: path
        required: true
        description: |
          | Kind | Members of an entry |
          |---|---|
          | `employees` | `employee`, `name` for a new person, and if wanted the others of `EmployeeEntry` |
          | `badges` | `badge`, `employee`, and if wanted `from`, `to`, `remove` |
          | `assignments` | `employee`, `schedule`, `from`, and if wanted `roster`, `remove` |
          | `holidays` | `calendar`, `date`, `name`, and if wanted `part`, `remove` |
          | `absences` | `employee`, `kind`, `date` or `from` and `to`, and if wanted `part`, `hours`, `minutes`, `id`, `remove` |
          | `schedules` | a version of a schedule |
          | `settings` | a version of the company's settings: time zone, day boundary, pairing and others |
        schema: {type: string, enum: [employees, badges, assignments, holidays, absences, schedules, settings]}
    get:
      operationId: readRoster
      tags: [People]
      summary: Who works when
      description: |
        Entries come in the order of their keys, and in the form in which they are sent. PINs are left out: only a hash
        is stored. The manager of a team gets the entries of the team's employees, and all holidays, schedules and
        settings. A company that has chosen no settings has the default ones. For managers, `payroll` and operators.
      parameters:
        - name: employee
          in: query
          description: Only entries of this employee. Holidays, schedules and settings have no such parameter.
          schema: {type: string, maxLength: 200}
        - {$ref: "#/components/parameters/Team"}
        - {$ref: "#/components/parameters/SiteFilter"}
        - name: cursor
          in: query
          description: The `next` of the previous page. Opaque.
          schema: {type: string, maxLength: 2000, pattern: "^[A-Za-z0-9_-]+$"}
        - name: limit
          in: query
          description: Most entries in the answer; 100 by default.
          schema: {type: integer, minimum: 1, maximum: 500}
        - {$ref: "#/components/parameters/Fresh"}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: A page of entries.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Served-By: {$ref: "#/components/headers/ServedBy"}
            Age: {$ref: "#/components/headers/Age"}
            ETag: {$ref: "#/components/headers/ETag"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Roster"}
        "304": {$ref: "#/components/responses/NotModified"}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "503": {$ref: "#/components/responses/Unavailable"}
    post:
      operationId: changeRoster
      tags: [People]
      summary: Change who works when
      description: |
        Takes an entry, a list of entries, or a file: CSV, an .xlsx workbook, or iCalendar for holidays. The content
        decides how a file is read, so `application/octet-stream` suits them all. A file that cannot be understood is refused
        with a `fault` in the problem. Schedules and settings are JSON. Sending the
        same again is safe: it changes nothing. The answer accounts for every entry. A refused entry does not stop the
        others from being stored.

        - A member or column that is left out leaves the value as it is. An empty text clears it, but not the PIN.
        - `remove` with the value `yes` takes an entry back. An employee is not removed: `active_to` is the last day.
        - A request has at most 10,000 entries, 100 of them with a PIN, and the node's body limit (1 MiB by default, and
          never over 4 MiB here). A longer one is refused with
          `too_large` and changes nothing. Operators import larger files by command.
        - After 1,000 refusals an import stops with `too_large`, and `result` accounts for the entries up to there.
        - Entries are stored 500 at a time, so after a 503 some may be stored: send the request again. A node takes one
          request over 1 KiB at a time from a company.
        - Rules (settings, schedules, assignments) change days before today only with `rebuild`. Facts always do: the
          days are derived again. Another `zone` of an employee changes all old days, so it needs `rebuild` too.
        - An entry is held back as a doubt if it would remove a stored rule by leaving it out (`left_out`), or a balance, a date of
          employment, a site or a zone by an empty value (`empty_cell`). `null` removes a rule without a question, and so does
          a request with `If-Match`. Settings that do not mention `workplace` or `rates_by_calendar` keep the stored value.
        - An entry that would take a colleague's id, badge or e-mail address is refused. So is one that would change the
          caller's own pay, in a company with an owner and without `self_approval`; if all would, the status is 403.
        - From level 2 of degradation on, and while the company moves, the answer is 503 with `Retry-After`.

        For managers of the company and operators.
      parameters:
        - {$ref: "#/components/parameters/IfMatch"}
        - name: rebuild
          in: query
          description: 1 accepts rules and zones that reach days before today. These days are derived again.
          schema: {type: integer, enum: [1]}
        - name: dry_run
          in: query
          description: 1 reports what would change and stores nothing.
          schema: {type: integer, enum: [1]}
        - name: impact
          in: query
          description: |
            1 is a dry run that also returns `impact`. For settings, schedules and holidays it implies `rebuild`. A key needs the
            scope `read_hours` for it.
          schema: {type: integer, enum: [1]}
        - {$ref: "#/components/parameters/Answer"}
        - {$ref: "#/components/parameters/Encoding"}
        - {$ref: "#/components/parameters/Ask"}
        - {$ref: "#/components/parameters/AskValues"}
        - {$ref: "#/components/parameters/RepeatNames"}
        - name: map
          in: query
          description: "`COLUMN=HEADER`, once for each column. `#3` is the third column, and an empty header ignores the column."
          schema: {type: array, items: {type: string}}
        - name: ignore
          in: query
          description: A header or position to leave out, once for each. This or `map` answers the doubt `unused_column`.
          schema: {type: array, items: {type: string}}
        - name: means
          in: query
          description: |
            `HEADER:VALUE=MEANING`, once for each value, answers the `questions` of a report. The value `*` stands for
            all that have no meaning yet. The company remembers the answers, except in a dry run.
          schema: {type: array, items: {type: string}}
        - name: sheet
          in: query
          description: The sheet of a workbook.
          schema: {type: string}
        - name: date_order
          in: query
          description: The order of day and month, if the file does not settle it.
          schema: {type: string, enum: [dmy, mdy, ymd]}
        - name: calendar
          in: query
          description: The calendar of holidays whose file names none.
          schema: {type: string}
        - name: part
          in: query
          description: |
            Imports only this hundred of the rows of a file of employees, so that the file may have more than 100 PINs. Send the
            whole file with 1, 2 and so on, until `read` is below 100.
          schema: {type: integer, minimum: 1}
        - name: part_rows
          in: query
          description: Makes each `part` smaller than 100 rows, so that a slow node hashes its PINs within the deadline.
          schema: {type: integer, minimum: 1, maximum: 100}
        - name: ids_from_names
          in: query
          description: 1 derives ids such as `anna.berg` from the names, for a file of employees without ids.
          schema: {type: integer, enum: [1]}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              anyOf:
                - {$ref: "#/components/schemas/RosterEntry"}
                - {type: array, maxItems: 10000, items: {$ref: "#/components/schemas/RosterEntry"}}
            examples:
              employees:
                value: [{employee: anna, name: Anna Berg, team: kitchen, active_from: "2026-03-01"}]
              settings:
                value: {zone: Europe/Berlin, effective_from: "2026-07-01", pairing: alternating}
          text/csv:
            schema: {type: string}
            example: "employee;name;team\nanna;Anna Berg;kitchen\n"
          text/tab-separated-values:
            schema: {type: string, format: binary}
          text/plain:
            schema: {type: string, format: binary}
          text/calendar:
            schema: {type: string, format: binary}
          application/octet-stream:
            schema: {type: string, format: binary}
          application/vnd.ms-excel:
            schema: {type: string, format: binary}
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet:
            schema: {type: string, format: binary}
      responses:
        "200":
          description: What happened to each entry.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Served-By: {$ref: "#/components/headers/ServedBy"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RosterResult"}
        "400": {$ref: "#/components/responses/RefusedImport"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "412": {$ref: "#/components/responses/Refused"}
        "413": {$ref: "#/components/responses/RefusedImport"}
        "415": {$ref: "#/components/responses/UnsupportedMedia"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /v1/import-answers:
    get:
      operationId: listImportAnswers
      tags: [People]
      summary: What the values in imported files mean
      description: The answers that the company remembers, the oldest first. For managers, kiosks and operators.
      responses:
        "200":
          description: All answers.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ImportAnswers"}
        "304": {$ref: "#/components/responses/NotModified"}
        default: {$ref: "#/components/responses/Refused"}
    put:
      operationId: replaceImportAnswers
      tags: [People]
      summary: Replace the answers for imports
      description: An empty list forgets them all. For managers of the company and operators.
      parameters:
        - {$ref: "#/components/parameters/IfMatch"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ImportAnswers"}
      responses:
        "204": {description: The answers are stored. Rows that were imported earlier stay as they are.}
        default: {$ref: "#/components/responses/Refused"}
    post:
      operationId: addImportAnswers
      tags: [People]
      summary: Add answers for imports
      description: Each replaces the one with its topic, header and value. Beyond 500 answers or 64 KiB, the oldest are forgotten. For managers of the company and operators.
      parameters:
        - {$ref: "#/components/parameters/IfMatch"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ImportAnswers"}
      responses:
        "204": {description: The answers are stored. Rows that were imported earlier stay as they are.}
        default: {$ref: "#/components/responses/Refused"}
components:
  schemas:
    ImportAnswers:
      type: object
      required: [answers]
      properties:
        answers: {type: array, maxItems: 500, items: {$ref: "#/components/schemas/ImportAnswer"}}
    ImportAnswer:
      type: object
      description: The answer to a `FileQuestion` for one value. Imports disregard a meaning that the question does not offer.
      required: [topic, header, value, meaning]
      properties:
        topic: {type: string, minLength: 1, maxLength: 200}
        header: {type: string, minLength: 1, maxLength: 200}
        value: {type: string, maxLength: 200}
        meaning: {type: string, minLength: 1, maxLength: 200}
    FileQuestion:
      type: object
      description: A column that sorts the rows into kinds, such as a status. The parameter `means` says what its values mean.
      required: [topic, header, values, meanings]
      properties:
        topic: {type: string, description: "What the column decides, such as `employment`."}
        header: {type: string, description: "The header, or a position such as `#3`."}
        required: {type: boolean, description: Rows are held back until their values have a `meaning`.}
        values: {type: array, items: {$ref: "#/components/schemas/FileValue"}}
        meanings: {type: array, items: {$ref: "#/components/schemas/FileMeaning"}}
    FileValue:
      type: object
      required: [value, rows]
      properties:
        value: {type: string}
        rows: {type: integer}
        meaning: {type: string}
        by: {type: string, description: "The source of the meaning: `option`, `memory` or `word`."}
        suggestion: {type: string, description: A likely meaning that needs to be confirmed.}
    FileMeaning:
      type: object
      required: [name]
      properties:
        name: {type: string, description: With `ignore` the rows are imported as if the file did not have the column.}
        label: {type: string, description: The name of a site or a job.}
    RosterEntry:
      type: object
      description: |
        Members of `employees`, `badges`, `assignments`, `holidays` and `absences` are texts. Times are dates in the zone
        of the employee, or instants. The `kind` in the path selects the schema: `EmployeeEntry`, `BadgeEntry`,
        `AssignmentEntry`, `HolidayEntry`, `AbsenceEntry`, `Schedule` or `Settings`. An entry that does not fit is refused by
        itself, so the request accepts any object.
      anyOf:
        - {$ref: "#/components/schemas/EmployeeEntry"}
        - {$ref: "#/components/schemas/BadgeEntry"}
        - {$ref: "#/components/schemas/AssignmentEntry"}
        - {$ref: "#/components/schemas/HolidayEntry"}
        - {$ref: "#/components/schemas/AbsenceEntry"}
        - {$ref: "#/components/schemas/Schedule"}
        - {$ref: "#/components/schemas/Settings"}
        - {type: object, description: Any other entry is listed in `refused`.}
    Roster:
      type: object
      required: [entries]
      properties:
        entries: {type: array, maxItems: 500, items: {type: object, allOf: [{$ref: "#/components/schemas/RosterEntry"}]}}
        next: {type: string, description: The `cursor` of the next page. Missing on the last one.}
