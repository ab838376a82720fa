package apitest

import "testing"

func TestEmptyCellsCanLeaveTheStoredValues(t *testing.T) {
	t.Parallel()
	s := newFarShop(t)
	const header = "employees employee,name,team,active_from,active_to,zone,flexitime_balance,flexitime_from "
	s.given(header + "eva,Eva,Bar,<-90>,<-9>,Asia/Tokyo,12:30,<-30>")
	stored := shown("/v1/employees/eva?fresh=1", "team", "employment.0.first_day", "employment.0.last_day", "zone", "flexitime_seconds", "flexitime_from")

	emptied := change{table: header + "eva,Eva,Floor,,,,,"}
	s.wantVerdict(s.try(s.Token, byCSV, emptied), "line 1 invalid")
	s.wantView(stored, "Bar <-90> <-9> Asia/Tokyo 45000 <-30>")
	s.wantVerdict(s.try(s.Token, byCSV, emptied, "answer=empty_cell=stay"), "ok")
	s.wantView(stored, "Floor <-90> <-9> Asia/Tokyo 45000 <-30>")

	// A stated zero and a later period of employment remove nothing.
	s.wantVerdict(s.try(s.Token, byCSV, change{table: header + "eva,Eva,Floor,<5>,,Asia/Tokyo,0,<-30>"}), "ok")
	s.wantView(stored, "Floor <-90> <-9> Asia/Tokyo none <-30>")
}

func TestIDsFromNamesAddNobodyTwice(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	s.given("employees employee,name owner,Olga")
	Call[object](s, s.Token, "POST /v1/roster/employees?ids_from_names=1", []byte("name,team\nOlga,Office\nBen Ott,Bar\n"), 200)
	s.wantView(shown("/v1/roster/employees?fresh=1", "entries.0.employee", "entries.1.employee", "entries.1.team", "entries.2"), "ben.ott owner Office none")
}
