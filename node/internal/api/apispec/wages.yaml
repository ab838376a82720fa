paths:
  /v1/wages:
    get:
      operationId: listWages
      tags: [Wages]
      summary: People's rates, and the options of costs
      description: Lists people in the order of their names, also those without a rate. For owners, payroll and operators.
      parameters:
        - {name: employee, in: query, description: "Only this employee, with `history`.", schema: {$ref: "#/components/schemas/EmployeeID"}}
        - {name: history_cursor, in: query, description: "The value of `earlier_history` in a response.", schema: {type: string}}
        - {name: search, in: query, description: A part of a name or an id., schema: {type: string, maxLength: 200}}
        - {name: state, in: query, description: "`active` by default.", schema: {type: string, enum: [active, left, all]}}
        - {$ref: "#/components/parameters/Team"}
        - {$ref: "#/components/parameters/SiteFilter"}
        - {$ref: "#/components/parameters/Cursor"}
        - {name: limit, in: query, description: Most employees in the answer., schema: {type: integer, minimum: 1, maximum: 500}}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: A page of people.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Wages"}
        "304": {$ref: "#/components/responses/NotModified"}
        default: {$ref: "#/components/responses/Refused"}
    post:
      operationId: changeWages
      tags: [Wages]
      summary: Set or remove rates
      description: |
        Each change replaces or removes the rate with the same employee, `from` and `job`. All changes apply or none does, and sending
        them again changes nothing. A rate may begin in a closed period, because it changes only the estimate. Nobody sets her own
        rate, and no key that of its maker, unless the company has `self_approval`. A person has at most 200 rates.

        An unusual amount, and removing or replacing a rate that the cost of a closed run uses, get 409
        until the change confirms them. `field` names the member to add, as in `changes[0].confirm_amount`. The audit log records it.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [changes]
              properties:
                changes: {type: array, maxItems: 1000, items: {$ref: "#/components/schemas/RateChange"}}
            example: {changes: [{employee: anna, from: "2027-01-01", hourly: "14.50"}]}
      responses:
        "204": {description: The rates are stored.}
        default: {$ref: "#/components/responses/Refused"}
  /v1/wages/options:
    put:
      operationId: setWageOptions
      tags: [Wages]
      summary: Change the options of costs
      description: Members that are left out stay as they are, and `supplements` replaces all supplements. Only an owner or an operator changes `managers_see_costs`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/WageOptions"}
            example: {currency: EUR, supplements: {"premium_hours:night": {percent: "25"}}}
      responses:
        "204": {description: The options are stored.}
        default: {$ref: "#/components/responses/Refused"}
  /v1/costs:
    get:
      operationId: readCosts
      tags: [Wages]
      summary: Actual and planned gross wages
      description: |
        The actual cost prices what the payroll export of the same dates pays, and the salaries until today. The planned cost assumes
        that everybody works exactly her shifts. Managers may ask only under `managers_see_costs`, and get their own people. A report
        of more people than `/v1/attendance-report` takes counts as an export, and has no ETag.
      parameters:
        - {name: from, in: query, required: true, description: The first work date., schema: {type: string, format: date}}
        - {name: to, in: query, required: true, description: The last work date., schema: {type: string, format: date}}
        - {$ref: "#/components/parameters/Team"}
        - {$ref: "#/components/parameters/SiteFilter"}
        - {name: teams, in: query, description: As in `/v1/payroll/totals`., schema: {$ref: "#/components/schemas/PayGroupNames"}}
        - {name: sites, in: query, description: As in `/v1/payroll/totals`., schema: {$ref: "#/components/schemas/PayGroupNames"}}
        - {name: except, in: query, description: Everyone but the people of `teams` and `sites`., schema: {type: string, enum: ["1"]}}
        - {name: only, in: query, description: "Calculates one side, and leaves the other at zero.", schema: {type: string, enum: [planned, actual]}}
        - {name: drafts, in: query, description: 1 plans with the unpublished shifts. A key also needs the scope `manage_shifts`., schema: {type: integer, enum: [1]}}
        - {name: format, in: query, description: "`csv` returns the rows as a file, each with what it leaves out and how complete the report is.", schema: {type: string, enum: [json, csv]}}
        - {$ref: "#/components/parameters/Fresh"}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: The report. Only a file with actual costs has the headers.
          headers:
            Punchclock-Complete-Until: {description: Every source has delivered its punches up to this time., schema: {type: string}}
            Punchclock-Restored-At: {description: These dates may have been paid before the database was restored at this time., schema: {type: string}}
            Punchclock-Outstanding: {description: The number of outstanding sources., schema: {type: integer}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/CostReport"}
            text/csv:
              schema: {type: string}
        "304": {$ref: "#/components/responses/NotModified"}
        default: {$ref: "#/components/responses/Refused"}
  /v1/wages/import:
    post:
      operationId: importWages
      tags: [Wages]
      summary: Import rates
      description: |
        Takes a CSV file or workbook with a row for each person, job and date. A rate without a date has always applied if it is the
        person's first, and raises the doubt `rate_begins` if it differs from her latest.

        The other parameters, the limits and the result are as in `POST /v1/roster/{kind}`. Sending a file again changes nothing.
      parameters:
        - {name: date, in: query, description: The first date of the rates whose rows have none., schema: {type: string, format: date}}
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
            example: "Name,Hourly rate\nAnna Berg,14.50\n"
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
    Money:
      type: string
      pattern: '^-?\d+(\.\d{1,4})?$'
      description: An exact decimal number. A request may also send it as a JSON number.
    WageRate:
      type: object
      description: Applies until the next rate for the same job. One with a date and without an amount ends the rate before it.
      properties:
        from: {type: string, format: date, description: Missing for a rate that has always applied.}
        job: {type: string, description: Missing for the person's own rate. A job has no salary.}
        hourly: {$ref: "#/components/schemas/Money"}
        salary: {$ref: "#/components/schemas/Money"}
        per: {type: string, enum: [year, month, week], description: "The time for which `salary` is paid. Beside a salary, `hourly` pays only overtime and supplements."}
    RateChange:
      allOf:
        - {$ref: "#/components/schemas/WageRate"}
        - type: object
          required: [employee]
          properties:
            employee: {$ref: "#/components/schemas/EmployeeID"}
            remove: {type: boolean}
            confirm_amount: {type: boolean, description: Store the rate although its amount is unusual.}
            confirm_closed: {type: boolean, description: Remove or replace the rate although the cost of a closed run uses it.}
    WageOptions:
      type: object
      additionalProperties: false
      properties:
        currency: {type: string, description: "A code of ISO 4217, by default that of the company's country. Changing it converts nothing."}
        managers_see_costs: {type: boolean, description: "Managers see the costs of their people, from which they can work out rates."}
        supplements:
          type: object
          maxProperties: 100
          description: What each hour of `premium_hours:NAME`, `standby_hours` and `overtime_hours:other` pays in addition.
          additionalProperties:
            type: object
            additionalProperties: false
            description: Has one of its two members.
            properties:
              percent: {$ref: "#/components/schemas/Money"}
              hourly: {$ref: "#/components/schemas/Money"}
    PersonWages:
      type: object
      required: [employee, rates]
      properties:
        employee: {type: string}
        name: {type: string}
        team: {type: string}
        rates: {type: array, description: In the order of their dates., items: {$ref: "#/components/schemas/WageRate"}}
        earlier_history: {type: string, description: "Send it as `history_cursor` for the changes before those in `history`."}
        history:
          type: array
          description: "The changes that the latest 100 requests have made, the oldest first."
          items:
            type: object
            required: [at, by]
            properties:
              at: {type: string, format: date-time}
              by: {type: string, description: "As `actor` in the history. In a change by release 0.7, it is empty if that person has been erased."}
              old: {$ref: "#/components/schemas/WageRate"}
              new: {$ref: "#/components/schemas/WageRate"}
    Wages:
      type: object
      required: [options, employees]
      properties:
        options: {$ref: "#/components/schemas/WageOptions"}
        decimals: {type: integer, description: The currency's decimals in ISO 4217.}
        employees: {type: array, items: {$ref: "#/components/schemas/PersonWages"}}
        next: {type: string}
    Costs:
      type: object
      required: [planned, actual]
      properties:
        planned: {$ref: "#/components/schemas/Money"}
        actual: {$ref: "#/components/schemas/Money"}
    CostPart:
      allOf:
        - {$ref: "#/components/schemas/Costs"}
        - type: object
          required: [id]
          properties:
            id: {type: string, description: "Empty for no site, team or job."}
    CostGaps:
      type: object
      required: [without_rate, unpriced]
      properties:
        currency: {type: string}
        decimals: {type: integer, description: "The currency's decimals in ISO 4217, to which costs are rounded."}
        without_rate:
          type: array
          description: The people whose cost is missing or incomplete, because none of their rates can price something.
          items:
            type: object
            required: [employee]
            properties:
              employee: {type: string}
              name: {type: string}
              left_out:
                type: array
                description: |
                  `hours` if the person had hours or was employed without a rate, and `overtime` or `supplements` beside a salary without an
                  hourly rate. `payouts` is leave or flexitime that is paid out in days or without an hourly rate. `unpaid_leave` is more
                  unpaid leave than a date has planned hours, which does not lower the salary. Values may be added.
                items: {type: string}
        unpriced: {type: array, description: The hours that occur and have no entry in `supplements`., items: {type: string}}
    CostReport:
      allOf:
        - {$ref: "#/components/schemas/CostGaps"}
        - type: object
          description: Each list adds up to the total.
          required: [from, to, total, days, sites, teams, jobs, kinds, rows]
          properties:
            from: {type: string, format: date}
            to: {type: string, format: date}
            coverage: {$ref: "#/components/schemas/ReportCoverage"}
            total: {$ref: "#/components/schemas/Costs"}
            days: {type: array, description: An adjustment or a payout counts on the date on which it is booked., items: {$ref: "#/components/schemas/CostPart"}}
            sites: {type: array, description: By where the work was done., items: {$ref: "#/components/schemas/CostPart"}}
            teams: {type: array, description: By people's present teams., items: {$ref: "#/components/schemas/CostPart"}}
            jobs: {type: array, items: {$ref: "#/components/schemas/CostPart"}}
            kinds:
              type: array
              description: "`regular`, `overtime`, `supplements`, `time_off` and `salaries`, as far as they occur."
              items: {$ref: "#/components/schemas/CostPart"}
            rows:
              type: array
              description: One for each person, site and job.
              items:
                allOf:
                  - {$ref: "#/components/schemas/Costs"}
                  - type: object
                    required: [employee]
                    properties:
                      employee: {type: string}
                      name: {type: string}
                      team: {type: string}
                      site: {type: string}
                      job: {type: string}
    ImpactCost:
      description: |
        By how much the change would raise `/v1/costs` on the dates that were compared, without payouts of banked overtime. Only a
        caller who may see costs gets it, and only if the company has rates.
      allOf:
        - {$ref: "#/components/schemas/CostGaps"}
        - type: object
          description: "`past` is the actual cost of the open runs until yesterday, `closed` that of closed runs, and `ahead` the planned cost from today on."
          required: [past, closed, ahead]
          properties:
            past: {$ref: "#/components/schemas/Money"}
            closed: {$ref: "#/components/schemas/Money"}
            ahead: {$ref: "#/components/schemas/Money"}
