package storedrules

import (
	"fmt"
	"strings"
	"testing"
)

func TestOnlyTheTargetsOfARollbackAreFound(t *testing.T) {
	for version, want := range map[string]string{
		"0.6": "0.6", "0.5": "0.5", "v0.5.0": "0.5", "0.4": "0.4", "v0.4.1": "0.4", "0.3": "0.3", "v0.3": "0.3", "0.3.12": "0.3",
		"": "", "0.2": "", "0.30": "", "0.3.": "", "0.3.x": "", "0.7": "",
	} {
		if got, found := FindRelease(version); got.Name != want || found != (want != "") {
			t.Errorf("Find(%q) = %q, %t, want %q", version, got.Name, found, want)
		}
	}
	if got, want := ReleaseNames(), "0.6, 0.5, 0.4 or 0.3"; got != want {
		t.Errorf("a refusal names the targets %q, want %q", got, want)
	}
}

func TestAReportKeepsWhatAReleaseDoesNotKnow(t *testing.T) {
	r := Report{}
	for _, f := range all() {
		r.Add(f, "shop", "")
	}
	oldest, _ := FindRelease("0.3")
	if got := r.UnknownTo(oldest); len(got) != len(r) {
		t.Errorf("%d features are unknown to 0.3, want all %d", len(got), len(r))
	}

	older, _ := FindRelease("0.4")
	got := r.UnknownTo(older)
	if got[Newer] == nil || got[APIKeys] == nil || got[Credentials] != nil || got[Features[0]] != nil {
		t.Errorf("%d features are unknown to 0.4, want API keys and the rules of a newer release among them, and none that 0.4 has added", len(got))
	}

	previous, _ := FindRelease("0.5")
	got = r.UnknownTo(previous)
	if got[Newer] == nil || got[APIKeys] != nil || got[MakeUpDays] != nil {
		t.Errorf("%d features are unknown to 0.5, want the rules of a newer release among them, and none that 0.5 has added", len(got))
	}

	last, _ := FindRelease("0.6")
	got = r.UnknownTo(last)
	if got[Newer] == nil || got[RestDays] != nil || got[RestoreWarnings] != nil {
		t.Errorf("%d features are unknown to 0.6, want the rules of a newer release among them, and none that 0.6 has added", len(got))
	}
}

func TestAReportIsBoundedAndEscaped(t *testing.T) {
	r, out := Report{}, new(strings.Builder)
	for i := range maxPlaces + 3 {
		r.Add(Credentials, "shop", fmt.Sprint("\x1b[2J", i))
	}
	r.Print(out)
	if got := out.String(); strings.Contains(got, "\x1b") || !strings.Contains(got, "9 and 3 more\n") {
		t.Errorf("13 places with an escape character print as %q", got)
	}
}

func TestVerdict(t *testing.T) {
	for _, c := range []struct {
		effect             Effect
		allowIgnored, safe bool
	}{{Note, false, true}, {Ignored, false, false}, {Ignored, true, true}, {Unreadable, true, false}} {
		r := Report{}
		r.Add(&Feature{Effect: c.effect}, "shop", "")
		if err := r.Verdict(new(strings.Builder), Releases[0], c.allowIgnored); (err == nil) != c.safe {
			t.Errorf("%+v: got %v", c, err)
		}
	}
}
