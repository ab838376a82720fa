package table

// The usual headers of the columns that identify a person, separated by commas.
const (
	EmployeeIDWords = "employee id, employee number, employee no, employee code, emp id, emp no, emp code, staff id, staff number, staff no, " +
		"personnel number, personalnummer, personalnr, persnr, mitarbeiternummer, mitarbeiternr, mitarbeiter id, " +
		"id de empleado, id empleado, número de empleado, no de empleado, código de empleado, legajo, 工号, 员工工号, 员工编号, 员工号, 员工ID, 职工号, 人员编号"
	NameWords      = "full name, employee name, staff name, mitarbeitername, vollständiger name, nombre completo, nombre y apellidos, 姓名, 员工姓名"
	FirstNameWords = "given name, forename, vorname, nombres, nombre de pila"
	LastNameWords  = "surname, family name, nachname, familienname, apellido, apellidos, primer apellido"
)
