paths:
  /v1/days:
    get:
      operationId: readBoard
      tags: [Days]
      summary: The board of a date
      description: |
        Who is in, who is late, and how many employees have each status. Employees come in the order of their ids. The
        counts are of the whole company or of a team, whatever the page holds, and may be some seconds older than the
        page. An employee without a derived day has the status `not_known_yet` and `folded` false. `counts` leaves such
        employees out: `not_folded` counts them. A filter by status does not find them either. With `team`
        the page has employees of the roster alone. People with the status `not_employed` are listed and counted only if `status`
        asks for them, so a page with `next` can be short or empty.
      parameters:
        - name: date
          in: query
          description: The work date; today in the company's zone by default.
          schema: {type: string, format: date}
        - name: status
          in: query
          description: Only employees with this status.
          schema: {$ref: "#/components/schemas/DayStatus"}
        - name: late
          in: query
          description: Only employees who came late. Their status is `working` while they are in.
          schema: {type: string, enum: ["1"]}
        - name: exceptions
          in: query
          description: Only employees whose day has an exception.
          schema: {type: string, enum: ["1"]}
        - name: unknown
          in: query
          description: Only employees with a day who are not in the roster.
          schema: {type: string, enum: ["1"]}
        - {$ref: "#/components/parameters/Team"}
        - {$ref: "#/components/parameters/SiteFilter"}
        - name: search
          in: query
          description: Only employees whose name or id contains this text, in any case.
          schema: {type: string, maxLength: 200}
        - {$ref: "#/components/parameters/Cursor"}
        - name: limit
          in: query
          description: Most employees in the answer; 100 by default.
          schema: {type: integer, minimum: 1, maximum: 500}
        - {$ref: "#/components/parameters/Fresh"}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: A page of the board.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Served-By: {$ref: "#/components/headers/ServedBy"}
            Age: {$ref: "#/components/headers/Age"}
            ETag: {$ref: "#/components/headers/ETag"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Board"}
        "304": {$ref: "#/components/responses/NotModified"}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/UnknownCompany"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /v1/days/events:
    get:
      operationId: watchBoard
      tags: [Days]
      summary: Hear when the board changes
      description: |
        Server-sent events. Each one says that days, corrections or periods of the company have changed, and holds the
        number of the latest change. Read the board then. Its answer may be some seconds older than the event: see `Age`.
        The first event comes at once. A comment comes at least every 6 s. The stream ends after four to five minutes, and
        when the node stops. Any node continues it after `Last-Event-ID`, and nothing is missed. A node lets 200 callers of
        a company and 2,000 in all wait, and answers others 503. At level 3 of degradation there are no events.
      parameters:
        - name: Last-Event-ID
          in: header
          description: The id of the latest event that the caller has. The next event has a later one.
          schema: {type: integer, format: int64, minimum: 0}
      responses:
        "200":
          description: The events.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Served-By: {$ref: "#/components/headers/ServedBy"}
          content:
            text/event-stream:
              schema: {type: string}
              example: "id: 4711\ndata: {\"last\":4711}\n\n"
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /v1/sources:
    get:
      operationId: readSources
      tags: [Devices]
      summary: What is outstanding
      description: |
        Every source of punches, up to when its punches have arrived, and which sources hold the date back. At most 10,000
        sources are read.
      parameters:
        - name: date
          in: query
          description: The work date; today in the company's zone by default.
          schema: {type: string, format: date}
        - {$ref: "#/components/parameters/Fresh"}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: The sources in the order of their names.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Served-By: {$ref: "#/components/headers/ServedBy"}
            Age: {$ref: "#/components/headers/Age"}
            ETag: {$ref: "#/components/headers/ETag"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Sources"}
        "304": {$ref: "#/components/responses/NotModified"}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/UnknownCompany"}
        "503": {$ref: "#/components/responses/Unavailable"}
components:
  schemas:
    Board:
      type: object
      required: [date, zone, complete, outstanding, counts, not_folded, total, employees]
      properties:
        date: {type: string, format: date}
        zone: {type: string}
        behind_since:
          allOf: [{$ref: "#/components/schemas/LocalTime"}]
          description: |
            The company has been moving to another region since this time, and the board lacks the punches since then. During a
            move, only today's and yesterday's boards of up to 2,000 people are current, and the source `company-move` is outstanding.
        complete_until:
          allOf: [{$ref: "#/components/schemas/LocalTime"}]
          description: All punches up to this time have arrived from every source. Without sources it follows the clock.
        complete: {$ref: "#/components/schemas/SourcesComplete"}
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
        counts:
          type: object
          description: Employees by status; a status without employees is missing.
          additionalProperties: {type: integer, minimum: 0}
        late: {type: integer, minimum: 0, description: Employees of any status who came late.}
        not_folded: {type: integer, minimum: 0, description: Employees of the roster whose day is not derived yet.}
        total: {type: integer, minimum: 0}
        employees:
          type: array
          maxItems: 500
          items:
            type: object
            required: [employee, rostered, status, worked_seconds, late_seconds, folded]
            properties:
              employee: {$ref: "#/components/schemas/EmployeeID"}
              name: {type: string}
              team: {type: string}
              site: {type: string, description: The site of the employee's day.}
              zone: {type: string, description: The time zone of the employee's day.}
              rostered: {type: boolean, description: Whether the roster has the employee.}
              status: {$ref: "#/components/schemas/DayStatus"}
              marks: {type: array, items: {type: string}}
              exceptions: {type: array, description: The most urgent first., items: {$ref: "#/components/schemas/GridException"}}
              job: {type: string, description: "The latest job, or before the first punch that of the first shift."}
              since: {type: string, format: date-time, description: Begin of the first session.}
              until: {type: string, format: date-time, description: End of the last session; missing while the employee is in.}
              shift: {type: string, format: date-time, description: When the first shift begins.}
              next_shift: {type: string, format: date-time, description: When someone who has clocked out is due back.}
              standby: {type: array, items: {$ref: "#/components/schemas/PlannedShift"}, description: The standby shifts that start on the date.}
              worked_seconds: {type: integer}
              running:
                type: object
                description: The open session, which `worked_seconds` leaves out. Break rules apply only once it ends.
                required: [since, seconds]
                properties:
                  since: {type: string, format: date-time, description: When the current stretch of work or the current break began.}
                  seconds: {type: integer, description: "Work in this session before `since`, without breaks."}
              late_seconds: {type: integer}
              silent:
                type: array
                items: {type: string}
                description: With `not_known_yet`, the outstanding sources of the whole company.
              folded: {type: boolean, description: Whether the day has been derived.}
              revision: {type: integer, minimum: 1}
        next: {type: string}
    Sources:
      type: object
      required: [date, zone, complete, outstanding, sources]
      properties:
        date: {type: string, format: date}
        zone: {type: string}
        complete_until:
          allOf: [{$ref: "#/components/schemas/LocalTime"}]
          description: All punches up to this time have arrived from every source. Without sources it follows the clock.
        complete: {$ref: "#/components/schemas/SourcesComplete"}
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
        sources: {type: array, items: {$ref: "#/components/schemas/Source"}}
