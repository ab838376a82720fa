package fairshare

import (
	"context"
	"strconv"
	"testing"
	"testing/synctest"
)

func TestCompaniesTakeTurns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, served := NewSlots(1, 1), make(chan rune)
		const arrivals, want = "aaaabbbc", "abcababa"
		for _, company := range arrivals {
			go func() {
				release, _ := s.Take(For(t.Context(), string(company)))
				served <- company
				release()
			}()
			synctest.Wait()
		}
		var got []rune
		for range arrivals {
			got = append(got, <-served)
			synctest.Wait()
		}
		if string(got) != want {
			t.Errorf("%s were served as %s, want %s", arrivals, string(got), want)
		}
	})
}

func TestCallersWhoGiveUpLeaveNothingBehind(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := NewSlots(1, 1)
		release, _ := s.Take(t.Context())
		ctx, cancel := context.WithCancel(t.Context())
		for i := range 4000 {
			go func() {
				if _, err := s.Take(For(ctx, strconv.Itoa(i/2))); err == nil {
					t.Error("got a slot that is taken")
				}
			}()
		}
		synctest.Wait()
		cancel()
		synctest.Wait()
		if release(); len(s.lines) != 0 || s.Taken() != 0 {
			t.Errorf("%d companies and %d slots are left, want none", len(s.lines), s.Taken())
		}
	})
}
