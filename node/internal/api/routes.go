package api

import (
	"time"

	"github.com/punchclock/punchclock/node/internal/imports/movein"
	"github.com/punchclock/punchclock/node/internal/rota"
)

// routeTable lists every operation of the API. A new one also needs a line in the table of package rights, and a description
// in node/internal/api/apispec.
func (a *API) routeTable() []route {
	return []route{
		// Punches.
		{pattern: "POST /v1/punches", answer: a.record, limits: ofPunches, steps: noSteps, priority: asPunch, deadline: a.cfg.PunchTimeout, travel: stays},
		{
			pattern: "POST /v1/punches/batch", answer: a.recordBatch, limits: ofPunches,
			steps: noSteps, priority: asStored, deadline: a.cfg.PunchTimeout, travel: stays,
		},
		{pattern: "GET /v1/employees/{employee}/punches", answer: a.list, limits: ofPage, steps: limitOnly, deadline: readDeadline},
		{pattern: "GET /v1/employees/{employee}/punches/{id}", answer: a.find, limits: ofRecord, steps: limitOnly, deadline: readDeadline},
		{
			pattern: "POST /v1/sources/{source}/contact", answer: a.contact, limits: ofRecord,
			steps: noSteps, priority: asStored, deadline: readDeadline, travel: stays,
		},
		{pattern: "GET /v1/people/{employee}/punches/{id}", answer: a.punchDirection, limits: ofRecord},
		{pattern: "PUT /v1/me/punches/{id}/place", answer: a.addPlace, limits: ofRecord},

		// Days and corrections.
		{pattern: "GET /v1/days", answer: a.board, limits: ofPage, priority: asBoard, deadline: readDeadline, travel: replica},
		{
			pattern: "GET /v1/days/events", answer: a.dayEvents, limits: ofPage.with(streamQuota),
			steps: noSteps, priority: asBoard, deadline: eventsFor + readDeadline, travel: waiting,
		},
		{pattern: "GET /v1/employees/{employee}/days", answer: a.days, limits: ofPage, deadline: readDeadline, travel: replica},
		{pattern: "GET /v1/totals", answer: a.totals, limits: ofPage, priority: asBoard},
		{pattern: "GET /v1/me", answer: a.me, limits: ofPage, deadline: readDeadline},
		{pattern: "POST /v1/corrections", answer: a.correct, limits: ofRecord, travel: idempotent},
		{pattern: "GET /v1/corrections", answer: a.corrections, limits: ofPage, deadline: readDeadline},
		{pattern: "POST /v1/corrections/{id}/decision", answer: a.decide, limits: ofRecord, travel: idempotent},
		{pattern: "GET /v1/employees/{employee}/days/{date}/history", answer: a.dayHistory, limits: ofPage, deadline: readDeadline},
		{pattern: "POST /v1/company/holidays", answer: a.addCountryHolidays, limits: ofRecord, deadline: rosterDeadline},
		{pattern: "GET /v1/employees/{employee}/days/{date}/explanation", answer: a.explainDay, limits: ofPage},
		{pattern: "GET /v1/missing-clock-outs", answer: a.missingOuts, limits: ofPage, travel: replica},
		{pattern: "GET /v1/timesheets", answer: a.timesheets, limits: ofPage},
		{pattern: "GET /v1/waiting-time", answer: a.waitingTime, limits: ofPage, deadline: rosterDeadline},
		{pattern: "GET /v1/waiting-time/sum", answer: a.waitingSum, limits: ofRecord},
		{pattern: "POST /v1/waiting-time/decisions", answer: a.decideWaitingTime, limits: ofDocument, deadline: rosterDeadline, travel: idempotent},
		{pattern: "GET /v1/attendance-report", answer: a.attendanceReport, limits: ofPage},
		{
			pattern: "GET /v1/me/visit", answer: a.visit, limits: ofVisit,
			deadline: readDeadline, readsCaller: true, pagesVersion: []string{a.deps.Pages.Version()},
		},

		// People.
		{pattern: "GET /v1/me/code-keys", answer: a.codeKeysOfMe, limits: ofRecord, deadline: readDeadline, travel: replica},
		{pattern: "GET /v1/roster/{kind}", answer: a.readRoster, limits: ofPage, priority: asBoard, deadline: readDeadline, travel: replica},
		{
			pattern: "POST /v1/roster/{kind}", answer: a.changeRoster, limits: ofFile.with(importQuota),
			steps: limitOnly, priority: asExport, deadline: rosterDeadline,
		},
		{pattern: "GET /v1/people", answer: a.people, limits: ofPage, priority: asBoard, deadline: readDeadline, travel: replica},
		{pattern: "POST /v1/people/{employee}/pin", answer: a.checkPIN, limits: ofPIN, steps: limitOnly, deadline: readDeadline, travel: idempotent},
		{pattern: "GET /v1/teams", answer: a.listTeams, limits: ofPage, travel: replica},
		{pattern: "GET /v1/employees", answer: a.listEmployees, limits: ofPage, travel: replica},
		{pattern: "GET /v1/employees/{employee}", answer: a.readEmployee, limits: ofPage},
		{pattern: "PUT /v1/employees/{employee}", answer: a.editEmployee, limits: ofRecord.with(smallChangeQuota)},
		{pattern: "PUT /v1/employees/{employee}/badges/{badge}", answer: a.handOverBadge, limits: ofRecord},
		{pattern: "DELETE /v1/employees/{employee}/badges/{badge}", answer: a.handOverBadge, limits: ofRecord},

		// The company and its history.
		{pattern: "GET /v1/sources", answer: a.sources, limits: ofPage, priority: asBoard, deadline: readDeadline, travel: replica},
		{pattern: "GET /v1/company", answer: a.getCompany, limits: ofRecord, travel: replica},
		{pattern: "PUT /v1/company", answer: a.putCompany, limits: ofDocument},
		{pattern: "GET /v1/company/states", answer: a.companyStates, limits: ofPage},
		{pattern: "GET /v1/company/upgrades", answer: a.upgradeNotices, limits: ofRecord, travel: replica},
		{pattern: "PUT /v1/company/closing-request", answer: a.askToClose, limits: ofRecord},
		{
			pattern: "GET /v1/company/export", answer: a.exportCompany, limits: ofPage.with(exportQuota),
			steps: noSteps, priority: asExport, deadline: takeoutDeadline,
		},
		{pattern: "GET /v1/presets", answer: listPresets, limits: ofRecord, travel: stays},
		{pattern: "GET /v1/countries", answer: listCountries, limits: ofRecord, travel: stays},
		{pattern: "GET /v1/source-names", answer: a.sourceNames, limits: ofPage, travel: replica},
		{pattern: "PUT /v1/source-names/{source}", answer: a.nameSource, limits: ofRecord},
		{pattern: "DELETE /v1/source-names/{source}", answer: a.nameSource, limits: ofRecord},
		{pattern: "DELETE /v1/sources/{source}", answer: a.retireSource, limits: ofRecord},
		{pattern: "GET /v1/restore", answer: a.restore, limits: ofPage},
		{pattern: "GET /v1/restore/review", answer: a.dueReview, limits: ofPage},
		{pattern: "PUT /v1/restore/review", answer: a.confirmReview, limits: ofRecord},
		{pattern: "GET /v1/history", answer: a.readHistory, limits: ofPage},

		// The rota.
		// No person is waiting when a calendar application polls, so the route is shed early.
		{pattern: "GET /v1/shifts.ics", answer: a.calendar, limits: ofLink, priority: asBoard},
		{pattern: "GET /v1/me/calendar", answer: a.readCalendarLink, limits: ofRecord},
		{pattern: "PUT /v1/me/calendar", answer: a.setCalendarLink, limits: ofRecord},
		{pattern: "DELETE /v1/me/calendar", answer: a.endCalendarLink, limits: ofRecord},
		{pattern: "GET /v1/me/push", answer: a.readPush, limits: ofRecord},
		{pattern: "PUT /v1/me/push", answer: a.chooseMailedReminders, limits: ofRecord},
		{pattern: "POST /v1/me/push/devices", answer: a.addPushDevice, limits: ofRecord},
		{pattern: "DELETE /v1/me/push/devices/{id}", answer: a.removePushDevice, limits: ofRecord},
		{pattern: "GET /v1/me/rota", answer: a.ownRota, limits: ofPage},
		{pattern: "GET /v1/shift-offers", answer: a.offers, limits: ofPage},
		{pattern: "PUT /v1/shift-offers/{date}/{id}", answer: a.offering(newOffer), limits: ofRecord},
		{pattern: "DELETE /v1/shift-offers/{date}/{id}", answer: a.offering(withdrawOffer), limits: ofRecord},
		{pattern: "PUT /v1/shift-offers/{date}/{id}/claim", answer: a.offering(claimOffer), limits: ofRecord},
		{pattern: "DELETE /v1/shift-offers/{date}/{id}/claim", answer: a.offering(claimOffer), limits: ofRecord},
		{pattern: "POST /v1/shift-offers/{date}/{id}/decision", answer: a.offering(decideClaim), limits: ofRecord},
		{pattern: "GET /v1/shifts", answer: a.shifts, limits: ofPage, travel: replica},
		{pattern: "POST /v1/shifts", answer: planning(a, editOf[*rota.DateChanges], "draft"), limits: ofDocument},
		{pattern: "POST /v1/shifts/copy", answer: planning(a, editOf[*rota.Copy], "draft"), limits: ofDocument},
		{pattern: "POST /v1/shifts/pattern", answer: planning(a, patternOf, ""), limits: ofDocument},
		{pattern: "POST /v1/shifts/publish", answer: planning(a, publicationOf, "discard"), limits: ofDocument},
		{pattern: "PUT /v1/shifts/options", answer: a.setRotaOptions, limits: ofRecord},
		{pattern: "PUT /v1/employees/{employee}/work-limits", answer: a.setWorkLimits, limits: ofRecord},

		// Leave and balances.
		{pattern: "GET /v1/flexitime", answer: a.flexitime, limits: ofPage.with(flexitimeQuota), priority: asBoard, deadline: flexitimeDeadline},
		{pattern: "GET /v1/overtime-bank", answer: a.overtimeBank, limits: ofPage.with(flexitimeQuota), priority: asBoard, deadline: flexitimeDeadline},
		{pattern: "GET /v1/leave-requests", answer: a.listLeave, limits: ofPage},
		{pattern: "POST /v1/leave-requests", answer: a.requestLeave, limits: ofRecord, travel: idempotent},
		{pattern: "POST /v1/employees/{employee}/leave-requests/{id}/decision", answer: a.decideLeave, limits: ofRecord},
		{pattern: "GET /v1/employees/{employee}/leave-balances", answer: a.leaveBalances, limits: ofPage},
		{pattern: "GET /v1/employees/{employee}/leave-allowances", answer: a.readPersonalAllowances, limits: ofRecord},
		{pattern: "PUT /v1/employees/{employee}/leave-allowances", answer: a.putAllowances, limits: ofDocument},
		{pattern: "GET /v1/leave-allowances", answer: a.readAllowances, limits: ofRecord},
		{pattern: "PUT /v1/leave-allowances", answer: a.putAllowances, limits: ofDocument},
		{pattern: "POST /v1/employees/{employee}/balance-entries", answer: a.addBalanceEntry, limits: ofRecord},
		{pattern: "DELETE /v1/employees/{employee}/balance-entries/{id}", answer: a.removeBalanceEntry, limits: ofRecord},
		{pattern: "GET /v1/payouts", answer: a.listPayouts, limits: ofPage},

		// Payroll.
		{pattern: "GET /v1/periods", answer: a.periods, limits: ofPage, deadline: readDeadline},
		{pattern: "PUT /v1/periods/{period}", answer: a.setPeriod, limits: ofRecord, deadline: closingDeadline},
		{
			pattern: "GET /v1/changes", answer: a.changes, limits: ofPage.with(pollQuota),
			steps: noSteps, priority: asBoard, deadline: maxChangesWait + 2*readDeadline, travel: waiting,
		},
		{
			pattern: "GET /v1/export/{what}", answer: a.export, limits: ofPage.with(exportQuota),
			steps: noSteps, priority: asExport, deadline: exportDeadline,
		},
		{
			pattern: "GET /v1/payroll/export", answer: a.exportPayroll, limits: ofPage.with(exportQuota),
			steps: noSteps, priority: asExport, deadline: exportDeadline,
		},
		{pattern: "GET /v1/payroll/amounts", answer: a.listPayAmounts, limits: ofRecord},
		{pattern: "GET /v1/payroll/layouts", answer: a.listLayouts, limits: ofRecord},
		{pattern: "PUT /v1/payroll/layouts/{layout}", answer: a.changeLayout, limits: ofDocument},
		{pattern: "DELETE /v1/payroll/layouts/{layout}", answer: a.changeLayout, limits: ofRecord},
		{pattern: "GET /v1/pay-runs", answer: a.payRuns, limits: ofPage},
		{pattern: "GET /v1/pay-runs/checklist", answer: a.payRunChecklist, limits: ofPage},
		{pattern: "POST /v1/pay-runs/misplaced-punches", answer: a.decideMisplacedPunches, limits: ofRecord, deadline: rosterDeadline, travel: idempotent},
		{pattern: "POST /v1/pay-runs/held-rows/dismiss", answer: a.dismissHeldRows, limits: ofRecord, deadline: rosterDeadline, travel: idempotent},
		{pattern: "GET /v1/pay-runs/adjustments", answer: a.payRunAdjustments, limits: ofPage},
		{pattern: "GET /v1/pay-runs/sign-offs", answer: a.signOffs, limits: ofPage},
		{pattern: "POST /v1/pay-runs/sign-offs", answer: a.signOff, limits: ofDocument},
		{pattern: "POST /v1/pay-runs/sign-offs/withdraw", answer: a.withdrawSignOffs, limits: ofDocument},
		{pattern: "GET /v1/payroll/totals", answer: a.payTotals, limits: ofRecord},
		{pattern: "GET /v1/webhooks", answer: a.listWebhooks, limits: ofRecord},
		{pattern: "POST /v1/webhooks", answer: a.addWebhook, limits: ofRecord},
		{pattern: "PUT /v1/webhooks/{webhook}", answer: a.changeWebhook, limits: ofRecord},
		{pattern: "DELETE /v1/webhooks/{webhook}", answer: a.removeWebhook, limits: ofRecord},
		{pattern: "POST /v1/webhooks/{webhook}/test", answer: a.testWebhook, limits: ofRecord},

		// Wages.
		{pattern: "GET /v1/wages", answer: a.listWages, limits: ofPage},
		{pattern: "POST /v1/wages", answer: a.changeWages, limits: ofDocument},
		{pattern: "PUT /v1/wages/options", answer: a.setWageOptions, limits: ofDocument},
		{pattern: "GET /v1/costs", answer: a.costReport, limits: ofPage.with(exportQuota), deadline: exportDeadline},

		// Seals and inspectors.
		{
			pattern: "GET /v1/periods/{period}/statements", answer: a.periodFile, limits: ofPage.with(exportQuota),
			priority: asExport, deadline: exportDeadline,
		},
		{pattern: "GET /v1/periods/{period}/seal", answer: a.sealStatus, limits: ofPage},
		{pattern: "GET /v1/me/statements", answer: a.ownStatements, limits: ofPage},
		// A large file is streamed. An export's deadline would be too long, because it is also the wait for a peer that hangs.
		{pattern: "GET /v1/me/statements/{period}", answer: a.ownFile, limits: ofPage.with(exportQuota), deadline: time.Minute},
		{pattern: "PUT /v1/me/statements/{period}/confirmation", answer: a.confirmStatement, limits: ofRecord},
		{pattern: "GET /v1/inspections", answer: a.inspections, limits: ofRecord},
		{pattern: "POST /v1/inspections", answer: a.addInspection, limits: ofRecord},
		{pattern: "DELETE /v1/inspections/{id}", answer: a.endInspection, limits: ofRecord},
		{pattern: "GET /v1/inspection", answer: a.inspecting(a.inspect), limits: ofLink, priority: asBoard},
		{pattern: "GET /v1/inspection/days", answer: a.inspecting(a.inspectDays), limits: ofLink, priority: asBoard},
		{
			pattern: "GET /v1/inspection/statements/{period}", answer: a.inspecting(a.inspectFile), limits: ofLink.with(exportQuota),
			priority: asExport, deadline: exportDeadline,
		},

		// Files.
		{
			pattern: "POST /v1/shifts/import", answer: a.movingIn((*movein.Import).Shifts), limits: ofFile.with(importQuota),
			steps: limitOnly, priority: asExport, deadline: rosterDeadline,
		},
		{
			pattern: "POST /v1/leave-balances/import", answer: a.movingIn((*movein.Import).Balances), limits: ofFile.with(importQuota),
			steps: limitOnly, priority: asExport, deadline: rosterDeadline,
		},
		{
			pattern: "POST /v1/wages/import", answer: a.movingIn((*movein.Import).Wages), limits: ofFile.with(importQuota),
			steps: limitOnly, priority: asExport, deadline: rosterDeadline,
		},
		{pattern: "GET /v1/import-answers", answer: a.listImportAnswers, limits: ofRecord},
		{pattern: "PUT /v1/import-answers", answer: a.changeImportAnswers, limits: ofDocument},
		{pattern: "POST /v1/import-answers", answer: a.changeImportAnswers, limits: ofDocument},
		{
			pattern: "POST /v1/punch-files", answer: a.readPunchFile, limits: ofFile.with(importQuota),
			steps: limitOnly, priority: asExport, deadline: rosterDeadline, travel: idempotent,
		},
		{pattern: "GET /v1/imports", answer: a.listImports, limits: ofPage, priority: asExport},
		{
			pattern: "POST /v1/imports", answer: a.rememberImport, limits: ofFile.with(recordQuota),
			priority: asExport, deadline: rosterDeadline, travel: idempotent,
		},
		{pattern: "GET /v1/imports/held", answer: a.listHeldRows, limits: ofPage, priority: asExport},
		{
			pattern: "POST /v1/imports/held", answer: a.changeHeldRows, limits: ofFile.with(recordQuota),
			priority: asExport, deadline: rosterDeadline, travel: idempotent,
		},
		{pattern: "GET /v1/imports/taken-ids", answer: a.findTakenIDs, limits: ofPage, priority: asExport},
		{pattern: "POST /v1/imports/parts", answer: a.carryOutParts, limits: ofFile, priority: asExport, deadline: rosterDeadline, travel: idempotent},
		{pattern: "POST /v1/imports/impact", answer: a.previewPunches, limits: ofFile, priority: asExport, deadline: rosterDeadline, travel: idempotent},
		{pattern: "GET /v1/employees/{employee}/punch-details", answer: a.punchDetails, limits: ofPage},

		// Access.
		{pattern: "POST /v1/session", answer: a.beginSession, limits: ofStranger, travel: idempotent},
		{pattern: "DELETE /v1/session", answer: a.endSession, limits: ofRecord, travel: idempotent},
		{pattern: "POST /v1/codes", answer: a.makeCode, limits: ofRecord},
		{pattern: "DELETE /v1/sessions/{role}/{subject}", answer: a.endSessions, limits: ofRecord},
		{pattern: "GET /v1/session", answer: a.describeCaller, limits: ofRecord, steps: noSteps, travel: stays},
		{pattern: "POST /v1/invitations", answer: a.invite, limits: ofDocument},
		{pattern: "GET /v1/employees/{employee}/roles", answer: a.readRoles, limits: ofRecord},
		{pattern: "PUT /v1/employees/{employee}/roles", answer: a.setRoles, limits: ofRecord},
		{pattern: "GET /v1/employees/{employee}/devices", answer: a.listDevices, limits: ofRecord},
		{pattern: "DELETE /v1/employees/{employee}/devices", answer: a.signOutDevices, limits: ofRecord},
		{pattern: "GET /v1/kiosks", answer: a.listKiosks, limits: ofRecord},
		{pattern: "GET /v1/credentials", answer: a.listCredentials, limits: ofPage},
		{pattern: "DELETE /v1/credentials/{id}", answer: a.endCredential, limits: ofRecord},
		{pattern: "GET /v1/company/self-approval", answer: a.selfApproval, limits: ofPage},
		{pattern: "PUT /v1/company/self-approval", answer: a.answerSelfApproval, limits: ofDocument},
		{pattern: "GET /v1/api-keys", answer: a.listKeys, limits: ofRecord},
		{pattern: "POST /v1/api-keys", answer: a.addKey, limits: ofRecord},
		{pattern: "PUT /v1/api-keys/{id}/keeper", answer: a.keepKey, limits: ofRecord},
		// Punches may be waiting for a renewed token, so the two routes of providers have the priority of stored punches. They do
		// not count towards the limit on concurrent reads, because a slow provider would exhaust it.
		{
			pattern: "GET /v1/providers/{provider}", answer: a.atProvider(describeProvider), limits: ofStranger,
			steps: noSteps, priority: asStored, travel: stays,
		},
		{
			pattern: "POST /v1/providers/{provider}/token", answer: a.atProvider(a.exchangeGrant), limits: ofStranger,
			steps: noSteps, priority: asStored, travel: stays,
		},
		{pattern: "GET /v1/sign-in", answer: signingIn(a.signInWays), limits: ofStranger, travel: stays},
		{pattern: "POST /v1/sign-in/preview", answer: signingIn(a.previewCode), limits: ofStranger, travel: idempotent},
		{pattern: "POST /v1/sign-in/mail", answer: signingIn(a.askByMail), limits: ofStranger, travel: idempotent},
		{pattern: "POST /v1/sign-in/mail/code", answer: proving(a.signInByMail), limits: ofStranger},
		{pattern: "POST /v1/sign-in/recovery", answer: proving(a.signInByRecoveryCode), limits: ofStranger, travel: idempotent},
		{pattern: "POST /v1/sign-in/passkey/options", answer: signingIn(a.beginPasskey), limits: ofStranger, travel: idempotent},
		{pattern: "POST /v1/sign-in/passkey", answer: proving(a.signInByPasskey), limits: ofStranger},
		{pattern: "GET /v1/me/sign-in", answer: signingIn(a.ownAccount), limits: ofRecord},
		{pattern: "DELETE /v1/me/devices/{id}", answer: signingIn(a.removeOwn), limits: ofRecord},
		{pattern: "DELETE /v1/me/passkeys/{id}", answer: signingIn(a.removeOwn), limits: ofRecord},
		{pattern: "POST /v1/me/device-codes", answer: signingIn(a.addDeviceCode), limits: ofRecord},
		{pattern: "POST /v1/me/passkeys/options", answer: signingIn(a.beginRegistration), limits: ofRecord},
		{pattern: "POST /v1/me/passkeys", answer: signingIn(a.registerPasskey), limits: ofRecord},
		{pattern: "POST /v1/me/recovery-codes", answer: signingIn(a.newRecoveryCodes), limits: ofRecord},
		{pattern: "PUT /v1/me/confirmed-email", answer: signingIn(a.confirmAddress), limits: ofRecord},
		{pattern: "PUT /v1/company/sign-in", answer: signingIn(a.requireProvider), limits: ofRecord},

		// E-mail.
		{pattern: "POST /v1/mail/invitations", answer: a.inviteByMail, limits: ofDocument},
		{pattern: "GET /v1/mail/subscription", answer: a.subscription, limits: ofLink, steps: limitOnly},
		{pattern: "POST /v1/mail/subscription", answer: a.subscription, limits: ofLink, steps: limitOnly},
		{pattern: "GET /v1/mail", answer: a.describeMail, limits: ofRecord},

		// The node itself.
		{pattern: "GET /v1/regions", answer: a.regions, limits: ofRecord, steps: noSteps, priority: neverShed, deadline: readDeadline},
		{pattern: "GET /readyz", answer: a.ready, limits: ofStranger, steps: noSteps, priority: neverShed, deadline: readDeadline, noSpan: true},
		{pattern: "GET /writez", answer: a.writable, limits: ofStranger, steps: noSteps, priority: neverShed, deadline: readDeadline, noSpan: true},
		{pattern: "GET /openapi.yaml", answer: serveOpenAPI, limits: ofStranger, steps: noSteps, priority: neverShed, deadline: readDeadline},
	}
}
