paths:
  /v1/history:
    get:
      operationId: listHistory
      tags: [Company]
      summary: Who changed what
      description: |
        The audit log, the newest first. Owners and operators read all of it, and so do the managers of a company without
        an owner. Other managers and payroll must name an `employee` whom they may see, and get no sign-ins or exports.
        Without `employee`, a bulk change is one entry with `counts` and `details`; what its author changed in their own
        record is listed separately. Entries from release 0.3 and earlier have no old values.
      parameters:
        - {name: employee, in: query, description: Whose record changed., schema: {$ref: "#/components/schemas/EmployeeID"}}
        - {name: author, in: query, description: The `author` or `actor` of the entries., schema: {type: string, maxLength: 200}}
        - {name: kind, in: query, description: "Kinds of entries, separated by commas.", schema: {type: string}}
        - {name: field, in: query, description: "A member of `old` or `new`, such as `team`.", schema: {type: string, maxLength: 200}}
        - {name: details, in: query, description: Lists the bulk change with this value of `details`., schema: {type: string}}
        - {name: from, in: query, description: "The first date on which entries were made, in the company's zone.", schema: {type: string, format: date}}
        - {name: to, in: query, description: The last such date., schema: {type: string, format: date}}
        - {name: cursor, in: query, description: The value of `next` on the previous page., schema: {type: string}}
        - {name: limit, in: query, description: The most entries., schema: {type: integer, minimum: 1, maximum: 100, default: 100}}
        - {$ref: "#/components/parameters/Fresh"}
      responses:
        "200":
          description: A page of entries.
          content:
            application/json:
              schema:
                type: object
                required: [entries]
                properties:
                  entries: {type: array, items: {$ref: "#/components/schemas/HistoryEntry"}}
                  next: {type: string}
        default: {$ref: "#/components/responses/Refused"}
components:
  schemas:
    HistoryOrigin:
      type: object
      required: [at, actor, role]
      properties:
        at: {type: string, format: date-time}
        actor: {type: string, description: "The subject of the token, or the operator of a command."}
        role: {type: string}
        author: {type: string, description: The id that the actor would have in the roster.}
        author_name: {type: string}
    HistoryEntry:
      allOf:
        - {$ref: "#/components/schemas/HistoryOrigin"}
        - type: object
          required: [id, kind]
          properties:
            id: {type: string}
            kind:
              type: string
              description: |
                A kind of roster, `shifts`, `leave_requests`, `leave_allowances`, `balance_entries`, `sign_offs`,
                `profile`, `wages` for those who may see wages, `punches` for an import, `own_pay` for what the checklist of a pay run lists, or an action of the audit log
                such as `correction`, `decision`, `roles`, `period` or `sign-in`. Kinds may be added.
            employee: {type: string}
            name: {type: string}
            zone: {type: string, description: "The employee's own time zone, if any."}
            subject: {type: string, description: "The audit log's own words, in English."}
            changes: {type: array, items: {$ref: "#/components/schemas/HistoryChange"}}
            counts:
              type: object
              required: [created, changed, removed, fields]
              properties:
                created: {type: integer}
                changed: {type: integer}
                removed: {type: integer}
                fields: {type: object, additionalProperties: {type: integer}, description: For how many people each member changed.}
            details: {type: string}
    HistoryChange:
      type: object
      description: People, settings, work patterns and the profile list only the members that differ. Empty members are left out.
      properties:
        key: {type: string, description: "The badge, calendar, work pattern, roster, absence or request."}
        from: {type: string, format: date}
        to: {type: string, format: date}
        old: {type: object, additionalProperties: true, description: Missing if the thing is new.}
        new: {type: object, additionalProperties: true, description: Missing if it was removed.}
