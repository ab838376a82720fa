paths:
  /v1/employees/{employee}/days:
    parameters:
      - {$ref: "#/components/parameters/Employee"}
    get:
      operationId: readDays
      tags: [Days]
      summary: The days of an employee
      parameters:
        - {$ref: "#/components/parameters/FromDate"}
        - {$ref: "#/components/parameters/ToDate"}
        - {$ref: "#/components/parameters/Fresh"}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: The days in order.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Served-By: {$ref: "#/components/headers/ServedBy"}
            Age: {$ref: "#/components/headers/Age"}
            ETag: {$ref: "#/components/headers/ETag"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Days"}
        "304": {$ref: "#/components/responses/NotModified"}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/UnknownCompany"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /v1/totals:
    get:
      operationId: readTotals
      tags: [Days]
      summary: The timesheet of a span of dates
      description: |
        The sums of each employee, exactly and rounded, in the order of the employees' ids. `adjustments` are the
        differences of days in closed periods: of dates in the span, and of dates that the span pays. The span pays a
        difference if it holds its `booked_on`. The sums are without adjustments, unlike the export of totals.
      parameters:
        - {$ref: "#/components/parameters/FromDate"}
        - {$ref: "#/components/parameters/ToDate"}
        - {$ref: "#/components/parameters/Team"}
        - {$ref: "#/components/parameters/SiteFilter"}
        - {$ref: "#/components/parameters/Cursor"}
        - name: limit
          in: query
          description: Most employees in the answer; 100 by default.
          schema: {type: integer, minimum: 1, maximum: 200}
        - {$ref: "#/components/parameters/Fresh"}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: A page of the timesheet.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Served-By: {$ref: "#/components/headers/ServedBy"}
            Age: {$ref: "#/components/headers/Age"}
            ETag: {$ref: "#/components/headers/ETag"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Timesheet"}
        "304": {$ref: "#/components/responses/NotModified"}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/UnknownCompany"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /v1/flexitime:
    get:
      operationId: readFlexitime
      tags: [Leave]
      summary: Running flexitime balances
      description: |
        Lists the employees whose account was opened by `date`, in the order of their ids. Employees read their own. Each
        day adds its rounded worked time, less its target and the overtime that is paid at a multiplier. Closed days count
        as they were closed, and adjustments from their `booked_on`. A node serves two such requests at once for a caller
        and eight for a company. Balances include payouts, manual entries and time off in lieu.
      parameters:
        - {name: statement, in: query, description: Also list one employee's `entries` in the month of `date`., schema: {type: integer, enum: [1]}}
        - name: date
          in: query
          description: The last work date that counts; today in the company's zone by default.
          schema: {type: string, format: date}
        - name: employee
          in: query
          description: Only this employee.
          schema: {type: string, maxLength: 200}
        - {$ref: "#/components/parameters/Team"}
        - {$ref: "#/components/parameters/SiteFilter"}
        - {$ref: "#/components/parameters/Cursor"}
        - name: limit
          in: query
          description: Most employees in the answer; 100 by default.
          schema: {type: integer, minimum: 1, maximum: 200}
        - {$ref: "#/components/parameters/Fresh"}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: A page of balances.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Served-By: {$ref: "#/components/headers/ServedBy"}
            Age: {$ref: "#/components/headers/Age"}
            ETag: {$ref: "#/components/headers/ETag"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Flexitime"}
        "304": {$ref: "#/components/responses/NotModified"}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/UnknownCompany"}
        "503": {$ref: "#/components/responses/Unavailable"}
components:
  schemas:
    Timesheet:
      type: object
      required: [from, to, zone, complete, outstanding, employees]
      properties:
        unchecked:
          type: string
          example: employees after e0412
          description: Whose days may be missing or out of date, if the page could not be checked in time. `complete` is then false.
        from: {type: string, format: date}
        to: {type: string, format: date}
        zone: {type: string}
        complete_until:
          allOf: [{$ref: "#/components/schemas/LocalTime"}]
          description: All punches up to this time have arrived from every source. Without sources it follows the clock.
        complete: {$ref: "#/components/schemas/Complete"}
        complete_until_apart_from_outstanding:
          allOf: [{$ref: "#/components/schemas/LocalTime"}]
          description: The same without the sources in `outstanding`.
        outstanding:
          type: array
          description: The sources that hold the answer back, the longest silence first.
          maxItems: 20
          items: {$ref: "#/components/schemas/Source"}
        more_outstanding:
          type: integer
          description: Outstanding sources beyond the list.
          minimum: 1
        employees: {type: array, maxItems: 200, items: {$ref: "#/components/schemas/Totals"}}
        next: {type: string}
    Flexitime:
      type: object
      required: [date, zone, complete, outstanding, folds_pending, employees]
      properties:
        date: {type: string, format: date}
        zone: {type: string}
        complete: {$ref: "#/components/schemas/Complete"}
        complete_until: {$ref: "#/components/schemas/LocalTime"}
        complete_until_apart_from_outstanding: {$ref: "#/components/schemas/LocalTime"}
        outstanding: {type: array, items: {$ref: "#/components/schemas/Source"}}
        more_outstanding: {type: integer}
        folds_pending: {type: boolean, description: Days may be missing or out of date. Repeat the request.}
        employees: {type: array, items: {$ref: "#/components/schemas/Balance"}}
        entries: {type: array, description: In seconds., items: {$ref: "#/components/schemas/StatementLine"}}
        next: {type: string}
    Balance:
      type: object
      required: [employee, name, from, opening_seconds, adjusted_seconds, uncounted_days]
      properties:
        employee: {$ref: "#/components/schemas/EmployeeID"}
        name: {type: string}
        team: {type: string}
        from: {type: string, format: date}
        opening_seconds: {type: integer, description: "The balance at the start of `from`."}
        balance_seconds: {type: integer, description: "Missing if retention or an erasure has removed days since `from`."}
        adjusted_seconds: {type: integer, description: The part of the balance that comes from adjustments.}
        uncounted_days: {type: integer, description: Days left out because they are provisional or not known yet.}
