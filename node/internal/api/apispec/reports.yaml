paths:
  /v1/attendance-report:
    get:
      operationId: readAttendanceReport
      tags: [Days]
      summary: Attendance by person and team
      description: |
        Employees read their own row, and managers of teams or sites read their people's. Days of closed periods count as
        they were closed, without adjustments. A report covers at most 367 dates, 5,000 people, and 155,000 people times
        dates. More people are refused with `too_large`; the workbook of `/v1/payroll/export` has the same figures for everyone.
      parameters:
        - {name: from, in: query, required: true, description: The first work date., schema: {type: string, format: date}}
        - {name: to, in: query, required: true, description: The last work date., schema: {type: string, format: date}}
        - {$ref: "#/components/parameters/Team"}
        - {$ref: "#/components/parameters/SiteFilter"}
        - {name: employee, in: query, description: "Only this employee, with `days`.", schema: {$ref: "#/components/schemas/EmployeeID"}}
        - {$ref: "#/components/parameters/Fresh"}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: The report.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AttendanceReport"}
        "304": {$ref: "#/components/responses/NotModified"}
        default: {$ref: "#/components/responses/Refused"}
  /v1/payroll/totals:
    get:
      operationId: readPayTotals
      tags: [Payroll]
      summary: The sums of a payroll export
      description: |
        Adds up the main columns of `/v1/payroll/export`, adjustments included. It has the limits of `/v1/attendance-report`,
        which count all the company's people, even if teams or sites are chosen.
      parameters:
        - {name: from, in: query, required: true, description: The first work date., schema: {type: string, format: date}}
        - {name: to, in: query, required: true, description: The last work date., schema: {type: string, format: date}}
        - {name: teams, in: query, description: Only the people who are now in these teams., schema: {$ref: "#/components/schemas/PayGroupNames"}}
        - name: sites
          in: query
          description: Only the people who belong to these sites on the last date, with all their hours. With `teams`, either is enough.
          schema: {$ref: "#/components/schemas/PayGroupNames"}
        - {name: except, in: query, description: Everyone but the people of `teams` and `sites`., schema: {type: string, enum: ["1"]}}
        - {$ref: "#/components/parameters/Fresh"}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: The sums.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PayTotals"}
        "304": {$ref: "#/components/responses/NotModified"}
        default: {$ref: "#/components/responses/Refused"}
components:
  schemas:
    ReportCoverage:
      type: object
      description: Completeness is stated as in `/v1/totals`, and `complete` is also false while there are open days.
      required: [from, to, zone, complete, outstanding, settled, open_days]
      properties:
        from: {type: string, format: date}
        to: {type: string, format: date}
        zone: {type: string}
        complete: {$ref: "#/components/schemas/Complete"}
        complete_until: {$ref: "#/components/schemas/LocalTime"}
        complete_until_apart_from_outstanding: {$ref: "#/components/schemas/LocalTime"}
        outstanding: {type: array, maxItems: 20, items: {$ref: "#/components/schemas/Source"}}
        more_outstanding: {type: integer}
        settled: {type: boolean, description: False if the days could not be brought up to date in time. Ask again.}
        open_days: {type: integer, description: People's days that are not over or that wait for a device.}
    PayTotals:
      allOf:
        - {$ref: "#/components/schemas/ReportCoverage"}
        - type: object
          required: [people, regular_seconds, overtime_seconds, worked_seconds, absence_seconds, holiday_seconds, adjusted_seconds]
          properties:
            people: {type: integer, description: The people who have any of these hours.}
            regular_seconds: {type: integer}
            overtime_seconds: {type: integer}
            overtime_rates:
              type: array
              description: The overtime that has a multiplier, with the lowest multiplier first.
              items:
                type: object
                required: [multiplier, seconds]
                properties:
                  multiplier: {type: number}
                  seconds: {type: integer}
            worked_seconds: {type: integer, description: "Regular plus overtime plus banked, less what is paid out of the bank."}
            absence_seconds: {type: integer}
            holiday_seconds: {type: integer}
            adjusted_seconds: {type: integer, description: The part of the worked time that corrects closed periods.}
            standby_seconds: {type: integer, description: The length of standby shifts. Not part of the worked time.}
            unapproved_seconds: {type: integer, description: Time on these dates that waits for approval. The export does not pay it.}
            unrequested_seconds: {type: integer, description: "The part of `unapproved_seconds` that no request covers, under `only_requested`."}
            banked_seconds: {type: integer, description: "Overtime that becomes time off. Part of the worked time, but not of the overtime."}
            banked_paid_out_seconds: {type: integer, description: "The part of the overtime that was banked earlier, and is not among the worked time."}
            settled_seconds: {type: integer, description: "Work that the days and adjustments show as paid, but that the bank has already compensated. It is in none of the paid figures."}
            waiting_seconds: {$ref: "#/components/schemas/WaitingSeconds"}
    AttendanceReport:
      allOf:
        - {$ref: "#/components/schemas/ReportCoverage"}
        - type: object
          required: [employees, teams, total, arrivals]
          properties:
            employees: {type: array, description: In the order of their ids., items: {$ref: "#/components/schemas/ReportPerson"}}
            teams: {type: array, items: {$ref: "#/components/schemas/ReportTeam"}}
            total: {$ref: "#/components/schemas/ReportFigures"}
            arrivals:
              description: |
                Counts the clock-ins for each day's first shift: those at least 30 minutes before its start, then twelve
                spans of five minutes that include their end, then late arrivals more than 30 minutes after the start.
              type: array
              minItems: 14
              maxItems: 14
              items: {type: integer}
    ReportFigures:
      type: object
      required: [due_days, attended_days, late_days, late_seconds, left_early_days, missing_punch_days, no_show_days, overtime_seconds, leave]
      properties:
        due_days: {type: integer, description: Days so far with a shift to which the person had to come.}
        attended_days: {type: integer, description: "Days on which the person came, planned or not."}
        late_days: {type: integer}
        late_seconds: {type: integer}
        left_early_days: {type: integer}
        missing_punch_days: {type: integer}
        no_show_days: {type: integer, description: "Days with the status `absent`, or with the mark `missed_shift`."}
        overtime_seconds: {type: integer, description: Daily plus weekly overtime after rounding.}
        leave: {type: array, items: {$ref: "#/components/schemas/AbsenceTotal"}}
        overtime_by_day: {$ref: "#/components/schemas/OvertimeByDay"}
        banked_seconds: {type: integer, description: Overtime that has become time off. Not part of `overtime_seconds`.}
        time_off_taken_seconds: {type: integer, description: Time off that was taken from banked overtime.}
        banked_paid_out_seconds: {type: integer, description: Banked overtime that is paid out on these dates. Not part of `overtime_seconds`.}
    ReportPerson:
      allOf:
        - {$ref: "#/components/schemas/ReportFigures"}
        - type: object
          required: [employee, name, team]
          properties:
            employee: {type: string}
            name: {type: string}
            team: {type: string}
            days: {type: array, description: Only in the report of one employee., items: {$ref: "#/components/schemas/ReportDay"}}
    ReportTeam:
      allOf:
        - {$ref: "#/components/schemas/ReportFigures"}
        - type: object
          required: [team, people]
          properties:
            team: {type: string, description: Empty for the people without a team.}
            people: {type: integer}
    ReportDay:
      allOf:
        - {$ref: "#/components/schemas/ReportFigures"}
        - type: object
          required: [date]
          properties:
            date: {type: string, format: date}
