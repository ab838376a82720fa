// How leave is described, on the phone and in the manager's application.

import type { Schemas } from "../lib/api";
import { date, dateRange, duration } from "../lib/format";
import { texts } from "../lib/text";

export type Leave = Schemas["LeaveRequest"];
export type Balance = Schemas["LeaveBalance"];

export const term = texts({
  kind_leave: ["Annual leave", "Urlaub", "Vacaciones", "إجازة سنوية"],
  kind_vacation: ["Vacation", "Urlaub", "Vacaciones", "إجازة"],
  kind_sick: ["Sick leave", "Krank", "Baja médica", "إجازة مرضية"],
  timeOff: ["Time off", "Abwesenheiten", "Ausencias", "الإجازات"],
  type: ["Leave type", "Abwesenheitsart", "Tipo de ausencia", "نوع الإجازة"],
  firstDay: ["First day", "Erster Tag", "Primer día", "اليوم الأول"],
  lastDay: ["Last day", "Letzter Tag", "Último día", "اليوم الأخير"],
  length: ["Duration", "Dauer", "Duración", "المدة"],
  full: ["Full day", "Ganzer Tag", "Día completo", "يوم كامل"],
  first_half: ["First half", "Erste Hälfte", "Primera mitad", "النصف الأول"],
  second_half: ["Second half", "Zweite Hälfte", "Segunda mitad", "النصف الثاني"],
  minutes: ["A few hours", "Stundenweise", "Unas horas", "بضع ساعات"],
  rest: ["Rest of the day", "Rest des Tages", "Resto del día", "بقية اليوم"],
  pending: ["Pending", "Offen", "Pendiente", "قيد الانتظار"],
  approved: ["Approved", "Genehmigt", "Aprobada", "مقبول"],
  declined: ["Declined", "Abgelehnt", "Rechazada", "مرفوض"],
  cancelled: ["Cancelled", "Storniert", "Cancelada", "ملغى"],
  cancel: ["Cancel leave", "Stornieren", "Anular", "إلغاء الإجازة"],
  days: ["{n} working day|{n} working days", "{n} Arbeitstag|{n} Arbeitstage", "{n} día laborable|{n} días laborables", "أيام العمل: {n}"],
  left: [
    "{left} of {n} day left|{left} of {n} days left",
    "{left} von {n} Tag übrig|{left} von {n} Tagen übrig",
    "Saldo: {left} de {n} día|Saldo: {left} de {n} días",
    "الأيام المتبقية: {left} من {n}",
  ],
  used: ["{n} day used|{n} days used", "{n} Tag|{n} Tage", "{n} día usado|{n} días usados", "الأيام المستخدمة: {n}"],
  hourCount: ["{n} hour|{n} hours", "{n} Stunde|{n} Stunden", "{n} hora|{n} horas", "الساعات: {n}"],
  hoursLeft: ["{left} of {n} hours left", "{left} von {n} Stunden übrig", "Saldo: {left} de {n} horas", "الساعات المتبقية: {left} من {n}"],
  expiring: ["use {n} by {date}", "{n} bis {date} nehmen", "usar {n} hasta el {date}", "استخدم {n} حتى {date}"],
  asked: ["{n} pending", "{n} beantragt", "{n} por aprobar", "قيد الانتظار: {n}"],
  available: ["{time} available", "{time} verfügbar", "Disponible: {time}", "المتاح: {time}"],
  booked: ["{time} booked", "{time} verplant", "Reservado: {time}", "المحجوز: {time}"],
  noAccount: ["No flexitime account", "Kein Gleitzeitkonto", "Sin bolsa de horas", "لا يوجد رصيد ساعات"],
  overlap: [
    "These dates overlap other time off.",
    "In diesem Zeitraum gibt es bereits eine Abwesenheit.",
    "Estas fechas coinciden con otra ausencia.",
    "تتداخل هذه التواريخ مع إجازة أخرى.",
  ],
});

/** A company's own kinds are shown as it wrote them. */
export const kindName = (kind: string): string => term.maybe(`kind_${kind}`) ?? kind;

export function period({ from, to, part, minutes, days }: Leave): string {
  const length = minutes ? duration(minutes * 60) : part !== "full" && term(part);
  return [dateRange(from, to), length, term("days", { n: days })].filter(Boolean).join(" · ");
}

export function balanceText(balance: Balance): string {
  const { remaining: left, used, pending } = balance.statement ?? balance;
  const { unit, expiring, expires_on: last } = balance.statement ?? {};
  const { account, available_seconds: available, booked_seconds: booked, pending_seconds: asked } = balance.in_lieu ?? {};
  return [
    left === undefined ? term("used", { n: used }) : term(unit === "hours" ? "hoursLeft" : "left", { left, n: left + used }),
    account === false && term("noAccount"),
    available !== undefined && term("available", { time: duration(available) }),
    booked && term("booked", { time: duration(booked) }),
    pending && term("asked", { n: asked ? duration(asked) : pending }),
    expiring && last && term("expiring", { n: expiring, date: date(last) }),
  ]
    .filter(Boolean)
    .join(" · ");
}

export const yearOf = (date: string): number => Number(date.slice(0, 4));

/** A leave year that does not start in January is written like 2026/27. */
export const yearName = ({ year, from }: { year: number; from?: string }): string =>
  !from || from.endsWith("01-01") ? String(year) : `${year}/${String(year + 1).slice(2)}`;

/** Returns the leave year of a date, given the first date of any leave year. */
export const leaveYearOf = (day: string, first = ""): number => yearOf(day) - Number(day.slice(5) < first.slice(5));

/** An employee disputes a sealed day by requesting a note, which changes no hours even if it is accepted. */
export const isDispute = ({ op, source }: { op?: unknown; source?: unknown }): boolean => op === "note" && source === "dispute";
