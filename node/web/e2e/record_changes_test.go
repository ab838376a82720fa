package e2e_test

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

// cut lets the manager correct a punch of Anna's first day.
func (w *witness) cut(correction object) {
	w.Helper()
	correction["id"] = idAt(time.Now())
	correction["employee"] = "anna"
	correction["work_date"] = w.s.DateIn(-19)
	correction["reason"] = hostile
	w.s.Post("/v1/corrections", correction)
}

func TestPhoneSaysWhoCutItsHours(t *testing.T) {
	t.Parallel()
	w := newWitness(newShop(t, "anna"))
	w.cut(object{"op": "retime", "target": w.ids[1], "at": w.s.At(-19*24+14, 30)})
	w.setClosed(true)
	w.look("Worked after corrections: 18:30", "1 punch was moved 1:30 h by mia")
	w.hit("View statement")
	w.hit("Confirm")
	w.sees("You confirmed this on")

	w.cut(object{"op": "void", "target": w.ids[0]})
	wait(t, "an amendment", func() bool { return w.status().Amendments > 0 })
	w.look("Amended since you confirmed", "18:30 is now 12:00 (−6:30)", "1 punch was cancelled by mia")
	w.await(`!document.querySelector(".record-good")`)
	w.wantAlarm(false)
	w.sound()

	w.tamper(`UPDATE seals SET disclosures = '[]' WHERE company_id = $1 AND employee_id = 'anna'`)
	for range 2 { // the alarm must not replace the phone's copy
		w.look("Names or reasons have been removed")
	}
	if evidence := string(w.download("Download evidence")); !strings.Contains(evidence, `"value":"mia"`) {
		t.Errorf("the phone's copy no longer names the author: %s", evidence)
	}

	s := w.s
	s.Post("/v1/roster/employees", []object{{"employee": "olga", "name": "Olga Novak"}})
	grant := object{"label": "Audit", "from": s.DateIn(-19), "to": s.DateIn(-19), "days": 1}
	link := api[struct{ Path string }](s, s.SessionOf(s.OwnerCode("olga")), "POST /v1/inspections", grant, 201)
	s.inspect(s.URL()+link.Path, s.DateIn(-19)).sees("This correction does not match the sealed record")
}

func (p *tab) checkFile(content, key string) {
	p.Helper()
	p.dropFile(content)
	p.enter("Public key", key)
	p.hit("Check the file")
}

func TestAnInspectorChecksAFileWithoutALink(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna", "ben")
	w := newWitness(s)
	w.setClosed(true)
	w.cut(object{"op": "retime", "target": w.ids[1], "at": s.At(-19*24+14, 30)})
	wait(t, "an amendment", func() bool { return w.status().Amendments > 0 })
	key := w.status().Keys[0]
	file := js[string](w.tab, fmt.Sprintf(`fetch("/v1/periods/past/statements", { headers: { Authorization: "Bearer %s" } }).then((r) => r.text())`, s.token))

	p := s.tab(t)
	p.open(s.URL() + "/inspect")
	p.checkFile(file, key)
	for _, text := range []string{"The seal is valid", "20:00 is now 18:30 (−1:30)", "By mia", hostile, "does not calculate the hours again"} {
		p.sees(text)
	}
	p.sound()
	p.choose("#language", "ar")
	p.sees("الساعات النهائية")
	p.checkSchemes("a checked file in Arabic")
	p.choose("#language", "en")

	p.checkFile(strings.Replace(file, "28800", "28801", 1), key)
	p.sees("Not verified. The file was altered")
	p.await(`!document.body.innerText.includes("Final hours")`)
	p.checkFile(file[:len(file)/2], key)
	p.sees("it is cut short")
	p.checkFile(file, key[1:])
	p.sees("incomplete or mistyped")
	js[bool](p, `Object.defineProperty(File.prototype, "size", { value: 100e6 + 1 }), true`)
	p.checkFile(file, key)
	p.sees("more than 100 MB")
	if js[bool](p, `performance.getEntriesByType("resource").some(({ name }) => name.includes("/v1/"))`) {
		t.Error("the page has called the API, although it promises that the file stays on the device")
	}
}
