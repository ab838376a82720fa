paths:
  /v1/session:
    get:
      operationId: getSession
      tags: [Sign-in]
      summary: Say who the caller is
      description: |
        Works with every kind of token except an API key.
      responses:
        "200":
          description: The caller.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Caller"}
        default: {$ref: "#/components/responses/Refused"}
    post:
      operationId: signIn
      tags: [Sign-in]
      summary: Exchange a one-time code for a session
      description: |
        The device makes the token: `pcs_` and 32 random bytes in base64url without padding. It sends the token with the
        code. Afterwards the token is a bearer token for all routes, until the session ends.

        The same request again gets the same answer, also in another region. So a device that got no answer sends it
        again. With another token the code is used up.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewSession"}
      responses:
        "200":
          description: The session.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Served-By: {$ref: "#/components/headers/ServedBy"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
        "400": {$ref: "#/components/responses/Invalid"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMedia"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "503": {$ref: "#/components/responses/Unavailable"}
    delete:
      operationId: signOut
      tags: [Sign-in]
      summary: End the session of the token
      description: |
        Every node refuses the token within 5 seconds. Only its issuer can end a token that is a JWT. Such a token gets
        the same answer, and the device forgets it.
      responses:
        "204":
          description: The session has ended.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Served-By: {$ref: "#/components/headers/ServedBy"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /v1/codes:
    post:
      operationId: makeCode
      tags: [Access]
      summary: Make a one-time code
      description: |
        For managers of the company, and for operators. No one can read a code a second time. Only owners and operators make codes for
        `payroll`, and there are no codes for operators. A manager whom another manager enrols acts as `boss (via mia)`,
        loses access with her, and cannot enrol further managers. A manager gets 409 if the subject has 50 unused codes from her.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewCode"}
            examples:
              kiosk:
                value: {role: kiosk, subject: gate-7}
      responses:
        "201":
          description: The code.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Served-By: {$ref: "#/components/headers/ServedBy"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Code"}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMedia"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /v1/sessions/{role}/{subject}:
    parameters:
      - name: role
        in: path
        required: true
        description: The role of the sessions, or `all` for every role that the caller may end.
        schema: {type: string, enum: [employee, kiosk, manager, payroll, all]}
      - name: subject
        in: path
        required: true
        description: Whose sessions end.
        schema: {$ref: "#/components/schemas/EmployeeID"}
    delete:
      operationId: endSessions
      tags: [Access]
      summary: End all links, sessions and codes of a person or kiosk
      description: |
        For a device that is lost, and a person who has left. Every node refuses the tokens within 5 seconds. For managers
        of the company, and for operators; only owners and operators end `payroll`. Links and other signed tokens that were issued
        before the request end too. So do a manager's unused codes, and the sessions of managers whom she enrolled.
      responses:
        "200":
          description: How many codes and sessions have ended. Links are not counted.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Served-By: {$ref: "#/components/headers/ServedBy"}
          content:
            application/json:
              schema:
                type: object
                required: [ended]
                properties:
                  ended: {type: integer, minimum: 0}
                  enrolled:
                    type: array
                    maxItems: 500
                    description: Employees and kiosks that this manager enrolled, which stay signed in.
                    items:
                      type: object
                      required: [role, subject]
                      properties:
                        role: {$ref: "#/components/schemas/SessionRole"}
                        subject: {$ref: "#/components/schemas/EmployeeID"}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "503": {$ref: "#/components/responses/Unavailable"}
components:
  schemas:
    SessionRole:
      type: string
      enum: [employee, kiosk, manager, payroll]
    NewSession:
      type: object
      required: [code, token]
      properties:
        code:
          type: string
          description: 12 letters and digits. Small letters, blanks and dashes do not matter; O counts as 0, I and L as 1.
          example: K7QM-3XHP-RD4T
        token:
          type: string
          pattern: "^pcs_[A-Za-z0-9_-]{43}$"
    Session:
      type: object
      required: [company, role, subject, ends_at]
      properties:
        company: {$ref: "#/components/schemas/Name"}
        role: {$ref: "#/components/schemas/SessionRole"}
        subject:
          description: The employee, or the name of the kiosk. The kiosk may use it as `source` of its punches.
          allOf: [{$ref: "#/components/schemas/EmployeeID"}]
        team:
          type: string
          description: The team to which a manager is limited.
        roles:
          type: array
          description: Present if the session follows the person's roles in the roster. `role` is then the highest.
          items: {$ref: "#/components/schemas/HeldRole"}
        ends_at: {type: string, format: date-time}
    NewCode:
      type: object
      required: [role, subject]
      properties:
        role: {$ref: "#/components/schemas/SessionRole"}
        subject:
          description: The employee, or a name for the kiosk, as in `source` of a punch.
          allOf: [{$ref: "#/components/schemas/EmployeeID"}]
        team:
          type: string
          maxLength: 200
          description: The team to which a manager is limited. Without it, the manager has the whole company.
        valid_minutes:
          type: integer
          minimum: 1
          maximum: 10080
          description: Time until the code ends; 60 by default.
        session_days:
          type: integer
          minimum: 1
          maximum: 1825
          description: Time until the session ends, from now on; 365 by default.
    Code:
      type: object
      required: [code, role, subject, code_ends_at, session_ends_at]
      properties:
        code: {type: string, example: K7QM-3XHP-RD4T}
        role: {$ref: "#/components/schemas/SessionRole"}
        subject: {$ref: "#/components/schemas/EmployeeID"}
        code_ends_at: {type: string, format: date-time}
        session_ends_at: {type: string, format: date-time}
