package workload

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"sync"
)

// journey is a task of one or more writes. run reports whether it reached its end.
type journey struct {
	name string
	run  func(user, context.Context) bool
}

// journeys lists all journeys except the errands, and the punch, which has its own pace.
var journeys = []journey{
	{"correcting a day", user.correct},
	{"planning a shift", user.planShift},
	{"claiming an open shift", user.claimShift},
	{"taking leave", user.takeLeave},
	{"importing an employee", user.importHire},
	{"importing punches", user.importPunches},
	{"signing in and out", user.signInAndOut},
	{"closing a period", user.closePeriod},
}

// withErrands returns the journeys together with every nth errand, beginning with the given one.
func withErrands(first, nth int) []journey {
	list := slices.Clone(journeys)
	for i := first; i < len(errands); i += nth {
		list = append(list, journey{errands[i].name, errands[i].run})
	}
	return list
}

const (
	// pastDays is how far back corrections and imports reach. Closings cover more and more of these dates, so later
	// corrections and imports become adjustments.
	pastDays = 14
	// futureDays is the number of dates that each of the planning journeys can use, because shifts can be offered at most
	// 61 days ahead. They last for about 20 minutes, after which those journeys write nothing.
	futureDays = 58
)

// futureDate returns a date that no other write of this kind has used.
func (u user) futureDate(kind Kind) (date string, ok bool) {
	n := u.next(kind)
	return u.date(2 + n), n < futureDays
}

func (u user) pastDate() string { return u.date(-2 - rand.IntN(pastDays-1)) }

func inOrOut(n int) string { return []string{"in", "out"}[n%2] }

// punch records a punch. Now and then an employee also tries to punch for a colleague, which is forbidden.
func (u user) punch(ctx context.Context) bool {
	n := u.next(Punch)
	send := func(sender string, expect expectation) bool {
		id := newID()
		body := object{"id": id, "employee": puncher(n), "kind": inOrOut(n / punchers)}
		return u.write(ctx, intent{kind: Punch, key: id, request: u.as(sender, "POST /v1/punches", body), expect: expect, punch: body})
	}
	if n%20 == 0 {
		send(corrected, invalid)
	}
	return send(owner, valid)
}

// correct adds a session to a past day. The owner enters its start, and accepts the employee's request for its end.
func (u user) correct(ctx context.Context) bool {
	date := u.pastDate()
	hour := 6 + rand.IntN(12)
	add := func(id, sender, kind string, minute int) bool {
		at := fmt.Sprintf("%sT%02d:%02d", date, hour, minute)
		body := object{"id": id, "employee": corrected, "op": "add", "kind": kind, "at": at, "reason": "forgot to punch"}
		return u.write(ctx, intent{kind: Correction, key: id, request: u.as(sender, "POST /v1/corrections", body)})
	}
	requested := newID()
	if !add(newID(), owner, "in", 0) || !add(requested, corrected, "out", 45) {
		return false
	}
	decide := u.asOwner("POST /v1/corrections/"+requested+"/decision", object{"decision": "accepted"})
	return u.write(ctx, intent{kind: Decision, key: requested, request: decide})
}

var lunchShift = object{"start": "10:00", "end": "14:00"}

func (u user) planShift(ctx context.Context) bool {
	date, ok := u.futureDate(Shift)
	if !ok {
		return true
	}
	body := object{"changes": []object{{"employee": planned, "date": date, "shift": lunchShift}}}
	return u.write(ctx, intent{kind: Shift, key: date, request: u.asOwner("POST /v1/shifts", body)})
}

const offerID = "lunch"

// claimShift posts an open shift, lets two employees claim it at once, and approves the claim that has won.
func (u user) claimShift(ctx context.Context) bool {
	date, ok := u.futureDate(OpenShift)
	if !ok {
		return true
	}
	offer := "/v1/shift-offers/" + date + "/" + offerID
	if !u.write(ctx, intent{kind: OpenShift, key: date, request: u.asOwner("PUT "+offer, object{"shift": lunchShift})}) {
		return false
	}

	won := make([]bool, len(claimants))
	var race sync.WaitGroup
	for i, name := range claimants {
		claim := intent{kind: Claim, key: date + " " + name, request: u.as(name, "PUT "+offer+"/claim", object{}), expect: contested}
		race.Go(func() { won[i] = u.write(ctx, claim) })
	}
	race.Wait()
	winner := slices.Index(won, true)
	if winner < 0 {
		return false
	}
	approve := u.asOwner("POST "+offer+"/decision", object{"employee": claimants[winner], "state": "approved"})
	return u.write(ctx, intent{kind: ClaimApproval, key: date, request: approve})
}

// takeLeave requests a day of leave and approves it. A second request for the same day must be refused.
func (u user) takeLeave(ctx context.Context) bool {
	date, ok := u.futureDate(Leave)
	if !ok {
		return true
	}
	ask := func(id string, expect expectation) bool {
		body := object{"id": id, "employee": absent, "kind": "leave", "from": date, "to": date}
		return u.write(ctx, intent{kind: Leave, key: id, request: u.as(absent, "POST /v1/leave-requests", body), expect: expect})
	}
	id := newID()
	if !ask(id, valid) {
		return false
	}
	ask(newID(), invalid)
	approve := u.asOwner("POST /v1/employees/"+absent+"/leave-requests/"+id+"/decision", object{"state": "approved"})
	return u.write(ctx, intent{kind: LeaveApproval, key: id, request: approve})
}

const hirePrefix = "hire-"

func (u user) importHire(ctx context.Context) bool {
	id := fmt.Sprint(hirePrefix, u.next(ImportedHire))
	list := file("employee,name,active_from\n" + id + ",New colleague," + u.date(0) + "\n")
	return u.write(ctx, intent{kind: ImportedHire, key: id, request: u.asOwner("POST /v1/roster/employees", list)})
}

// importPunches has a node read a file with a past session, and uploads its punches, as the browser does.
func (u user) importPunches(ctx context.Context) bool {
	// The id of an imported punch follows from its time, so each import has its own second.
	n := u.next(ImportedPunch)
	at := func(date string, hour int) string { return fmt.Sprintf("%s %02d:%02d:%02d", date, hour, n/60%60, n%60) }
	date := u.pastDate()
	hour := 6 + 2*rand.IntN(6)
	list := file(fmt.Sprintf("employee,kind,time\n%[1]s,in,%[2]s\n%[1]s,out,%[3]s\n", imported, at(date, hour), at(date, hour+1)))

	var read struct{ Punches []struct{ Punch object } }
	if u.api.fetchJSON(ctx, u.asOwner("POST /v1/punch-files", list), &read) != nil {
		return false
	}
	for _, line := range read.Punches {
		if !u.write(ctx, u.upload(ImportedPunch, line.Punch)) {
			return false
		}
	}
	return len(read.Punches) == 2
}

// upload sends a punch that was made earlier.
func (c *company) upload(kind Kind, punch object) intent {
	batch := c.asOwner("POST /v1/punches/batch", object{"punches": []object{punch}})
	return intent{kind: kind, key: fmt.Sprint(punch["id"]), request: batch, verdict: resultOfBatch, punch: punch}
}

// resultOfBatch returns the result of the only punch in a batch, because the batch has status 200 even if that punch fails.
func resultOfBatch(got response) response {
	if !got.ok() {
		return got
	}
	var batch struct {
		Results [1]struct {
			Status  int
			Problem json.RawMessage
		}
	}
	if err := json.Unmarshal(got.body, &batch); err != nil {
		return response{body: []byte(err.Error())}
	}
	return response{status: batch.Results[0].Status, body: batch.Results[0].Problem}
}

// signInAndOut signs two devices in and the second one out, so that the audit has both a live and an ended session.
func (u user) signInAndOut(ctx context.Context) bool {
	if _, _, ok := u.signIn(ctx); !ok {
		return false
	}
	key, token, ok := u.signIn(ctx)
	if !ok {
		return false
	}
	attempts := 0
	return u.write(ctx, intent{
		kind: SignOut, key: key, token: token, line: "DELETE /v1/session",
		verdict: func(got response) response {
			attempts++
			if attempts > 1 && got.status == http.StatusUnauthorized { // an earlier attempt has ended the session
				return response{status: http.StatusNoContent}
			}
			return got
		},
	})
}

func (u user) signIn(ctx context.Context) (key, token string, ok bool) {
	code, err := u.invite(ctx, signer)
	if err != nil {
		return "", "", false
	}
	key = fmt.Sprint("device-", u.next(SignIn))
	token = newToken()
	u.mu.Lock()
	u.sessions[key] = token
	u.mu.Unlock()
	redeem := request{line: "POST /v1/session", body: object{"code": code, "token": token}}
	return key, token, u.write(ctx, intent{kind: SignIn, key: key, request: redeem})
}
