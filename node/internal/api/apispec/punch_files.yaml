paths:
  /v1/punch-files:
    post:
      operationId: readPunchFile
      tags: [Punches]
      summary: Read a file of punches or timecards
      description: |
        Stores nothing: send each `punch` to `POST /v1/punches/batch`. Files and ids are those of `punchclock punches import`.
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
components:
  schemas:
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
