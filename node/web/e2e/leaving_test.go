package e2e_test

import (
	"archive/zip"
	"bytes"
	"testing"
)

func TestOwnerTakesTheDataAndAsksToLeave(t *testing.T) {
	t.Parallel()
	s := newShopIn(t, ownWorld(t), "olga", "ann")
	admin := "--database-url=" + s.DatabaseURL("eu-west")
	api[object](s, s.SessionOf(s.OwnerCode("olga")), "PUT /v1/company", object{"setup_done": true}, 200)
	s.OwnerCode("ann")
	s.Shop.Run("company", "incomplete", admin)
	s.Shop.Run("company", "complete", "--stop-waiting", admin)

	p := s.tab(t)
	p.accept(s.node("eu-west").PublicURL + "/board#code=" + s.OwnerCode("olga"))
	p.sees("wait until these owners have reviewed access: ANN, OLGA.")
	p.open(s.node("eu-west").PublicURL + "/board/settings/data")
	p.sees("Export all data")
	p.sound()
	file := p.download("Download")
	if archive, err := zip.NewReader(bytes.NewReader(file), int64(len(file))); err != nil || archive.File[0].Name != "README.txt" {
		t.Errorf("the download of %d bytes is no export: %v", len(file), err)
	}
	p.hit("Ask to close it")
	p.hit("Send the request")
	p.sees("Withdraw the request")
	p.hit("Today")
	p.sees("an owner asked the operator to close the company")

	s.Shop.Run("company", "close", s.Company, admin)
	p.open(s.node("eu-west").PublicURL + "/board/settings/data")
	p.sees("Until then the operator can reopen it")
	p.sound()
}
