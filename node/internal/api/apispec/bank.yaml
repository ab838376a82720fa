paths:
  /v1/overtime-bank:
    get:
      operationId: readOvertimeBank
      tags: [Leave]
      summary: Accounts of overtime that has become time off
      description: |
        Lists the accounts in the order of their employees' ids, and none if the company has no `overtime_bank`. Employees read
        their own. A correction of a closed day counts on its work date. The payouts are those that the payroll export of the same
        dates adds to its overtime. A node serves two such requests at once for a caller and eight for a company.
      parameters:
        - {name: from, in: query, description: The first date; the start of the month before `to` by default., schema: {type: string, format: date}}
        - {name: to, in: query, description: "The last date; today by default, and at most.", schema: {type: string, format: date}}
        - {name: employee, in: query, description: "Only this employee, with `lines` and `amounts`.", schema: {type: string, maxLength: 200}}
        - {$ref: "#/components/parameters/Team"}
        - {$ref: "#/components/parameters/SiteFilter"}
        - {$ref: "#/components/parameters/Cursor"}
        - {name: limit, in: query, description: Most employees in the answer; 100 by default., schema: {type: integer, minimum: 1, maximum: 100}}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: A page of accounts.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/BankAccounts"}
        "304": {$ref: "#/components/responses/NotModified"}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/UnknownCompany"}
        "503": {$ref: "#/components/responses/Unavailable"}
components:
  schemas:
    OvertimeBank:
      type: object
      additionalProperties: false
      description: |
        On which kinds of day overtime becomes time off. On a kind without a rule it is paid. Once a company has a bank, one version
        of its settings must keep it; to stop banking, set the kinds of day to null.
      required: [months]
      properties:
        months: {type: integer, minimum: 1, maximum: 36, description: How long banked hours can be taken. What is left then is paid.}
        working_days: {$ref: "#/components/schemas/BankRule"}
        rest_days: {$ref: "#/components/schemas/BankRule"}
        holidays: {$ref: "#/components/schemas/BankRule"}
    BankRule:
      type: object
      additionalProperties: false
      required: [ratio]
      properties:
        ratio: {type: number, minimum: 1, maximum: 10, description: The hours off for each hour of overtime.}
        on_request: {type: boolean, description: Only time with an accepted request whose `source` is `requested-time-off` is banked.}
    Banked:
      type: object
      description: Overtime that has become time off. It is in no share and in no figure of overtime.
      required: [ratio, months, seconds, rounded_seconds, time_off_seconds]
      properties:
        site: {type: string}
        job: {type: string}
        multiplier: {type: number, description: The rate at which it is paid if it is not taken. Missing for overtime without tiers.}
        ratio: {type: number}
        months: {type: integer}
        seconds: {type: integer}
        rounded_seconds: {type: integer}
        time_off_seconds: {type: integer, description: The rounded seconds times the ratio.}
    OvertimeByDay:
      type: object
      description: Rounded overtime, paid or banked, by kind of day. Only days under `overtime_bank` or `overtime_requests` have it.
      required: [working_day_seconds, rest_day_seconds, holiday_seconds]
      properties:
        working_day_seconds: {type: integer}
        rest_day_seconds: {type: integer}
        holiday_seconds: {type: integer}
    BankOrigin:
      type: object
      description: The work from which banked hours come.
      required: [date, expires, ratio]
      properties:
        date: {type: string, format: date}
        expires: {type: string, format: date, description: The last date on which they can be taken.}
        multiplier: {type: number}
        ratio: {type: number}
        site: {type: string}
        job: {type: string}
    BankAmount:
      allOf:
        - {$ref: "#/components/schemas/BankOrigin"}
        - type: object
          required: [earned_seconds, taken_seconds, paid_out_seconds, left_seconds]
          properties:
            earned_seconds: {type: integer, description: "Seconds of time off, like the other three, which add up to it."}
            taken_seconds: {type: integer, description: "Includes what manual entries have removed, and negative balances that it has repaid."}
            paid_out_seconds: {type: integer}
            left_seconds: {type: integer}
    BankPayout:
      type: object
      required: [date, of, reason, time_off_seconds, seconds]
      properties:
        date: {type: string, format: date, description: Selects the pay run.}
        of: {$ref: "#/components/schemas/BankOrigin"}
        reason: {type: string, enum: [expired, leaving, entry]}
        entry: {$ref: "#/components/schemas/PunchID"}
        time_off_seconds: {type: integer, description: What leaves the account.}
        seconds: {type: integer, description: "The overtime that had earned it, which is paid at the multiplier."}
    BankLine:
      type: object
      required: [date, type, seconds, balance_seconds]
      properties:
        date: {type: string, format: date}
        type: {type: string, description: "`day`, `manual`, `use`, `payout` or `expiry`. What expires is paid."}
        seconds: {type: integer}
        balance_seconds: {type: integer, description: After this line.}
        id: {$ref: "#/components/schemas/PunchID"}
        reason: {type: string}
        booked_on: {type: string, format: date, description: Marks a correction of a closed day. The pay run of this date has it.}
        settled: {type: boolean, description: "Marks hours that stay in the account after a change of their day, because they had been used."}
    BankAccount:
      type: object
      description: In seconds of time off. Opening, earned and manual add up to taken, paid out and the balance.
      required: [employee, name, opening_seconds, earned_seconds, manual_seconds, taken_seconds, paid_out_seconds, balance_seconds, payouts]
      properties:
        employee: {type: string}
        name: {type: string}
        team: {type: string}
        opening_seconds: {type: integer}
        earned_seconds: {type: integer}
        manual_seconds: {type: integer}
        taken_seconds: {type: integer}
        paid_out_seconds: {type: integer}
        balance_seconds: {type: integer, description: "Negative if more was taken or paid out than earned, which no export deducts."}
        payouts: {type: array, items: {$ref: "#/components/schemas/BankPayout"}}
        lines: {type: array, items: {$ref: "#/components/schemas/BankLine"}}
        amounts: {type: array, description: "Those that are left, and those earned on these dates.", items: {$ref: "#/components/schemas/BankAmount"}}
    BankAccounts:
      type: object
      required: [from, to, complete, outstanding, employees]
      properties:
        from: {type: string, format: date}
        to: {type: string, format: date}
        complete: {$ref: "#/components/schemas/SourcesComplete"}
        complete_until: {$ref: "#/components/schemas/LocalTime"}
        complete_until_apart_from_outstanding: {$ref: "#/components/schemas/LocalTime"}
        outstanding: {type: array, items: {$ref: "#/components/schemas/Source"}}
        more_outstanding: {type: integer}
        employees: {type: array, items: {$ref: "#/components/schemas/BankAccount"}}
        next: {type: string}
