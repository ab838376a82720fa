paths:
  /v1/people:
    get:
      operationId: listPeople
      tags: [Devices]
      summary: Whom a kiosk greets
      description: |
        The employees of the present with the badges that they hold now, in the order of their ids. A kiosk keeps the
        list, so that it greets people while it is offline. A punch never needs it. For kiosks and operators.
      parameters:
        - {$ref: "#/components/parameters/Cursor"}
        - name: limit
          in: query
          description: Most people in the answer; 100 by default.
          schema: {type: integer, minimum: 1, maximum: 2000}
        - {$ref: "#/components/parameters/Fresh"}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: A page of people.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Served-By: {$ref: "#/components/headers/ServedBy"}
            Age: {$ref: "#/components/headers/Age"}
            ETag: {$ref: "#/components/headers/ETag"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/People"}
        "304": {$ref: "#/components/responses/NotModified"}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/UnknownCompany"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /v1/people/{employee}/pin:
    parameters:
      - {$ref: "#/components/parameters/Employee"}
    post:
      operationId: checkPIN
      tags: [Devices]
      summary: Is this the PIN of the employee?
      description: |
        For a person who types a number at a kiosk. An employee without a PIN needs none, and every PIN matches. A node
        takes five wrong PINs of an employee in a minute, and then answers 429. A punch never needs a PIN. For kiosks
        and operators.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [pin]
              properties:
                pin: {type: string}
            example: {pin: "4711"}
      responses:
        "200":
          description: Whether it is.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Served-By: {$ref: "#/components/headers/ServedBy"}
          content:
            application/json:
              schema:
                type: object
                required: [match]
                properties:
                  match: {type: boolean}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/UnknownCompany"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMedia"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /v1/people/{employee}/punches/{id}:
    parameters:
      - {$ref: "#/components/parameters/Employee"}
      - name: id
        in: path
        required: true
        description: A punch of the last 24 hours, made under the employee's id or badge.
        schema: {$ref: "#/components/schemas/PunchID"}
    get:
      operationId: readPunchDirection
      tags: [Devices]
      summary: Did this punch clock the employee in or out?
      description: |
        Applies the company's pairing rules to the corrections and the punches of all devices. A punch that an offline
        device delivers later can change the result. For kiosks and operators.
      responses:
        "200":
          description: How the punch counts. Empty if it neither starts nor ends a session.
          content:
            application/json:
              schema:
                type: object
                properties:
                  counts_as: {type: string, enum: [in, out]}
                  at: {type: string, format: date-time}
                  repeated: {type: boolean, description: "A neighbouring punch, made at `at`, counts instead."}
                  switched: {type: boolean, description: It changed the job of a session that goes on.}
        default: {$ref: "#/components/responses/Refused"}
components:
  schemas:
    People:
      type: object
      required: [zone, people]
      properties:
        zone: {type: string, description: The time zone of the company.}
        site_zone: {type: string, description: "The time zone of the kiosk's site, if it has one."}
        device_name: {type: string, description: The name of the kiosk.}
        jobs: {type: object, additionalProperties: {type: string}, description: The names of this page's jobs by id.}
        people:
          type: array
          maxItems: 2000
          items:
            type: object
            required: [employee, name, code_keys]
            properties:
              employee: {$ref: "#/components/schemas/EmployeeID"}
              name: {type: string}
              zone: {type: string, description: "The employee's own time zone or her site's, if any."}
              jobs: {type: array, items: {type: string}, description: "Her jobs if she has several."}
              other_site: {type: boolean, description: The employee belongs to another site than the kiosk.}
              badges: {type: array, items: {$ref: "#/components/schemas/EmployeeID"}}
              code_keys: {$ref: "#/components/schemas/CodeKeys"}
              pin: {type: boolean, description: Whether the employee has a PIN.}
        next: {type: string}
