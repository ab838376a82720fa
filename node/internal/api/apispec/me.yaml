paths:
  /v1/me:
    get:
      operationId: readMe
      tags: [Self-service]
      summary: One's own days and totals
      parameters:
        - {$ref: "#/components/parameters/FromDate"}
        - {$ref: "#/components/parameters/ToDate"}
        - {$ref: "#/components/parameters/Fresh"}
        - name: overtime_from
          in: query
          description: With `overtime_until`, asks for `time_off_allowed`. Both are written like the times of a correction.
          schema: {type: string, maxLength: 200}
        - name: overtime_until
          in: query
          description: The end of the overtime that begins at `overtime_from`.
          schema: {type: string, maxLength: 200}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: The days in order, and their sums.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Served-By: {$ref: "#/components/headers/ServedBy"}
            Age: {$ref: "#/components/headers/Age"}
            ETag: {$ref: "#/components/headers/ETag"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Me"}
        "304": {$ref: "#/components/responses/NotModified"}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/UnknownCompany"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /v1/me/visit:
    get:
      operationId: readVisit
      tags: [Self-service]
      summary: What a phone shows when it opens
      description: The response leaves out the days, the plan and the regions that the caller already has.
      parameters:
        - name: have
          in: query
          description: |
            The `versions` of the last response, as `name:version` separated by commas. A day, `plan` or `regions` without
            a version is left out in any case. With the name `older_punches`, `latest_punches` covers only the last
            28 hours, which is enough for a caller that takes the earlier punches from `days`. Unknown names are ignored.
          schema: {type: string, maxLength: 1000}
      responses:
        "200":
          description: The last 7 days, and what lies ahead.
          headers:
            Punchclock-Pages:
              description: |
                An opaque version of the web pages of the node that was called. The clock-in page fetches a new version of
                itself if this differs from its own.
              schema: {type: string, minLength: 1}
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Served-By: {$ref: "#/components/headers/ServedBy"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Visit"}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/UnknownCompany"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /v1/me/punches/{id}/place:
    parameters:
      - name: id
        in: path
        required: true
        description: A punch that the caller has sent for herself, and that has a receipt.
        schema: {$ref: "#/components/schemas/PunchID"}
    put:
      operationId: addPlace
      tags: [Self-service]
      summary: Say where a punch was made, after the punch
      description: For a position that comes late. The first place of a punch stands.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewPlace"}
            example: {verdict: near, distance_meters: 40}
      responses:
        "200":
          description: The place that the punch already had.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Place"}
        "201":
          description: The place is stored.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Place"}
        default: {$ref: "#/components/responses/Refused"}
  /v1/me/code-keys:
    get:
      operationId: readCodeKeys
      tags: [Devices]
      summary: The keys of the codes for kiosks
      description: |
        An employee who has no badge shows a code to the kiosk. It is `PC.EMPLOYEE.CODE`. CODE is the first 12 digits, in
        upper-case hexadecimal, of the HMAC-SHA256 of `EMPLOYEE STEP` under the key of the week as text. STEP is the number of
        half minutes since 1970. A kiosk takes codes of a minute before and after its own time.
      responses:
        "200":
          description: The keys.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Served-By: {$ref: "#/components/headers/ServedBy"}
          content:
            application/json:
              schema:
                type: object
                required: [employee, code_keys]
                properties:
                  employee: {$ref: "#/components/schemas/EmployeeID"}
                  code_keys: {$ref: "#/components/schemas/CodeKeys"}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "503": {$ref: "#/components/responses/Unavailable"}
components:
  schemas:
    Visit:
      type: object
      required: [zone, roles, company, complete, outstanding, latest_punches, requests, versions, days]
      properties:
        name: {type: string}
        zone: {type: string, description: "The employee's time zone, or that of her site."}
        roles: {type: array, items: {$ref: "#/components/schemas/HeldRole"}}
        managed_team: {type: string, description: The team to which a manager is limited.}
        company:
          type: object
          required: [name, week_start, longest_session_minutes]
          properties:
            name: {type: string}
            week_start: {type: string, enum: [monday, tuesday, wednesday, thursday, friday, saturday, sunday]}
            longest_session_minutes: {type: integer}
            shows_rota: {type: boolean, description: "The company publishes or shares its rota, so `/v1/me/rota` has something to show."}
            no_devices: {type: boolean, description: No kiosk or terminal of the company has reported yet.}
        complete: {$ref: "#/components/schemas/SourcesComplete"}
        complete_until: {$ref: "#/components/schemas/LocalTime"}
        complete_until_apart_from_outstanding: {$ref: "#/components/schemas/LocalTime"}
        outstanding: {type: array, maxItems: 20, items: {$ref: "#/components/schemas/Source"}}
        more_outstanding: {type: integer, minimum: 1}
        latest_punches:
          type: array
          description: As in `/v1/me`.
          maxItems: 20
          items:
            type: object
            required: [id, kind, at]
            properties:
              id: {$ref: "#/components/schemas/PunchID"}
              kind: {$ref: "#/components/schemas/Kind"}
              at: {type: string, format: date-time}
              job: {type: string}
        requests:
          type: array
          description: Some members of the corrections of these days, oldest first.
          items:
            type: object
            required: [id, op, decision]
            properties:
              id: {type: string}
              op: {type: string}
              decision: {type: string}
              kind: {$ref: "#/components/schemas/Kind"}
              target: {type: string}
              at: {type: string, format: date-time}
        versions:
          type: object
          description: Opaque versions of `plan`, `regions`, `flexitime` and each date that has a day. Drop the days of other dates.
          additionalProperties: {type: string}
        days: {type: array, maxItems: 7, items: {$ref: "#/components/schemas/Day"}}
        plan:
          type: array
          description: The shifts from yesterday on. It is sent again before fewer than 28 days remain.
          items:
            type: object
            required: [date, zone, shifts]
            properties:
              date: {type: string, format: date}
              zone: {type: string}
              shifts: {type: array, items: {$ref: "#/components/schemas/PlannedShift"}}
              standby: {type: array, items: {$ref: "#/components/schemas/PlannedShift"}, description: The standby shifts that start on the date.}
              flexible: {type: boolean}
        workplace:
          description: |
            Comes with `plan`: the company's jobs, and the employee's sites and postings on those dates.
          allOf:
            - {$ref: "#/components/schemas/Workplace"}
            - type: object
              properties:
                postings: {type: array, items: {$ref: "#/components/schemas/Posting"}}
        regions:
          type: array
          description: The endpoints of each region.
          items: {type: array, items: {type: string, format: uri}}
        flexitime:
          type: object
          description: The balance of the stored days, for an employee with an account.
          properties:
            balance_seconds: {type: integer}
            unsettled: {type: boolean, description: A past date has no day yet. Read `/v1/flexitime` instead.}
    Me:
      allOf:
        - {$ref: "#/components/schemas/Days"}
        - type: object
          required: [totals, requests]
          properties:
            totals: {$ref: "#/components/schemas/Totals"}
            overtime_requests: {type: boolean, description: "As in today's setting `outside_shift`."}
            only_requested: {type: boolean, description: "As in today's setting `outside_shift`."}
            overtime_bank: {$ref: "#/components/schemas/OvertimeBank"}
            time_off_allowed: {type: boolean, description: Whether a request from `overtime_from` to `overtime_until` may choose time off.}
            latest_punches:
              type: array
              description: |
                The employee's last punches of the past 7 days, oldest first, whatever the span. They include punches by
                badge and punches that no day shows yet. Corrections are not applied.
              maxItems: 20
              items:
                type: object
                required: [id, kind, at]
                properties:
                  id: {$ref: "#/components/schemas/PunchID"}
                  kind: {$ref: "#/components/schemas/Kind"}
                  at: {type: string, format: date-time}
                  job: {type: string}
            requests:
              type: array
              description: The corrections of the employee in the span, with the requests and their decisions.
              items: {$ref: "#/components/schemas/Correction"}
