package costs

import "testing"

func TestOnlyARiseOfMoreThanAFifthIsTooSteep(t *testing.T) {
	for growth, want := range map[Growth]bool{
		{Young: 100, Old: 120}: false, {Young: 100, Old: 121}: true, {Young: 100, Old: 10}: false, {}: false, {Old: 1}: true,
	} {
		if got := growth.TooSteep(); got != want {
			t.Errorf("%s: got %t, want %t", growth, got, want)
		}
	}
}
