// The titles of the screens, with which the navigation and other screens link to them.

import { texts } from "./text";

export const title = texts({
  today: ["Today", "Heute", "Hoy", "اليوم", "今天"],
  timesheets: ["Timesheets", "Zeiten", "Horas", "كشوف الدوام", "考勤表"],
  rota: ["Rota", "Dienstplan", "Turnos", "الورديات", "排班"],
  payrun: ["Pay runs", "Abrechnung", "Nóminas", "الرواتب", "考勤结算"],
  requests: ["Requests", "Anträge", "Solicitudes", "الطلبات", "审批"],
  people: ["People", "Personal", "Personal", "الموظفون", "员工"],
  history: ["History", "Verlauf", "Historial", "السجل", "操作日志"],
  settings: ["Settings", "Einstellungen", "Ajustes", "الإعدادات", "设置"],
  costs: ["Costs", "Kosten", "Costes", "التكاليف", "人工成本"],
  wages: ["Wage rates", "Lohnsätze", "Tarifas salariales", "معدلات الأجور", "工资标准"],
  attendance: ["Attendance", "Anwesenheit", "Asistencia", "الحضور", "考勤月报"],
});
