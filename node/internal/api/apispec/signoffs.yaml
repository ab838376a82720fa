paths:
  /v1/pay-runs/sign-offs:
    get:
      operationId: listSignOffs
      tags: [Payroll]
      summary: Whose hours in a run are signed off
      description: |
        Lists everyone with a shift, a punch, paid time off or an adjustment in the run, ordered by id. A page may be short, or
        empty, and still have a `next`. A closed run keeps the states that it had at its closing. Missing sign-offs are advice:
        they do not prevent a closing. For managers, who read the people whom they manage, `payroll` and operators.
      parameters:
        - {name: date, in: query, description: Any date of the run; today by default., schema: {type: string, format: date}}
        - {$ref: "#/components/parameters/Team"}
        - {$ref: "#/components/parameters/SiteFilter"}
        - {name: limit, in: query, description: People per page., schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {$ref: "#/components/parameters/Cursor"}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: A page of people.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SignOffs"}
        "304": {$ref: "#/components/responses/NotModified"}
        default: {$ref: "#/components/responses/Refused"}
    post:
      operationId: signOff
      tags: [Payroll]
      summary: Sign off people's hours in a run
      description: |
        Signs off all of the people or none. The status is 409 with the field `version` if somebody's hours have changed since
        they were read, with `date` if the run is closed or has not begun, and with `sign_off` if the company has not turned that
        on. It is 503 while recent changes are still being calculated. A sign-off that still holds keeps its signer and time.
        For managers of these people, and operators. Signing off one's own hours needs the company's setting `self_approval`.
      parameters:
        - {name: date, in: query, description: Any date of the run; today by default., schema: {type: string, format: date}}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [employees]
              properties:
                employees:
                  type: array
                  minItems: 1
                  maxItems: 1000
                  items:
                    type: object
                    required: [employee, version]
                    properties:
                      employee: {$ref: "#/components/schemas/EmployeeID"}
                      version: {$ref: "#/components/schemas/SignOffVersion"}
      responses:
        "204": {description: The people are signed off.}
        default: {$ref: "#/components/responses/Refused"}
  /v1/pay-runs/sign-offs/withdraw:
    post:
      operationId: withdrawSignOffs
      tags: [Payroll]
      summary: Withdraw sign-offs
      description: |
        Whoever may sign off a person may withdraw that person's sign-off until the run is closed, even if a colleague made it.
      parameters:
        - {name: date, in: query, description: Any date of the run; today by default., schema: {type: string, format: date}}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [employees]
              properties:
                employees: {type: array, minItems: 1, maxItems: 1000, items: {$ref: "#/components/schemas/EmployeeID"}}
      responses:
        "204": {description: None of the people is signed off.}
        default: {$ref: "#/components/responses/Refused"}
components:
  schemas:
    SignOffVersion:
      type: string
      pattern: "^[A-Za-z0-9_-]{0,16}$"
      description: Identifies a person's punches, shifts, hours and adjustments in the run. It is empty if all of them were removed.
    SignOffs:
      type: object
      required: [run, settled, employees]
      properties:
        run: {$ref: "#/components/schemas/PayRun"}
        settled: {type: boolean, description: "False if the days could not be brought up to date in time, so that a state may be out of date. Ask again."}
        employees: {type: array, maxItems: 1000, items: {$ref: "#/components/schemas/SignOff"}}
        next: {type: string}
    SignOff:
      type: object
      required: [employee, state, version, total_seconds, overtime_seconds]
      properties:
        employee: {type: string}
        name: {type: string}
        team: {type: string, description: The person's present team.}
        state: {type: string, enum: [unsigned, signed, changed], description: "`changed` means that the hours are no longer those that were signed off."}
        version: {$ref: "#/components/schemas/SignOffVersion"}
        total_seconds: {type: integer, description: Worked time after rounding.}
        overtime_seconds: {type: integer, description: The part of the total that is overtime.}
        adjustment_seconds: {type: integer, description: Worked time of closed periods that the run pays on top of the total.}
        standby_seconds: {type: integer, description: The length of standby shifts. Not part of the total.}
        unapproved_seconds: {type: integer, description: Time outside the shifts that waits for approval. Not part of the total.}
        waiting_seconds: {$ref: "#/components/schemas/WaitingSeconds"}
        own: {type: boolean, description: "These are the caller's own hours, which someone else must sign off."}
        signed_by: {type: string, description: Absent if the state is `unsigned`.}
        signed_by_name: {type: string, description: "With a sponsor it has both names, as in `Olga (via Mia)`."}
        sponsor: {type: string, description: "The manager who made the signer's sign-in code, and so could have used it herself."}
        signed_at: {type: string, format: date-time}
        may: {$ref: "#/components/schemas/Deeds"}
