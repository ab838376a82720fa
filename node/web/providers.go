package web

import (
	"encoding/json/jsontext"
	"encoding/json/v2"
	"net/http"
	"strings"

	"github.com/punchclock/punchclock/node/internal/access/provider"
)

// signInSettings returns the JSON that tells the pages where people can sign in, or "" if there are only links and codes.
func (c Config) signInSettings() (string, error) {
	settings := struct {
		*Issuer
		Providers [][2]string `json:"providers,omitempty"` // id and label
	}{Issuer: c.Issuer}
	offered := c.Issuer != nil
	for _, p := range c.Providers {
		offered = offered || p.ClientID != ""
		if p.ClientID != "" && !p.Unlisted {
			settings.Providers = append(settings.Providers, [2]string{p.ID, p.Label})
		}
	}
	if !offered {
		return "", nil
	}
	text, err := json.Marshal(settings, jsontext.EscapeForHTML(true))
	return string(text), err
}

// returnFromProvider serves /sign-in/ID, a provider's redirect URI, and reports whether the request was for one. Each
// provider has its own URI so that the page knows who has responded. Otherwise one company's provider could pass a person
// on to another's, and would then be sent that provider's code (a mix-up attack).
func (p *Pages) returnFromProvider(w http.ResponseWriter, r *http.Request) bool {
	id, ok := strings.CutPrefix(r.URL.Path, "/sign-in/")
	if !ok || !p.signIn || r.Method != http.MethodGet || !provider.ValidID(id) {
		return false
	}
	query := r.URL.Query()
	page := "/"
	if strings.HasPrefix(query.Get("state"), "board.") {
		page = "/board"
	}
	query.Set("via", id)
	w.Header().Set("Location", page+"?"+query.Encode())
	w.WriteHeader(http.StatusSeeOther)
	return true
}
