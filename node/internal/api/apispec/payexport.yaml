paths:
  /v1/payroll/export:
    get:
      operationId: exportPayroll
      tags: [Payroll]
      summary: Hours to pay, as a workbook or plain CSV
      description: |
        Each person's hours are those of `/v1/totals` plus the adjustments booked on the dates, of which there may be 367.
        The workbook has the sheets Summary, Days, Exceptions, Completeness, Attendance and Attendance by team, and
        Sites and jobs if there are any. The CSV has no footer; it has a
        Content-Length, so a download that is cut off fails. A saved layout need not have columns for completeness, so
        incomplete hours are refused with `conflict` unless `accept_incomplete` is set.

        A layout must map or exclude each payable amount that is not zero for some person, site or job. Otherwise the export is
        refused with `conflict` and the field `exclude`. The problem lists the amounts in `unanswered`, and its `detail` ends with
        the parameter that answers it.

        Payouts on the dates add the amounts `payout_days:KIND`, `payout_hours:KIND` and `flexitime_payout_hours`, in the unit
        in which they were entered. Someone who left before the dates and has a payout gets a row at the end.
      parameters:
        - {name: from, in: query, required: true, description: The first work date., schema: {type: string, format: date}}
        - {name: to, in: query, required: true, description: The last work date., schema: {type: string, format: date}}
        - {name: teams, in: query, description: Only the people who are now in these teams., schema: {$ref: "#/components/schemas/PayGroupNames"}}
        - name: sites
          in: query
          description: Only the people who belong to these sites on the last date, with all their hours. With `teams`, either is enough.
          schema: {$ref: "#/components/schemas/PayGroupNames"}
        - {name: except, in: query, description: Everyone but the people of `teams` and `sites`., schema: {type: string, enum: ["1"]}}
        - name: moved
          in: query
          description: |
            If somebody has joined or left `teams` since the first file by team of the same dates, the export gets 409 without this.
            `earlier` uses the teams of that time, so that the files pay everybody once. `current` is for replacing the earlier files.
          schema: {type: string, enum: [earlier, current]}
        - {name: format, in: query, description: "`csv` by default with a layout, otherwise `xlsx`.", schema: {type: string, enum: [xlsx, csv]}}
        - {name: layout, in: query, description: The id of a saved CSV layout., schema: {type: string}}
        - {name: accept_incomplete, in: query, description: Use the layout even if hours may be missing., schema: {type: string, enum: ["1"]}}
        - name: exclude
          in: query
          description: |
            Payable amounts or groups, as in a layout's `excludes`, that this download of a layout may lack. They are separated by
            commas, and a backslash goes before a comma or a backslash within a name. The history records them.
          schema: {type: string, example: "absence_hours:jury,payout_days"}
        - {name: language, in: query, description: The workbook's language., schema: {type: string, enum: [en, de, es, ar, zh], default: en}}
        - {$ref: "#/components/parameters/Fresh"}
      responses:
        "200":
          description: The file.
          headers:
            Punchclock-Complete-Until: {description: Every source has delivered its punches up to this time., schema: {type: string}}
            Punchclock-Restored-At: {description: These dates may have been paid before the database was restored at this time., schema: {type: string}}
            Punchclock-Outstanding: {description: The number of outstanding sources., schema: {type: integer}}
          content:
            application/vnd.openxmlformats-officedocument.spreadsheetml.sheet:
              schema: {type: string, format: binary}
            text/csv:
              schema: {type: string}
        default: {$ref: "#/components/responses/Refused"}
  /v1/payroll/amounts:
    get:
      operationId: listPayAmounts
      tags: [Payroll]
      summary: The amounts that a layout can export
      responses:
        "200":
          description: Field names, including those of the company's overtime tiers, premiums and up to 200 kinds of absence.
          content:
            application/json:
              schema:
                type: object
                required: [amounts]
                properties:
                  amounts: {type: array, items: {type: string}}
                  payouts: {type: array, items: {type: string}, description: The amounts for payouts of flexitime and of the offered kinds of leave.}
        "304": {$ref: "#/components/responses/NotModified"}
        default: {$ref: "#/components/responses/Refused"}
  /v1/payroll/layouts:
    get:
      operationId: listPayLayouts
      tags: [Payroll]
      summary: Saved CSV layouts
      responses:
        "200":
          description: The layouts by id.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PayLayouts"}
        "304": {$ref: "#/components/responses/NotModified"}
        default: {$ref: "#/components/responses/Refused"}
  /v1/payroll/layouts/{layout}:
    parameters:
      - {name: layout, in: path, required: true, description: An id that the caller chooses., schema: {type: string, pattern: "^[A-Za-z0-9_-]{1,64}$"}}
    put:
      operationId: savePayLayout
      tags: [Payroll]
      summary: Save a CSV layout
      parameters:
        - {name: If-Match, in: header, description: The ETag of the list of layouts. A stale one gets 412., schema: {type: string}}
      description: A company can have 20 layouts, of 64 KiB together.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/PayLayout"}
      responses:
        "200":
          description: The layouts after the change.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PayLayouts"}
        default: {$ref: "#/components/responses/Refused"}
    delete:
      operationId: removePayLayout
      tags: [Payroll]
      summary: Remove a CSV layout
      parameters:
        - {name: If-Match, in: header, description: The ETag of the list of layouts. A stale one gets 412., schema: {type: string}}
      responses:
        "200":
          description: The remaining layouts, also if there was no such layout.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PayLayouts"}
        default: {$ref: "#/components/responses/Refused"}
components:
  schemas:
    PayGroupNames: {type: array, maxItems: 100, items: {type: string, minLength: 1, maxLength: 200}}
    PayLayouts:
      type: object
      required: [layouts]
      properties:
        layouts: {type: object, additionalProperties: {$ref: "#/components/schemas/PayLayout"}}
        template_excludes:
          type: object
          description: By id, the exclusions that copies of a shipped template have besides their own `excludes`.
          additionalProperties: {type: array, items: {type: string}}
    UnansweredAmounts:
      type: array
      description: The payable amounts that a layout neither maps nor excludes.
      items:
        type: object
        required: [amount, quantity]
        properties:
          amount: {type: string, example: "absence_hours:jury"}
          quantity: {type: number, description: "The sum over all people, in hours, or in days for `payout_days`. Adjustments can make it zero or negative."}
    PayLayout:
      type: object
      required: [name, separator, decimal_mark, columns]
      properties:
        name: {type: string, minLength: 1, maxLength: 60}
        # This is a pattern because oapi-codegen refuses an enum that contains a tab.
        separator: {type: string, pattern: '^[,;\t|]$', description: "A comma, a semicolon, a tab or `|`."}
        decimal_mark: {type: string, enum: [".", ","]}
        omit_header: {type: boolean}
        omit_empty:
          type: boolean
          description: Leaves out rows whose amounts are all zero. A remaining row without worked hours has blanks for its zeros.
        file_name:
          type: string
          maxLength: 60
          example: "hours-{to}.csv"
          description: |
            The name in Content-Disposition, in which `{from}` and `{to}` stand for the dates. It has letters, digits, spaces,
            points, hyphens and underscores, and ends in `.csv`, `.tsv`, `.txt` or `.dat`. By default it is `payroll-{from}-{to}.csv`.
        columns:
          description: |
            Each field is `employee`, `name`, `first_name`, `last_name`, `team`, `from`, `to`, `complete`, `complete_until`,
            `outstanding`, `blank`, `text:` followed by a fixed text of up to 60 characters, or an amount.
            Any of `site`, `site_name` and `site_code` divides a person's row by site, and any of `job`, `job_name` and
            `job_code` by job. Amounts other than worked hours and overtime are then in the row that has neither.
            With pay codes, `pay_code` and `quantity` take the place of amounts. The label is the column's header.
          type: array
          minItems: 1
          maxItems: 50
          items: {$ref: "#/components/schemas/PayField"}
        pay_codes:
          description: |
            If there are any, the file has a row per person and pay code. Each field is an amount, and its label is the
            code. Amounts with the same code are added up, and rows of zero are left out.
          type: array
          maxItems: 50
          items: {$ref: "#/components/schemas/PayField"}
        amounts_row:
          type: boolean
          description: Allows amounts as columns beside pay codes. They get a row of their own, unless all are zero.
        excludes:
          type: array
          maxItems: 50
          items: {type: string, example: "absence_hours:jury"}
          description: |
            The payable amounts that are paid in another way, and so need no column or pay code. The groups `overtime_hours`,
            `absence_hours`, `premium_hours`, `payout_days` and `payout_hours` stand for all their parts. An exclusion never
            removes a column. Saving any is refused with `upgrading` until the company's `features` have `layout_excludes`.
    PayField:
      type: object
      required: [field, label]
      properties:
        field: {type: string, example: "overtime_hours:1.5"}
        label: {type: string, minLength: 1, maxLength: 60}
