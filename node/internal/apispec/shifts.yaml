paths:
  /v1/shifts:
    get:
      operationId: readShifts
      tags: [attendance]
      summary: Planned shifts
      description: |
        Lists the shifts that people are expected to work after holidays, absences and employment dates, in the order of
        their ids. Shifts are computed from the current roster, for at most 62 past or future dates. Employees read their
        own, and the manager of a team reads that team's. The route is unavailable while the company moves between regions.
      parameters:
        - {name: from, in: query, description: The first work date; today by default., schema: {type: string, format: date}}
        - {name: to, in: query, description: The last work date; 13 days after the first by default., schema: {type: string, format: date}}
        - {name: employee, in: query, description: Only this employee., schema: {$ref: "#/components/schemas/EmployeeID"}}
        - {$ref: "#/components/parameters/Team"}
        - {$ref: "#/components/parameters/Site"}
        - {$ref: "#/components/parameters/Cursor"}
        - {name: limit, in: query, description: People per page., schema: {type: integer, minimum: 1, maximum: 200, default: 100}}
        - {$ref: "#/components/parameters/Fresh"}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: A page of people, each with an entry for every date.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Rota"}
        "304": {$ref: "#/components/responses/NotModified"}
        default: {$ref: "#/components/responses/Refused"}
    post:
      operationId: changeShifts
      tags: [attendance]
      summary: Add, change, remove or swap shifts
      description: |
        Applies all changes or none, within a span of 62 dates. Each change states its result, so a retry is harmless.
        To swap, give each person the other's `planned` shift. The manager of a team plans that team.
      parameters:
        - {name: rebuild, in: query, description: Allows changes before today., schema: {type: string, enum: ["1"]}}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [changes]
              properties:
                changes: {type: array, minItems: 1, maxItems: 100, items: {$ref: "#/components/schemas/ShiftChange"}}
      responses:
        "204": {description: "Saved, now or by an earlier attempt."}
        default: {$ref: "#/components/responses/Refused"}
  /v1/shifts/copy:
    post:
      operationId: copyShifts
      tags: [attendance]
      summary: Copy last week
      description: |
        Gives each of seven dates the planned shift or day off of a week earlier. It skips dates outside the employment,
        dates with an absence, holidays on which the business is closed, and past dates unless `rebuild` is set.
      parameters:
        - {name: rebuild, in: query, description: Allows changes before today., schema: {type: string, enum: ["1"]}}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [employees, week]
              properties:
                employees: {type: array, minItems: 1, maxItems: 100, items: {$ref: "#/components/schemas/EmployeeID"}}
                week: {type: string, format: date, description: The first date to overwrite.}
      responses:
        "204": {description: "Saved, now or by an earlier attempt."}
        default: {$ref: "#/components/responses/Refused"}
  /v1/shifts/pattern:
    post:
      operationId: assignPattern
      tags: [attendance]
      summary: Assign a work pattern to several people
      description: |
        Changed shifts and assignments from later dates stay as they are.
      parameters:
        - {name: rebuild, in: query, description: Allows changes before today., schema: {type: string, enum: ["1"]}}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [employees, schedule, from]
              properties:
                employees: {type: array, minItems: 1, maxItems: 100, items: {$ref: "#/components/schemas/EmployeeID"}}
                schedule: {type: string, description: An empty name ends the pattern.}
                from: {type: string, format: date}
      responses:
        "204": {description: "Saved, now or by an earlier attempt."}
        default: {$ref: "#/components/responses/Refused"}
  /v1/shifts.ics:
    get:
      operationId: readCalendar
      tags: [attendance]
      summary: Shifts as an iCalendar feed
      description: |
        Has the times of one person's shifts from 14 days ago to 90 days ahead. A wrong or ended link gets 404.
      security: []
      parameters:
        - {name: company, in: query, required: true, schema: {type: string}}
        - {name: employee, in: query, required: true, schema: {type: string}}
        - {name: key, in: query, required: true, schema: {type: string}}
        - {name: language, in: query, description: "Of the events' title: en, de, es or ar.", schema: {type: string, default: en}}
      responses:
        "200":
          description: The calendar.
          content:
            text/calendar:
              schema: {type: string}
        default: {$ref: "#/components/responses/Refused"}
  /v1/me/calendar:
    get:
      operationId: readCalendarLink
      tags: [attendance]
      summary: Whether the caller has a calendar link
      responses:
        "200":
          description: The link itself cannot be read back.
          content:
            application/json:
              schema: {type: object, required: [active], properties: {active: {type: boolean}}}
        default: {$ref: "#/components/responses/Refused"}
    put:
      operationId: setCalendarLink
      tags: [attendance]
      summary: Make a calendar link
      description: |
        Replaces the earlier link. Only a hash of the key is stored. The link ends when the person leaves or is signed out
        everywhere.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [key]
              properties:
                key: {type: string, pattern: "^[0-9a-fA-F]{64}$", description: 32 new random bytes.}
      responses:
        "200":
          description: The path and query of the feed.
          content:
            application/json:
              schema: {type: object, required: [path], properties: {path: {type: string}}}
        default: {$ref: "#/components/responses/Refused"}
    delete:
      operationId: endCalendarLink
      tags: [attendance]
      summary: End the calendar link
      responses:
        "204": {description: The caller has no link.}
        default: {$ref: "#/components/responses/Refused"}
components:
  schemas:
    ShiftChange:
      type: object
      description: Has exactly one of shift, off and reset.
      required: [employee, date]
      properties:
        employee: {$ref: "#/components/schemas/EmployeeID"}
        date: {type: string, format: date, description: The date on which the shift starts.}
        shift: {$ref: "#/components/schemas/Shift"}
        "off": {type: boolean, description: Makes it a day off.}
        reset: {type: boolean, description: Returns to the work pattern.}
        if_version: {type: string, description: "The day's version as read. If someone has since planned something else, the response is 409."}
    Rota:
      type: object
      required: [from, to, employees]
      properties:
        from: {type: string, format: date}
        to: {type: string, format: date}
        employees: {type: array, maxItems: 200, items: {$ref: "#/components/schemas/RotaRow"}}
        next: {type: string}
    RotaRow:
      type: object
      required: [employee, days]
      properties:
        employee: {$ref: "#/components/schemas/EmployeeID"}
        name: {type: string}
        team: {type: string}
        rostered: {type: boolean, description: False for an id that has only punches. It cannot be planned.}
        days: {type: array, maxItems: 62, items: {$ref: "#/components/schemas/RotaDay"}}
    RotaDay:
      type: object
      required: [date, zone, employed, shifts, target_seconds, version]
      description: "`planned` has the shifts that start on the date. `shifts` lists each one expected on that work date."
      properties:
        date: {type: string, format: date}
        zone: {type: string, description: The employee's time zone.}
        employed: {type: boolean}
        shifts: {type: array, items: {$ref: "#/components/schemas/PlannedShift"}}
        target_seconds: {type: integer}
        holiday: {type: string}
        absences: {type: array, items: {$ref: "#/components/schemas/DayAbsence"}}
        planned: {$ref: "#/components/schemas/Shift"}
        work_date: {type: string, format: date, description: "Where `planned` counts, if on another date. That date's holiday and time off apply."}
        cancelled: {type: boolean, description: "A holiday takes off all or part of `planned`. Saving a shift, even the same, makes it stand."}
        pattern: {type: string, description: The assigned work pattern.}
        changed: {type: boolean, description: The date does not follow the pattern.}
        version: {type: string, description: Identifies the planned shift.}
        warnings:
          type: array
          items:
            type: object
            required: [kind]
            properties:
              kind: {type: string, enum: [short_rest, overlap, leave]}
              seconds: {type: integer, description: The length of the rest or overlap.}
