package compat

import (
	"archive/zip"
	"crypto/sha256"
	"fmt"
	"io/fs"
	"net/http"
	"strings"
	"time"
)

// storeWages stores two rates of one person, the options of costs, and a key that manages them.
func storeWages(s *site) func() {
	c := s.newTenant("paid")
	operator := c.link("operator", "oskar")
	c.put("employees", "employee,name\npia,Pia Roth\n")
	c.punch("pia", closedDay, 8, 12)
	c.wantWorked("pia", closedDay, 4*time.Hour)
	s.call(operator, "POST", "/v1/wages", `{"changes":[{"employee":"pia","hourly":"14.50"}]}`)
	s.call(operator, "POST", "/v1/wages/import?date="+date(openDay), "employee,hourly\npia,15.25\n")
	s.call(operator, "PUT", "/v1/wages/options", `{"supplements":{"standby_hours":{"hourly":"2.75"}}}`)
	key := s.member(s.call(operator, "POST", "/v1/api-keys", `{"name":"HR","scopes":["manage_wages"]}`), "key")

	costs := "/v1/costs?only=actual&from=" + date(closedDay) + "&to=" + date(closedDay)
	s.watchGet(key, "/v1/wages?employee=pia", `"15.25"`)
	s.watchGet(operator, "/v1/wages", `"2.75"`)
	return func() {
		s.shows(operator, costs, `"58.00"`)
		s.call(key, "POST", "/v1/wages", `{"changes":[{"employee":"pia","hourly":"15.00"}]}`)
		s.shows(operator, costs, `"60.00"`)
		s.shows(key, "/v1/wages?employee=pia", `"15.25"`)
		s.shows(key, "/v1/wages?employee=pia", `"new":{"hourly":"14.50"}`) // the release's history stays beside ours
	}
}

// storePushDevices stores a phone's subscription, and with it the key that signs messages. Its owner has neither shifts nor
// requests, so nothing is ever sent.
func storePushDevices(s *site) func() {
	const endpoint = "https://push.invalid/pat"
	c := s.newTenant("pushed")
	c.put("employees", "employee,name\npat,Pat Doyle\n")
	pat := c.link("employee", "pat")
	// The key is the generator of the curve P-256.
	s.call(pat, "POST", "/v1/me/push/devices", `{"endpoint":"`+endpoint+`","language":"de","keys":{"auth":"AAAAAAAAAAAAAAAAAAAAAA",
		"p256dh":"BGsX0fLhLEJH-Lzm5WOkQPJ3A32BLeszoPShOUXYmMKWT-NC4v4af5uO5-tKfA-eFivOM1drMV7Oy7ZAaDe_UfU"}}`)
	device := fmt.Sprintf("%x", sha256.Sum256([]byte(endpoint)))[:16]

	s.watchGet(pat, "/v1/me/push", device)
	return func() {
		s.call(pat, "DELETE", "/v1/me/push/devices/"+device, "")
		s.shows(pat, "/v1/me/push", `"devices":[]`)
	}
}

// storeClosings stores a company that has asked to be closed, and one that is closed. Today's export of the closed company
// must have every file of the release's export, with the same rows.
func storeClosings(s *site) func() {
	leaving := s.newTenant("leaving")
	asker := leaving.link("operator", "oskar")
	s.call(asker, "PUT", "/v1/company/closing-request", `{"asked":true}`)

	c := s.newTenant("closed")
	operator := c.link("operator", "oskar")
	c.put("employees", "employee,name\ncy,Cy Vance\n")
	c.punch("cy", closedDay, 8, 12)
	c.wantWorked("cy", closedDay, 4*time.Hour)
	s.run("company", "close", c.id, "--without-request", s.database())
	s.await("the closing", func() bool { return strings.Contains(s.call(operator, "GET", "/v1/company/states", ""), "closed_at") })
	exported := s.unzip(s.call(operator, "GET", "/v1/company/export", ""))

	s.watchGet(asker, "/v1/company/states", "closing_asked_at")
	s.watchGet(operator, "/v1/company/states", "erasable_from")
	return func() {
		now := s.unzip(s.call(operator, "GET", "/v1/company/export", ""))
		for name := range exported {
			if _, ok := now[name]; !ok {
				s.Errorf("the company's export has lost the file %s", name)
			}
		}
		// The other tables also record what the nodes have done meanwhile, such as the export itself.
		for _, name := range []string{"tables/employees.jsonl", "tables/punches.jsonl"} {
			if !strings.Contains(exported[name], `"cy"`) {
				s.Errorf("the release's export lacks Cy in %s: %q", name, exported[name])
			}
			s.same("the export's "+name, exported[name], now[name])
		}

		const hire = "employee,name\ndi,Di Marsh\n"
		s.refuses(http.StatusServiceUnavailable, c.token, "POST", "/v1/roster/employees", hire)
		s.run("company", "reopen", c.id, s.database())
		s.await("an edit of the reopened company", func() bool {
			status, _ := s.request(c.token, "POST", "/v1/roster/employees", hire)
			return status == http.StatusOK
		})
		s.run("company", "close", leaving.id, s.database()) // which needs the stored request
	}
}

// unzip returns the content of each file in an archive.
func (s *site) unzip(archive string) map[string]string {
	s.Helper()
	reader, err := zip.NewReader(strings.NewReader(archive), int64(len(archive)))
	if err != nil {
		s.Fatal(err)
	}
	files := make(map[string]string)
	for _, file := range reader.File {
		content, err := fs.ReadFile(reader, file.Name)
		if err != nil {
			s.Fatal(err)
		}
		files[file.Name] = string(content)
	}
	return files
}
