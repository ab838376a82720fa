package e2e_test

import (
	"fmt"
	"testing"
)

// speaks returns a script that sets the language of the browser.
func speaks(tag string) string {
	return fmt.Sprintf(`Object.defineProperty(navigator, "languages", { value: [%q] })`, tag)
}

func TestAChineseBrowserGetsChinesePagesWithNamesByPinyin(t *testing.T) {
	t.Parallel()
	s := newShop(t, "a", "b", "c", "d")
	s.Post("/v1/roster/employees", []object{
		{"employee": "a", "name": "张伟"}, {"employee": "b", "name": "曾毅"}, {"employee": "c", "name": "李娜"}, {"employee": "d", "name": "陈静"},
	})
	person{s.world, s.company, ""}.listed(t, "陈静")
	const byPinyin = `/陈静.*李娜.*曾毅.*张伟/s.test(document.body.innerText)`

	// Left to itself, a browser from Taiwan would sort by strokes.
	m := s.board(speaks("zh-TW"))
	m.await(`document.documentElement.lang === "zh"`)
	m.await(byPinyin)
	m.sound()
	for _, screen := range []string{"考勤表", "排班", "员工"} {
		m.hit(screen)
		m.await(fmt.Sprintf(`document.querySelector("h1")?.textContent === %q && %s`, screen, byPinyin))
	}

	k := s.open("/kiosk", s.TokenOf("kiosk", "door"), speaks("zh-CN"))
	k.await(byPinyin)
	k.hit("李娜")
	k.hit("确认")
	k.shows("greeting", "李娜")

	p := s.open("/", s.TokenOf("employee", "a"), speaks("zh-CN"))
	p.press("上班打卡")
	p.shows("status", "已打上班卡")
}
