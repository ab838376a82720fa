package e2e_test

import "fmt"

// These helpers find things as a person does: by their visible words, within the topmost dialog if one is open.

func labelled(selector, text string) string {
	return fmt.Sprintf(`((all, name) => all.find((e) => name(e) === %[2]q) ?? all.find((e) => name(e).startsWith(%[2]q)))(
		[...([...document.querySelectorAll("dialog[open]")].pop() ?? document).querySelectorAll(%[1]q)]
			.filter((e) => e.checkVisibility() && !e.disabled && e.ariaDisabled !== "true"),
		(e) => (e.ariaLabel ?? (e.labels?.[0] ?? e).textContent).trim())`, selector, text)
}

// hit presses a button, link or box.
func (p *tab) hit(text string) {
	p.Helper()
	p.await(`((e) => e && (e.focus(), e.click(), true))(` + labelled("button, a, summary, [type=checkbox], [type=radio]", text) + `)`)
}

// unfold opens a folded section, unless it is open already.
func (p *tab) unfold(title string) {
	p.Helper()
	p.await(`((e) => e && (e.parentElement.open || e.click(), true))(` + labelled("summary", title) + `)`)
}

// hitInMenu presses a button in the menu at the foot of the clock-in page.
func (p *tab) hitInMenu(text string) {
	p.Helper()
	p.unfold("Language, account and help")
	p.hit(text)
}

// importFor opens the import dialog of People for one kind of file.
func (p *tab) importFor(kind string) {
	p.Helper()
	p.hit("Import")
	p.enter("The file has", kind)
}

// accept opens a link with a one-time code, and presses the button that redeems it.
func (p *tab) accept(link string) {
	p.Helper()
	p.open(link)
	p.await(`((e) => e && (e.click(), true))(document.getElementById("agree"))`)
	p.await(`!location.hash`)
}

// enter sets the field with a label.
func (p *tab) enter(label, value string) {
	p.Helper()
	p.await(fmt.Sprintf(`((e, value) => e && Object.assign(e, { value }).value === value &&
		["input", "change"].map((name) => e.dispatchEvent(new Event(name, { bubbles: true }))))(%s, %q)`, labelled("input, select, textarea", label), value))
}

// sees waits for a text anywhere on the page.
func (p *tab) sees(text string) {
	p.Helper()
	p.await(fmt.Sprintf(`document.body.innerText.replace(/\s+/g, " ").includes(%q)`, text))
}

// sound checks that axe finds no violation, and that no hostile text has become markup.
func (p *tab) sound() {
	p.Helper()
	p.await(`!document.querySelector("[aria-busy=true]")`)
	if !js[bool](p, `"axe" in window`) {
		js[bool](p, axe+"; true")
	}
	for _, violation := range p.broken() {
		p.Error(violation)
	}
	if js[bool](p, `Boolean(document.querySelector("img[src=x]"))`) {
		p.Error("a user's text became markup")
	}
}
