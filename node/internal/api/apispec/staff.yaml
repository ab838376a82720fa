paths:
  /v1/teams:
    get:
      operationId: listTeams
      tags: [People]
      summary: List teams
      description: The first 5,000 teams by name. For managers, `payroll` and operators. A team's manager sees only that team.
      parameters:
        - {$ref: "#/components/parameters/Fresh"}
      responses:
        "200":
          description: The names of the teams.
          content:
            application/json:
              schema:
                type: object
                required: [teams]
                properties:
                  teams: {type: array, maxItems: 5000, items: {type: string}}
        default: {$ref: "#/components/responses/Refused"}
  /v1/employees:
    get:
      operationId: listEmployees
      tags: [People]
      summary: List and search people
      description: Sorted by name. For managers, `payroll` and operators. A team's manager sees only that team.
      parameters:
        - {name: search, in: query, description: "Part of a name, id or e-mail address.", schema: {type: string, maxLength: 200}}
        - name: state
          in: query
          description: "`active` includes people who start or return later."
          schema: {type: string, enum: [active, left, all], default: active}
        - {$ref: "#/components/parameters/Team"}
        - {$ref: "#/components/parameters/SiteFilter"}
        - {name: cursor, in: query, description: The `next` of the previous page., schema: {type: string}}
        - {name: limit, in: query, description: The size of a page., schema: {type: integer, minimum: 1, maximum: 500, default: 100}}
        - {$ref: "#/components/parameters/Fresh"}
      responses:
        "200":
          description: A page of people, without `employment` and `badges`.
          content:
            application/json:
              schema:
                type: object
                required: [employees]
                properties:
                  employees: {type: array, maxItems: 500, items: {$ref: "#/components/schemas/Employee"}}
                  next: {type: string, description: Missing on the last page.}
        default: {$ref: "#/components/responses/Refused"}
  /v1/employees/{employee}:
    parameters:
      - {name: employee, in: path, required: true, schema: {$ref: "#/components/schemas/EmployeeID"}}
    get:
      operationId: readEmployee
      tags: [People]
      summary: Read a person
      description: For managers, `payroll` and operators. A team's manager gets `not_found` outside that team.
      parameters:
        - {$ref: "#/components/parameters/Fresh"}
      responses:
        "200":
          description: The person.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Employee"}
        default: {$ref: "#/components/responses/Refused"}
    put:
      operationId: editEmployee
      tags: [People]
      summary: Add or change a person
      description: |
        A missing member keeps its value, and an empty text clears it. Repeating a request changes nothing.
        The `field` of a `conflict` says what someone else has: the `email`, or the new id as `employee` or `badge`.
        For managers of the company and operators.
      parameters:
        - {$ref: "#/components/parameters/IfMatch"}
        - name: rebuild
          in: query
          description: 1 accepts another `zone`, or a `from` before today, although the company has past days. The person's days are derived again.
          schema: {type: integer, enum: [1]}
        - name: create
          in: query
          description: 1 adds a person, and never changes an existing one. Without it the person must exist.
          schema: {type: integer, enum: [1]}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/EmployeeEdit"}
      responses:
        "204": {description: Saved.}
        default: {$ref: "#/components/responses/Refused"}
  /v1/employees/{employee}/badges/{badge}:
    parameters:
      - {name: employee, in: path, required: true, schema: {$ref: "#/components/schemas/EmployeeID"}}
      - {name: badge, in: path, required: true, schema: {$ref: "#/components/schemas/EmployeeID"}}
    put:
      operationId: giveBadge
      tags: [People]
      summary: Give a person a badge from now on
      description: |
        Earlier holders keep their punches. The `field` of a `conflict` is `transfer` if someone else holds the badge,
        `earlier` if someone else ever did, and `badge` if it is another employee's id. For managers of the company and operators.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                transfer: {type: boolean, description: Take the badge from its holder.}
                earlier: {type: boolean, description: Also count the punches made before the badge had a holder.}
      responses:
        "204": {description: The person holds the badge.}
        default: {$ref: "#/components/responses/Refused"}
    delete:
      operationId: returnBadge
      tags: [People]
      summary: Take a badge back
      description: The person keeps the punches made so far. For managers of the company and operators.
      responses:
        "204": {description: The person does not hold the badge.}
        default: {$ref: "#/components/responses/Refused"}
components:
  schemas:
    Employee:
      type: object
      required: [employee, name, state, has_pin]
      properties:
        employee: {$ref: "#/components/schemas/EmployeeID"}
        name: {type: string}
        team: {type: string}
        email: {type: string}
        zone: {type: string, description: "The employee's own time zone, if any."}
        state: {type: string, enum: [active, upcoming, left]}
        has_pin: {type: boolean}
        flexitime_from: {type: string, format: date}
        flexitime_seconds: {type: integer, description: The opening balance on `flexitime_from`.}
        employment: {$ref: "#/components/schemas/EmploymentPeriods"}
        badges: {type: array, description: The badges held now., items: {type: string}}
        site: {type: string, description: Today's.}
        jobs: {type: array, description: "Today's, the usual one first.", items: {type: string}}
        postings: {type: array, description: "All in order, if one person is read.", items: {$ref: "#/components/schemas/Posting"}}
        may: {$ref: "#/components/schemas/Deeds"}
    EmployeeEdit:
      type: object
      additionalProperties: false
      properties:
        name: {type: string, minLength: 1, maxLength: 200}
        team: {type: string, maxLength: 200}
        email: {type: string, maxLength: 254}
        zone: {type: string, description: "An IANA name, or empty for the zone of the site or the company. Dates of employment and badges stay the same dates."}
        pin: {type: string, pattern: "^([0-9]{4,12})?$"}
        site: {type: string, description: "An id or a name. It applies from `from` on, and replaces later changes. Only one change may lie ahead."}
        jobs: {type: array, maxItems: 20, description: "Like `site`. The first is the usual one.", items: {type: string}}
        from:
          type: string
          format: date
          description: By default today, or the beginning for a new person and while the company has no punch before today.
        employment: {$ref: "#/components/schemas/EmploymentPeriods"}
    EmploymentPeriods:
      type: array
      description: All periods in order, as dates in the person's time zone. A missing day is an open end.
      minItems: 1
      maxItems: 100
      items:
        type: object
        properties:
          first_day: {type: string, format: date}
          last_day: {type: string, format: date}
