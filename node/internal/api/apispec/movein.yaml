paths:
  /v1/shifts/import:
    post:
      operationId: importShifts
      tags: [Shifts]
      summary: Import a rota
      description: |
        Takes a CSV file or workbook with a row for each shift, or with people down and dates across, where each person's
        date counts as an entry. It replaces the shifts of the dates that it fills, as drafts if the company plans in drafts,
        and `saved_as` says which. A line may also have the faults `bad_times`, `bad_value` and `same_date`.

        The other parameters, the limits and the result are as in `POST /v1/roster/{kind}`. Sending a file again changes
        nothing. For managers of the company and operators.
      parameters:
        - {name: date, in: query, description: "The first date, for headings without a year. It answers the fault `needs_date`.", schema: {type: string, format: date}}
        - {name: rebuild, in: query, description: 1 accepts dates before today., schema: {type: integer, enum: [1]}}
        - {name: dry_run, in: query, description: 1 reports what would change and stores nothing., schema: {type: integer, enum: [1]}}
        - {name: impact, in: query, description: "1 is a dry run that also returns `impact`. A key needs the scope `read_hours` for it.", schema: {type: integer, enum: [1]}}
        - {$ref: "#/components/parameters/Answer"}
        - {$ref: "#/components/parameters/Encoding"}
        - {$ref: "#/components/parameters/Ask"}
        - {$ref: "#/components/parameters/AskValues"}
        - {$ref: "#/components/parameters/RepeatNames"}
        - {name: map, in: query, schema: {type: array, items: {type: string}}}
        - {name: ignore, in: query, schema: {type: array, items: {type: string}}}
        - {name: means, in: query, schema: {type: array, items: {type: string}}}
        - {name: sheet, in: query, schema: {type: string}}
        - {name: date_order, in: query, schema: {type: string, enum: [dmy, mdy, ymd]}}
      requestBody:
        required: true
        content:
          text/csv:
            schema: {type: string}
            example: "Name,2027-01-04,2027-01-05\nAnna Berg,9-17,OFF\n"
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        "200":
          description: What happened to each entry.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RosterResult"}
        "400": {$ref: "#/components/responses/RefusedImport"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "413": {$ref: "#/components/responses/RefusedImport"}
        "415": {$ref: "#/components/responses/UnsupportedMedia"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /v1/leave-balances/import:
    post:
      operationId: importLeaveBalances
      tags: [Leave]
      summary: Import opening balances of leave
      description: |
        Takes a CSV file or workbook with a row for each person, or for each person and kind of leave. Each balance replaces
        the opening balance of its leave year. An allowance that differs from the person's becomes a personal rule.

        The other parameters, the limits and the result are as in `POST /v1/roster/{kind}`. Sending a file again changes
        nothing. For managers of the company and operators.
      parameters:
        - {name: date, in: query, description: "The date of balances whose rows have none. It answers the fault `needs_date`.", schema: {type: string, format: date}}
        - {name: dry_run, in: query, description: 1 reports what would change and stores nothing., schema: {type: integer, enum: [1]}}
        - {name: impact, in: query, description: "1 is a dry run that also returns `impact`. A key needs the scope `read_hours` for it.", schema: {type: integer, enum: [1]}}
        - {$ref: "#/components/parameters/Answer"}
        - {$ref: "#/components/parameters/Encoding"}
        - {$ref: "#/components/parameters/Ask"}
        - {$ref: "#/components/parameters/AskValues"}
        - {$ref: "#/components/parameters/RepeatNames"}
        - {name: map, in: query, schema: {type: array, items: {type: string}}}
        - {name: ignore, in: query, schema: {type: array, items: {type: string}}}
        - {name: means, in: query, schema: {type: array, items: {type: string}}}
        - {name: sheet, in: query, schema: {type: string}}
        - {name: date_order, in: query, schema: {type: string, enum: [dmy, mdy, ymd]}}
      requestBody:
        required: true
        content:
          text/csv:
            schema: {type: string}
            example: "Name,Annual allowance,Leave balance\nAnna Berg,30,3\n"
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        "200":
          description: What happened to each entry.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RosterResult"}
        "400": {$ref: "#/components/responses/RefusedImport"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "413": {$ref: "#/components/responses/RefusedImport"}
        "415": {$ref: "#/components/responses/UnsupportedMedia"}
        "503": {$ref: "#/components/responses/Unavailable"}
components:
  schemas:
    ShiftsSavedAs: {type: string, enum: [drafts, published], description: What the shifts of an imported rota become.}
