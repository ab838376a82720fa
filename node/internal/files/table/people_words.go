package table

// The usual headers of the columns that identify a person, separated by commas.
const (
	EmployeeIDWords = "employee id, employee number, employee no, employee code, emp id, emp no, emp code, staff id, staff number, staff no, " +
		"personnel number, personalnummer, personalnr, persnr, mitarbeiternummer, mitarbeiternr, mitarbeiter id, " +
		"id de empleado, id empleado, número de empleado, no de empleado, código de empleado, legajo"
	NameWords      = "full name, employee name, staff name, mitarbeitername, vollständiger name, nombre completo, nombre y apellidos"
	FirstNameWords = "given name, forename, vorname, nombres, nombre de pila"
	LastNameWords  = "surname, family name, nachname, familienname, apellido, apellidos, primer apellido"
)
