paths:
  /v1/punch-files:
    post:
      operationId: readPunchFile
      tags: [Punches]
      summary: Read a file of punches or timecards
      description: |
        Stores nothing: send each of `corrections` to `POST /v1/corrections`, then each `punch` to `POST /v1/punches/batch`,
        and `file.learned` to `POST /v1/import-answers`. Files and ids are those of `punchclock punches import`.
        For operators and managers of the whole company. A file may be as large as one of the roster, with 20,000 punches.
        `map`, `ignore`, `means`, `sheet` and `date_order` are as in `POST /v1/roster/{kind}`.
      parameters:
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
            With `add`, a timecard that has `overlaps` yields neither punches nor corrections, and those rows are refused.
            With `replace`, the corrections void the overlapped punches. With `undo`, they void the file's own punches, and
            there are no punches to send.
          schema: {type: string, enum: [add, replace, undo], default: add}
      requestBody:
        required: true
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
        "413": {$ref: "#/components/responses/RefusedImport"}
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
    PunchDetail:
      type: object
      required: [id, kind, at]
      properties:
        id: {$ref: "#/components/schemas/PunchID"}
        kind: {$ref: "#/components/schemas/Kind"}
        at: {type: string, format: date-time}
        source: {type: string, description: "It ends in `.at.SITE` if a file named the site."}
        job: {type: string}
    PunchFile:
      type: object
      required: [punches, refused, waiting]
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
          description: The shifts of a timecard that differ from what was imported for their time.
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
        corrections:
          type: array
          description: They void punches as `mode` says, and restore those of the file that an undo or a replacement has voided.
          items: {$ref: "#/components/schemas/NewCorrection"}
        counting: {type: integer, description: How many of the file's punches are already recorded and not void.}
        undecided: {type: integer, description: How many punches are left alone until a manager decides an earlier request about them.}
        unlabelled: {type: integer, description: "How many shifts were imported without the file's job or site, which `replace` corrects."}
        beside_live:
          type: array
          description: The lines that overlap punches from devices or other sources, which are never replaced.
          items: {type: integer}
