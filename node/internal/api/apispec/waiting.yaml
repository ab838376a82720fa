paths:
  /v1/waiting-time:
    get:
      operationId: listWaitingTime
      tags: [Corrections]
      summary: Days whose time outside the shifts waits for approval
      description: |
        The days that are marked `unapproved_time`, by date and employee. Each is calculated afresh, so a day that has just been
        decided is left out, and a page may be short. The manager of a team reads that team's days.
      parameters:
        - name: from
          in: query
          description: The first work date, at most 371 dates before `to`. By default the last 62 dates and all open runs are covered.
          schema: {type: string, format: date}
        - {name: to, in: query, description: The last work date; tomorrow by default., schema: {type: string, format: date}}
        - {$ref: "#/components/parameters/Team"}
        - {$ref: "#/components/parameters/SiteFilter"}
        - name: minutes
          in: query
          description: 1 also lists the days of open runs that have too few minutes to be marked.
          schema: {type: integer, enum: [1]}
        - name: managed
          in: query
          description: 1 keeps the manager of a team to that team, even if she has payroll access.
          schema: {type: integer, enum: [1]}
        - {$ref: "#/components/parameters/Cursor"}
        - {name: limit, in: query, description: Days per page., schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: A page of days.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/WaitingTime"}
        "304": {$ref: "#/components/responses/NotModified"}
        default: {$ref: "#/components/responses/Refused"}
  /v1/waiting-time/sum:
    get:
      operationId: sumWaitingTime
      tags: [Corrections]
      summary: How much time waits for approval
      description: The sum of all pages of `/v1/waiting-time`, for at most 155,000 days.
      parameters:
        - {name: from, in: query, description: "As in `/v1/waiting-time`.", schema: {type: string, format: date}}
        - {name: to, in: query, description: "As in `/v1/waiting-time`.", schema: {type: string, format: date}}
        - {$ref: "#/components/parameters/Team"}
        - {$ref: "#/components/parameters/SiteFilter"}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: The sum.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/WaitingSum"}
        "304": {$ref: "#/components/responses/NotModified"}
        default: {$ref: "#/components/responses/Refused"}
  /v1/waiting-time/decisions:
    post:
      operationId: decideWaitingTime
      tags: [Corrections]
      summary: Approve or decline the time of up to 1,000 days
      description: |
        Decides all undecided time of each day that still has the given `version`, and lists the other days. It stores the same
        notes as `POST /v1/corrections`, 50 days in each transaction. After a failure some days may be decided, so repeat the
        request with the same `id`. Those days then count as `decided` again, and nothing is stored twice.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/TimeDecision"}
      responses:
        "200":
          description: Every day is either decided or listed.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DecidedTime"}
        default: {$ref: "#/components/responses/Refused"}
components:
  schemas:
    WaitingDates:
      type: object
      description: Completeness is stated as in `/v1/totals`.
      required: [from, to, complete, outstanding, settled]
      properties:
        from: {type: string, format: date}
        to: {type: string, format: date}
        complete: {$ref: "#/components/schemas/Complete"}
        complete_until: {$ref: "#/components/schemas/LocalTime"}
        complete_until_apart_from_outstanding: {$ref: "#/components/schemas/LocalTime"}
        outstanding: {type: array, maxItems: 20, items: {$ref: "#/components/schemas/Source"}}
        more_outstanding: {type: integer}
        settled: {type: boolean, description: False if a recent change may not have reached the days yet. Ask again.}
    WaitingSum:
      allOf:
        - {$ref: "#/components/schemas/WaitingDates"}
        - type: object
          required: [days, waiting_seconds]
          properties:
            days: {type: integer}
            waiting_seconds: {$ref: "#/components/schemas/WaitingSeconds"}
    WaitingSeconds:
      type: integer
      description: |
        The time outside the shifts that waits for approval on days that are marked `unapproved_time`. Unlike `unapproved_seconds`,
        it leaves out the few minutes of other days, and it follows decisions that were made after a period was closed.
    WaitingTime:
      allOf:
        - {$ref: "#/components/schemas/WaitingDates"}
        - type: object
          required: [days]
          properties:
            days: {type: array, maxItems: 1000, items: {$ref: "#/components/schemas/WaitingDay"}}
            next: {type: string}
    WaitingDay:
      type: object
      required: [employee, date, version, unapproved_seconds, waiting_seconds, pays_seconds, spans, sessions, may]
      properties:
        employee: {$ref: "#/components/schemas/EmployeeID"}
        name: {type: string}
        team: {type: string}
        date: {type: string, format: date}
        version: {type: string, description: "Identifies the day's punches, its doubts, and which of its time is decided."}
        unapproved_seconds: {type: integer, description: All time that nobody has decided.}
        waiting_seconds: {$ref: "#/components/schemas/WaitingSeconds"}
        pays_seconds: {type: integer, description: "By how much an approval would raise the worked hours, after breaks and rounding."}
        spans:
          type: array
          description: The undecided time, with the offset of the person's zone.
          items:
            type: object
            required: [from, until]
            properties:
              from: {type: string, format: date-time}
              until: {type: string, format: date-time}
        sessions:
          type: array
          items:
            type: object
            properties:
              in: {type: string, format: date-time}
              out: {type: string, format: date-time, description: Missing if nobody clocked out.}
        doubts: {type: array, description: The day's marks that say that a punch is missing or may be wrong., items: {type: string}}
        requested: {type: boolean, description: A request about this time is undecided. Decide that request instead.}
        may: {$ref: "#/components/schemas/Deeds"}
    TimeDecision:
      type: object
      additionalProperties: false
      required: [id, decision, reason, days]
      properties:
        id: {$ref: "#/components/schemas/PunchID"}
        decision: {type: string, enum: [approved, declined]}
        reason: {type: string, minLength: 1, maxLength: 500}
        days:
          type: array
          minItems: 1
          maxItems: 1000
          items:
            type: object
            additionalProperties: false
            required: [employee, date, version]
            properties:
              employee: {$ref: "#/components/schemas/EmployeeID"}
              date: {type: string, format: date}
              version: {type: string}
    DecidedTime:
      type: object
      required: [decided, left_out]
      properties:
        decided: {type: integer}
        left_out:
          type: array
          items:
            type: object
            required: [employee, date, reason]
            properties:
              employee: {type: string}
              date: {type: string, format: date}
              reason:
                type: string
                enum: [changed, requested, own, forbidden, nothing_waits]
                description: |
                  `changed`: the day has another version, for example because a colleague has decided it. `requested`: a request
                  about this time is undecided. `own`: it is the caller's own time, and the company does not allow `self_approval`.
                  `forbidden`: the caller does not manage the person. `nothing_waits`: the day has no undecided time.
