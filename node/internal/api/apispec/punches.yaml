paths:
  /v1/punches:
    post:
      operationId: recordPunch
      tags: [Punches]
      summary: Record a punch
      description: |
        The answer comes after the punch is committed in the company's home region. To send the same punch again is safe
        and answers 200 with the first receipt.
      parameters:
        - {$ref: "#/components/parameters/Waiting"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Punch"}
            examples:
              plain:
                summary: The required fields; the time is the time in the id
                value: {id: 019ca868-db4d-7c3e-8a54-2f1de07b9a11, employee: e-1042, kind: in}
              full:
                summary: A terminal with a clock
                value:
                  id: 019ca868-db4d-7c3e-8a54-2f1de07b9a11
                  employee: e-1042
                  kind: break_start
                  at: "2026-03-01T08:59:30.125+01:00"
                  source: gate-3
                  note: card reader was slow
      responses:
        "201":
          description: The punch is new and committed.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Home-Region: {$ref: "#/components/headers/HomeRegion"}
            Location: {$ref: "#/components/headers/PunchLocation"}
            Punchclock-Upload-After: {$ref: "#/components/headers/UploadAfter"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Receipt"}
              examples:
                new: {$ref: "#/components/examples/Receipt"}
        "200":
          description: An earlier request committed the same punch. This is its receipt, with `replayed` true.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Home-Region: {$ref: "#/components/headers/HomeRegion"}
            Location: {$ref: "#/components/headers/PunchLocation"}
            Punchclock-Upload-After: {$ref: "#/components/headers/UploadAfter"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Receipt"}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/UnknownCompany"}
        "409": {$ref: "#/components/responses/Conflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMedia"}
        "422": {$ref: "#/components/responses/ClockAhead"}
        "429": {$ref: "#/components/responses/RateLimited"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /v1/punches/batch:
    post:
      operationId: recordBatch
      tags: [Punches]
      summary: Record up to 1,000 punches of a device that was offline
      description: |
        Each punch is recorded by itself, and each result is the answer that `POST /v1/punches` would have given. A punch
        that fails does not affect the others. A body that is not a valid batch is refused as a whole, and then none of
        its punches was recorded.
      parameters:
        - {$ref: "#/components/parameters/Waiting"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Batch"}
            examples:
              two:
                value:
                  punches:
                    - {id: 019ca868-db4d-7c3e-8a54-2f1de07b9a11, employee: e-1042, kind: in}
                    - {id: 019ca869-0b51-7d20-9c1f-6b0a4de1c702, employee: e-1043, kind: in}
      responses:
        "200":
          description: A result for each punch, in the order of the request.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Home-Region: {$ref: "#/components/headers/HomeRegionWhenKnown"}
            Punchclock-Upload-After: {$ref: "#/components/headers/UploadAfter"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/BatchResults"}
              examples:
                mixed: {$ref: "#/components/examples/BatchResults"}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMedia"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /v1/employees/{employee}/punches:
    parameters:
      - {$ref: "#/components/parameters/Employee"}
    get:
      operationId: listPunches
      tags: [Punches]
      summary: Read an employee's punches
      description: |
        The punches with `from` <= `punched_at` < `to`, oldest first, up to 500 in an answer. They include every punch
        whose receipt was sent before the request. For the next page send `from` and `to` as the answer repeats them,
        with `next` as the `cursor`.

        Badges are not resolved, here and in the export of punches. A punch is evidence and keeps the id of its receipt,
        while the holder of a badge can be corrected later. Ask for the badge's id, or read the employee's days.
      parameters:
        - name: from
          in: query
          description: The first instant, or a UTC day. The default is 7 days before `to`, or before now.
          schema: {$ref: "#/components/schemas/Bound"}
          example: "2026-03-01"
        - name: to
          in: query
          description: |
            The instant, or the start of the UTC day, before which the range ends: at most 62 days after `from`. The default
            is everything since `from`, up to 62 days.
          schema: {$ref: "#/components/schemas/Bound"}
          example: "2026-03-08T00:00:00Z"
        - name: cursor
          in: query
          description: The `next` of the previous page. Opaque.
          schema: {type: string, pattern: "^[A-Za-z0-9_-]{32}$"}
      responses:
        "200":
          description: A page of punches.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Served-By: {$ref: "#/components/headers/ServedBy"}
            Punchclock-Home-Region: {$ref: "#/components/headers/HomeRegionWhenKnown"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Page"}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/UnknownCompany"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /v1/employees/{employee}/punches/{id}:
    parameters:
      - {$ref: "#/components/parameters/Employee"}
      - name: id
        in: path
        required: true
        description: The punch's id.
        schema: {$ref: "#/components/schemas/PunchID"}
    get:
      operationId: findPunch
      tags: [Punches]
      summary: Was it recorded?
      description: |
        The receipt of a punch, or 404 `not_found`. A punch whose request is still under way may be recorded after a 404.
        Only sending it again makes it certain.
      responses:
        "200":
          description: The receipt of the punch.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Served-By: {$ref: "#/components/headers/ServedBy"}
            Punchclock-Home-Region: {$ref: "#/components/headers/HomeRegion"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Receipt"}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /v1/sources/{source}/contact:
    parameters:
      - name: source
        in: path
        required: true
        description: The device, as the `source` of its punches names it.
        schema: {$ref: "#/components/schemas/Name"}
    post:
      operationId: reportContact
      tags: [Devices]
      summary: This device works
      description: |
        For a device that has had no punch for some minutes. Without it the device counts as silent, and an employee
        without a punch is `not_known_yet` and not `absent`.

        Employees cannot report. A source is bound to the role and subject that first reported for it, and reports of other
        callers get 204 but are ignored, unless they reveal an older backlog.
      parameters:
        - {$ref: "#/components/parameters/Waiting"}
      responses:
        "204":
          description: Heard.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
            Punchclock-Upload-After: {$ref: "#/components/headers/UploadAfter"}
        "400": {$ref: "#/components/responses/Invalid"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /v1/regions:
    get:
      operationId: listRegions
      tags: [Service]
      summary: Regions, their endpoints and states
      description: |
        The cluster as this node sees it, for clients that choose an endpoint. Any endpoint takes any punch; the nearest
        is only faster.
      responses:
        "200":
          description: All regions that have a node, by name.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Regions"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
  /readyz:
    get:
      operationId: getReadiness
      tags: [Service]
      summary: May this node be sent punches?
      description: |
        For balancers and health checks. A node is not ready while it starts or stops, while its region is out of service,
        while its clock is wrong, or when it alone does not reach the database. It still answers requests.
      security: []
      responses:
        "200":
          description: The node is ready.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
          content:
            application/json:
              schema:
                type: object
                required: [status]
                properties:
                  status: {type: string, enum: [ready]}
        "503": {$ref: "#/components/responses/Unavailable"}
  /writez:
    get:
      operationId: getWritability
      tags: [Service]
      summary: Can punches be written?
      description: |
        For uptime monitors, not for balancers. It fails while the database commits nothing within four seconds, while
        PostgreSQL's disk is full, while the node's writes to its own region fail, or while its clock is wrong. It writes no
        punch, and reuses a probe's result for five seconds.
      security: []
      responses:
        "200":
          description: The database has committed a write.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
          content:
            application/json:
              schema:
                type: object
                required: [status]
                properties:
                  status: {type: string, enum: [writable]}
        "503": {$ref: "#/components/responses/Unavailable"}
  /openapi.yaml:
    get:
      operationId: getDocument
      tags: [Service]
      summary: This document
      security: []
      responses:
        "200":
          description: The OpenAPI document.
          headers:
            Punchclock-Node: {$ref: "#/components/headers/Node"}
          content:
            application/yaml:
              schema: {type: object, additionalProperties: true}
components:
  schemas:
    Bound:
      type: string
      description: An RFC 3339 instant, or a date for the start of that day in UTC.
      pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}(T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]+)?(Z|[+-][0-9]{2}:[0-9]{2}))?$"
    Punch:
      type: object
      additionalProperties: false
      required: [id, employee, kind]
      properties:
        id: {$ref: "#/components/schemas/PunchID"}
        employee: {$ref: "#/components/schemas/EmployeeID"}
        kind: {$ref: "#/components/schemas/Kind"}
        at:
          type: string
          format: date-time
          nullable: true
          description: |
            When the employee punched, by the device's clock, within 24 hours of the time in the id. The default is the time
            in the id.
        source:
          type: string
          nullable: true
          description: What recorded the punch, such as a terminal's name; none when left out or null. Not empty.
          pattern: "^[A-Za-z0-9._-]{1,64}$"
        note:
          type: string
          nullable: true
          description: Free text of at most 500 bytes in UTF-8, without NUL. An empty text, or null, is no note.
          maxLength: 500
        job:
          type: string
          nullable: true
          description: |
            The job that begins with the punch. During a session, an `in` with another job switches to it. An unknown job
            is stored, and marks the day. Like `place`, it does not make another punch.
          pattern: "^[A-Za-z0-9._-]{0,64}$"
        place:
          type: object
          nullable: true
          allOf: [{$ref: "#/components/schemas/NewPlace"}]
    NewPlace:
      type: object
      description: Where the device was, relative to the site's `area`. Coordinates are never sent.
      additionalProperties: false
      required: [verdict]
      properties:
        verdict: {type: string, enum: [near, far, imprecise, denied, unavailable]}
        distance_meters: {type: integer, minimum: 0, maximum: 21000000, description: From the centre of the area.}
    Batch:
      type: object
      additionalProperties: false
      required: [punches]
      properties:
        punches:
          type: array
          minItems: 1
          maxItems: 1000
          items: {$ref: "#/components/schemas/Punch"}
    Receipt:
      type: object
      description: Proof that a punch is committed.
      required: [id, company, employee, kind, punched_at, received_at, recorded_at, zone, utc_offset, home_region, entry_region, marks, replayed]
      properties:
        id: {$ref: "#/components/schemas/PunchID"}
        company: {$ref: "#/components/schemas/Name"}
        employee: {$ref: "#/components/schemas/EmployeeID"}
        kind: {$ref: "#/components/schemas/Kind"}
        punched_at:
          allOf: [{$ref: "#/components/schemas/Instant"}]
          description: When the employee punched, by the device.
        received_at:
          allOf: [{$ref: "#/components/schemas/Instant"}]
          description: When the punch arrived, by the clock of the entry node.
        recorded_at:
          allOf: [{$ref: "#/components/schemas/Instant"}]
          description: When the punch was stored, by the database's clock at its statement.
        zone:
          type: string
          description: IANA name of the company's time zone.
          example: Europe/Berlin
        utc_offset:
          type: string
          description: Offset of the zone at `punched_at`.
          pattern: "^[+-][0-9]{2}:[0-9]{2}$"
          example: "+01:00"
        home_region:
          allOf: [{$ref: "#/components/schemas/RegionName"}]
          description: >-
            The company's home when the punch was recorded. A later move of the company does not change it.
        entry_region:
          allOf: [{$ref: "#/components/schemas/RegionName"}]
          description: The region where the punch arrived.
        marks:
          type: array
          description: |
            `late`: the punch was more than 7 days old when it arrived. `review`: it was more than a year old, so the device's
            clock must have been wrong.
          uniqueItems: true
          items: {type: string, enum: [late, review]}
        sender:
          type: object
          description: >-
            Whose credential sent the punch. A replay shows the first sender. Absent if an older release stored the punch.
            A punch that a manager or payroll sends for herself may have the role `employee`.
          required: [role, subject]
          properties:
            role: {type: string, example: kiosk}
            subject: {type: string, example: gate-1}
        trace_id: {$ref: "#/components/schemas/TraceID"}
        replayed:
          type: boolean
          description: Whether the punch had been committed by an earlier request. Always false when read back.
    BatchResults:
      type: object
      required: [results]
      properties:
        results:
          type: array
          minItems: 1
          maxItems: 1000
          items: {$ref: "#/components/schemas/BatchResult"}
    BatchResult:
      description: A receipt, or a problem.
      oneOf:
        - type: object
          additionalProperties: false
          required: [status, receipt]
          properties:
            status: {type: integer, enum: [200, 201]}
            receipt: {$ref: "#/components/schemas/Receipt"}
        - type: object
          additionalProperties: false
          required: [status, problem]
          properties:
            status: {type: integer, enum: [400, 403, 404, 409, 422, 429, 503]}
            problem: {$ref: "#/components/schemas/Problem"}
    Page:
      type: object
      required: [from, to, punches]
      properties:
        from:
          allOf: [{$ref: "#/components/schemas/Instant"}]
          description: The range's first instant.
        to:
          allOf: [{$ref: "#/components/schemas/Instant"}]
          description: The instant before which the range ends.
        punches:
          type: array
          maxItems: 500
          items: {$ref: "#/components/schemas/Receipt"}
        next:
          type: string
          description: The `cursor` of the next page; missing on the last.
          pattern: "^[A-Za-z0-9_-]{32}$"
    Regions:
      type: object
      required: [regions]
      properties:
        regions:
          type: array
          items:
            type: object
            required: [name, state, endpoints, nodes]
            properties:
              name: {$ref: "#/components/schemas/RegionName"}
              state:
                type: string
                description: Whether at least one node of the region takes punches.
                enum: [ready, unavailable]
              endpoints:
                type: array
                description: Base URLs of the region's ready nodes, or of the balancers before them.
                uniqueItems: true
                items: {type: string, format: uri}
              nodes:
                type: object
                required: [ready, total]
                properties:
                  ready: {type: integer, minimum: 0}
                  total: {type: integer, minimum: 1}
