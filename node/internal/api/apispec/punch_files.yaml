paths:
  /v1/punch-files:
    post:
      operationId: readPunchFile
      tags: [Punches]
      summary: Read a file of punches or timecards
      description: |
        Records no punch. Call it once for a preview, and again with `confirm`. Then send `parts` to
        `POST /v1/imports/parts`, each `punch` to `POST /v1/punches/batch`, and `file.learned` to `POST /v1/import-answers`.
        An undo needs no `confirm`. A program may instead confirm it, and send each of `corrections` to `POST /v1/corrections`.
        Files and ids are those of `punchclock punches import`.
        For operators and managers of the whole company. A file may be as large as one of the roster, with 20,000 punches.
        `map`, `ignore`, `means`, `sheet` and `date_order` are as in `POST /v1/roster/{kind}`.
      parameters:
        - {$ref: "#/components/parameters/Answer"}
        - {$ref: "#/components/parameters/Encoding"}
        - {$ref: "#/components/parameters/Ask"}
        - {$ref: "#/components/parameters/AskValues"}
        - {$ref: "#/components/parameters/RepeatNames"}
        - {name: impact, in: query, description: "1 also returns `impact`.", schema: {type: integer, enum: [1]}}
        - name: confirm
          in: query
          description: |
            The `digest` of the preview that the caller is about to carry out. The response is 409 if the comparison has another
            result now. Otherwise the node stores a record of the import, which a later `undo` needs to leave other imports alone.
          schema: {type: string}
        - name: undo
          in: query
          description: |
            The id of an import from `GET /v1/imports`, in place of a file and with no other parameter than `impact`. The response has
            the `parts` that undo it, or is 409 if a later import must be undone first.
          schema: {type: string}
        - {name: map, in: query, schema: {type: array, items: {type: string}}}
        - {name: ignore, in: query, schema: {type: array, items: {type: string}}}
        - {name: means, in: query, schema: {type: array, items: {type: string}}}
        - {name: sheet, in: query, schema: {type: string}}
        - {name: date_order, in: query, schema: {type: string, enum: [dmy, mdy, ymd]}}
        - name: source
          in: query
          description: Part of each id; by default `import`. A terminal's user numbers need its serial number here, and `zone`.
          schema: {type: string}
        - name: zone
          in: query
          description: Of times without an offset. The default is the file's column of zones, or else the zone of the row's site or employee on its date.
          schema: {type: string}
        - name: repeated_hour
          in: query
          description: The meaning of a local time that the zone has twice.
          schema: {type: string, enum: [refuse, first, second], default: refuse}
        - name: mode
          in: query
          description: |
            With `add`, the rows among `overlaps` are held back. With `replace`, the corrections void the earlier shifts of those dates.
            With `undo`, they void the punches that only this
            import has, and restore those that it replaced. There are then no punches to send. The response is 409 with the
            field `undo` if the file has no record, while recorded imports have some of its punches. `detail` then has their ids.
          schema: {type: string, enum: [add, replace, undo], default: add}
      requestBody:
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        "200":
          description: The punches, and the lines that cannot be read.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PunchFile"}
        "400": {$ref: "#/components/responses/RefusedImport"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "413": {$ref: "#/components/responses/RefusedImport"}
        "415": {$ref: "#/components/responses/UnsupportedMedia"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /v1/imports:
    get:
      operationId: listImports
      tags: [Punches]
      summary: List the imports of punches, or read their records
      description: |
        Without parameters, `imports` has the latest imports, the newest first. With `from` and `to`, `records` has the records with
        punches of those dates instead. `punchclock punches import` compares its file with them, and a program that uses
        `POST /v1/punch-files` does not need them. For operators and managers of the whole company.
      parameters:
        - {name: import, in: query, description: Lists only the import with this id., schema: {type: string}}
        - {name: from, in: query, schema: {type: string, format: date}}
        - {name: to, in: query, schema: {type: string, format: date}}
        - {name: after, in: query, description: The member `next` of the page before., schema: {type: string}}
      responses:
        "200":
          description: The imports, or a page of records.
          content:
            application/json:
              schema:
                type: object
                required: [records]
                properties:
                  records: {type: array, items: {$ref: "#/components/schemas/ImportRecord"}}
                  next: {type: string}
                  imports: {type: array, items: {$ref: "#/components/schemas/ImportSummary"}}
                  limit: {type: integer, description: How many imports are listed at most.}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "503": {$ref: "#/components/responses/Unavailable"}
    post:
      operationId: rememberImport
      tags: [Punches]
      summary: Store the records of an import before its punches are sent
      description: |
        `punchclock punches import` sends up to 1,000 records at a time. The node sets `made_at`, `from`, `date` and `found`, and
        keeps the latest 20 records of each person. For operators and managers of the whole company.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                records: {type: array, items: {$ref: "#/components/schemas/ImportRecord"}}
      responses:
        "204": {description: The records are stored.}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMedia"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /v1/imports/held:
    get:
      operationId: listHeldRows
      tags: [Punches]
      summary: Read the rows that imports of punches have held back
      description: |
        `punchclock punches import` reads them to find those that its file releases. For operators and managers of the whole company.
      parameters:
        - {name: after, in: query, description: The member `next` of the page before., schema: {type: string}}
      responses:
        "200":
          description: A page of rows.
          content:
            application/json:
              schema:
                type: object
                required: [rows]
                properties:
                  rows: {type: array, items: {$ref: "#/components/schemas/HeldRow"}}
                  next: {type: string}
        default: {$ref: "#/components/responses/Refused"}
    post:
      operationId: changeHeldRows
      tags: [Punches]
      summary: Put rows of a file of punches on their pay run's checklist, or take them off
      description: |
        `punchclock punches import` sends up to 10,000 rows at a time, all of the kind `punches`. A row in `hold` replaces the stored
        row of its person and date, even if it is in `release` too. For operators and managers of the whole company.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                hold: {type: array, items: {$ref: "#/components/schemas/HeldRow"}}
                release: {type: array, description: Rows that were imported or skipped on purpose., items: {$ref: "#/components/schemas/HeldRow"}}
      responses:
        "204": {description: The changes are stored.}
        default: {$ref: "#/components/responses/Refused"}
  /v1/imports/taken-ids:
    get:
      operationId: findTakenIDs
      tags: [Punches]
      summary: Find the ids that are badges, or that belonged to erased people
      description: |
        An import never takes such an id for a person whose id differs only in letter case or leading zeros. For operators and
        managers of the whole company.
      parameters:
        - {name: ids, in: query, description: "Up to 1,000 ids, separated by commas.", schema: {type: string}}
      responses:
        "200":
          description: The ids that are taken, compared exactly.
          content:
            application/json:
              schema:
                type: object
                required: [badges, erased]
                properties:
                  badges: {type: array, description: They are or were somebody's badge., items: {type: string}}
                  erased: {type: array, items: {type: string}}
        default: {$ref: "#/components/responses/Refused"}
  /v1/imports/parts:
    post:
      operationId: carryOutImportParts
      tags: [Punches]
      summary: Undo an import, or void the shifts that an import replaces
      description: |
        Takes the `parts` of `POST /v1/punch-files` in their order, up to 1,000 parts and 1,000 corrections in one request. A part is
        stored whole, and only if nobody has voided or restored a punch of that person and those dates since the preview. About 200
        corrections share a transaction, so after a failure some parts may be stored. Repeat the request then, which stores nothing
        twice. For operators and managers of the whole company.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [parts]
              properties:
                parts: {type: array, items: {$ref: "#/components/schemas/ImportPart"}}
      responses:
        "200":
          description: |
            An outcome for each part. With `requested`, the days are the caller's own, and another manager must accept the
            corrections. With `changed`, nothing of the part is stored, so send none of that person's punches, and preview the file again.
          content:
            application/json:
              schema:
                type: object
                required: [outcomes]
                properties:
                  outcomes: {type: array, items: {type: string, enum: [accepted, requested, changed]}}
        default: {$ref: "#/components/responses/Refused"}
  /v1/imports/impact:
    post:
      operationId: previewPunches
      tags: [Punches]
      summary: See what punches and voids would do to people's hours
      description: |
        Stores nothing. `punchclock punches import --dry-run` sends up to 3,000 punches and corrections at a time. For operators
        and managers of the whole company.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                punches:
                  type: array
                  items:
                    type: object
                    required: [employee, id, kind, at]
                    properties:
                      employee: {type: string}
                      id: {$ref: "#/components/schemas/PunchID"}
                      kind: {$ref: "#/components/schemas/Kind"}
                      at: {type: string, format: date-time}
                      source: {type: string}
                      job: {type: string}
                corrections:
                  type: array
                  items:
                    type: object
                    required: [id, employee, op, target, work_date]
                    properties:
                      id: {$ref: "#/components/schemas/PunchID"}
                      employee: {type: string}
                      op: {type: string, enum: [void]}
                      target: {$ref: "#/components/schemas/PunchID"}
                      work_date: {type: string, format: date}
                      reason: {type: string}
      responses:
        "200":
          description: The effect.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Impact"}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMedia"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /v1/employees/{employee}/punch-details:
    parameters:
      - {$ref: "#/components/parameters/Employee"}
    get:
      operationId: listPunchDetails
      tags: [Punches]
      summary: Read the sources and jobs of an employee's punches
      description: |
        The punches whose ids have a UTC date from `from` to `to`, in the order of their ids, for at most 62 dates and 10,000
        punches. Corrections are not applied, and badges are not resolved. `punchclock punches import` compares files with them.
      parameters:
        - {name: from, in: query, required: true, schema: {type: string, format: date}}
        - {name: to, in: query, required: true, schema: {type: string, format: date}}
      responses:
        "200":
          description: The punches.
          content:
            application/json:
              schema:
                type: object
                required: [punches]
                properties:
                  punches: {type: array, items: {$ref: "#/components/schemas/PunchDetail"}}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "503": {$ref: "#/components/responses/Unavailable"}
components:
  schemas:
    ImportPart:
      type: object
      description: The corrections of one person. Send it back unchanged.
      required: [employee]
      properties:
        employee: {type: string}
        from: {type: string, format: date}
        to: {type: string, format: date}
        version: {type: string, description: Identifies the person's voids of those dates.}
        corrections:
          type: array
          items:
            type: object
            required: [id, employee, op, target, work_date, reason]
            properties:
              id: {$ref: "#/components/schemas/PunchID"}
              employee: {type: string}
              op: {type: string, enum: [void]}
              target: {$ref: "#/components/schemas/PunchID"}
              work_date: {type: string, format: date}
              reason: {type: string}
        seen:
          type: object
          description: The imports on which the plan of an undo was made. After a further one, the part's outcome is `changed`.
          required: [import, employee, from, to]
          properties:
            import: {type: string}
            employee: {type: string}
            from: {type: string, format: date}
            to: {type: string, format: date}
            runs: {type: array, items: {type: string}}
        undone:
          type: object
          description: The record to mark as undone once the part is accepted.
          required: [import, employee]
          properties:
            import: {type: string}
            employee: {type: string}
    FileWarning:
      type: object
      required: [line, code, message]
      properties:
        line: {type: integer}
        code: {type: string}
        value: {type: string}
        message: {type: string}
        hours: {type: number, description: "By how much pay could be wrong, if that is known."}
        days: {type: number, description: The same for leave.}
    WarningCause:
      type: object
      description: |
        All notes or doubts with one `code`. A doubt's rows are not stored until it is answered. Send the file again with the `parameter` and the `value` of
        one of the `choices`. The values in the column of an `unexplained` doubt are among `file.questions`, and `means` explains them.
        A `dependent` doubt needs no answer of its own.
      required: [code, rows, examples, lines]
      properties:
        code: {type: string}
        column: {type: string, description: The header that the doubt is about.}
        rows: {type: integer}
        hours: {type: number, description: "The hours at stake, if they are known."}
        days: {type: number, description: The same for leave.}
        examples: {type: array, description: The three with the most at stake., items: {$ref: "#/components/schemas/FileWarning"}}
        lines: {type: array, description: The first 50., items: {type: integer}}
        answer: {type: string, description: "The `name` of the choice that was given or is remembered. Without it, the rows are held back."}
        choices:
          type: array
          items:
            type: object
            required: [name, parameter, value, effect]
            properties:
              name: {type: string}
              parameter: {type: string, description: "`answer`, `map`, `ignore`, `date_order`, `encoding`, `repeat_names` or `mode`."}
              value: {type: string}
              effect: {type: string, description: "What the answer does, in English."}
              sample: {type: string, description: "How some of the file's names, or one of its dates, read with this answer."}
    PunchDetail:
      type: object
      required: [id, kind, at]
      properties:
        id: {$ref: "#/components/schemas/PunchID"}
        kind: {$ref: "#/components/schemas/Kind"}
        at: {type: string, format: date-time}
        source: {type: string, description: "It ends in `.at.SITE` if a file named the site."}
        job: {type: string}
        corrected_at: {type: string, format: date-time, description: "In an overlap, the time at which a corrected punch counts."}
    ImportSummary:
      type: object
      required: [import, made_at, from, to, people, punches, undone]
      properties:
        import: {type: string, description: Its id.}
        made_at: {type: string, format: date-time, description: "When it was last run, or undone."}
        from: {type: string, format: date, description: "The date of its first punch, including those that it replaced."}
        to: {type: string, format: date}
        people: {type: integer}
        punches: {type: integer, description: "All that it was to send, including those that were recorded already."}
        undone: {type: boolean, description: It is undone for all of its people.}
    ImportRecord:
      type: object
      description: What one import has done to the punches under one id. Each list is the base64 of up to 15,000 punch ids of 16 bytes.
      required: [import, employee]
      properties:
        import: {type: string, description: A digest of the file and of the way in which it was read.}
        employee: {type: string}
        made_at: {type: string, format: date-time}
        from: {type: string, format: date}
        date: {type: string, format: date, description: The last date that the record concerns.}
        punches: {type: string, format: byte, description: All that the file has.}
        found: {type: string, format: byte, description: Those that counted before the import.}
        replaced: {type: string, format: byte, description: The punches of earlier imports that it has voided.}
        undone: {type: boolean}
    PunchFile:
      type: object
      required: [punches, refused, waiting, digest]
      properties:
        punches:
          type: array
          items:
            type: object
            required: [line, zone, punch]
            properties:
              line: {type: integer}
              name: {type: string}
              zone: {type: string}
              punch: {$ref: "#/components/schemas/Punch"}
        refused:
          type: array
          items:
            type: object
            required: [number, code, detail]
            properties:
              number: {type: integer, description: The line.}
              code: {type: string, enum: [invalid]}
              field: {type: string}
              detail: {type: string}
              fault: {$ref: "#/components/schemas/FileFault"}
        waiting: {type: string, description: "Send it as `Punchclock-Waiting` with each batch, or totals will wait for the source."}
        file: {$ref: "#/components/schemas/FileReport"}
        overlaps:
          type: array
          description: The shifts of a timecard that differ from what was imported for their time or their date.
          items:
            type: object
            required: [line, employee, zone, before, after]
            properties:
              line: {type: integer}
              employee: {type: string}
              name: {type: string}
              zone: {type: string}
              before: {type: array, items: {$ref: "#/components/schemas/PunchDetail"}}
              after: {type: array, items: {$ref: "#/components/schemas/PunchDetail"}}
              beside: {type: boolean, description: "The shifts only begin on the same date, so `answer=earlier_shift=add` lets both count."}
              more_before: {type: integer, description: "How many overlapped punches `before` leaves out, after the first 16."}
              loses_correction: {type: boolean, description: "`replace` voids a punch that a manager has corrected."}
        lacking:
          type: array
          description: The first 1,000 imported shifts within the file's dates that the file does not have. They go on counting.
          items:
            type: object
            required: [employee, zone, punches]
            properties:
              employee: {type: string}
              name: {type: string}
              zone: {type: string}
              punches: {type: array, items: {$ref: "#/components/schemas/PunchDetail"}}
        held: {type: integer, description: "How many of `refused` are not wrong, but held back by a doubt."}
        doubts: {type: array, description: "The doubts, with the most at stake first.", items: {$ref: "#/components/schemas/WarningCause"}}
        causes: {type: array, description: "The notes by their cause, with the most at stake first.", items: {$ref: "#/components/schemas/WarningCause"}}
        parts: {type: array, description: "The corrections, for `POST /v1/imports/parts`.", items: {$ref: "#/components/schemas/ImportPart"}}
        more_lacking: {type: integer}
        digest: {type: string, description: Send it as `confirm`.}
        impact: {$ref: "#/components/schemas/Impact"}
        kept: {type: integer, description: "With `undo`, how many of the file's punches stay because another import has them too."}
        unrecorded: {type: boolean, description: "With `undo`, the import has no record, so all of the file's punches are voided and none is restored."}
        corrections:
          type: array
          description: They void punches as `mode` says, and restore those of the file that an undo or a replacement has voided.
          items: {$ref: "#/components/schemas/NewCorrection"}
        edits:
          type: array
          description: What managers have done to the shifts that the corrections restore. These edits then apply again.
          items:
            type: object
            required: [employee, id, kind, at]
            properties:
              employee: {type: string}
              id: {$ref: "#/components/schemas/PunchID"}
              kind: {$ref: "#/components/schemas/Kind"}
              at: {type: string, format: date-time, description: With the offset of the file's zone.}
              corrected_at: {type: string, format: date-time, description: "The time at which it counts. It equals `at` if only the kind or the job was corrected."}
              removed: {type: boolean, description: The punch stays void.}
        counting: {type: integer, description: How many of the file's punches are already recorded and not void.}
        undecided: {type: integer, description: How many punches are left alone until a manager decides an earlier request about them.}
        unlabelled: {type: integer, description: "How many shifts were imported without the file's job or site, which `replace` corrects."}
        beside_live:
          type: array
          description: The lines that overlap punches from devices, managers or other sources, which are never replaced.
          items: {type: integer}
