package apitest

import "testing"

func TestAnErasureWaitsForDevicesThatMayHoldPunches(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	s.given(`POST /v1/roster/employees [{"employee":"ana","name":"Ana","active_from":"<-9>","active_to":"<-5>"}]`)
	Call[object](s, s.Token, "POST /v1/sources/door/contact", nil, 204)
	s.until("the device and the days are stored", func() bool { return s.rowsOf("sources") == 1 && s.rowsOf("days") == 5 })
	erase := []string{"employee", "erase", s.Company, "ana", "--reason=request", s.admin()}
	for _, door := range []string{
		`last_contact = now() - interval '7 days'`,
		`last_contact = now(), waiting = 3, oldest = now() - interval '7 days'`,
	} {
		s.sql(`UPDATE sources SET ` + door + ` WHERE company_id = $1`)
		s.wantCommand(1, erase, `the devices \["door"\] may still hold punches`)
	}
	s.sql(`UPDATE sources SET oldest = now() - interval '1 hour' WHERE company_id = $1`) // she had left by then
	s.wantCommand(0, erase, "is erased")
}
