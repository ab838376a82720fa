package store

import (
	"encoding/json/v2"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/store/compact"
	"github.com/punchclock/punchclock/node/punch"
)

// fillAtRandom sets every member of a value, so that the test also covers those that a day gains later.
func fillAtRandom(v reflect.Value, dice *rand.Rand) {
	at := time.Unix(1_700_000_000+dice.Int64N(1e8), dice.Int64N(2)*123_000).In(time.FixedZone("", 900*(dice.IntN(96)-48)))
	switch {
	case v.Type() == reflect.TypeFor[time.Time]():
		v.Set(reflect.ValueOf(at))
	case v.Type() == reflect.TypeFor[attendance.ID]():
		v.Set(reflect.ValueOf(attendance.ID(punch.IDAt(at))))
	case v.Kind() == reflect.Struct:
		for _, member := range v.Fields() {
			fillAtRandom(member, dice)
		}
	case dice.IntN(4) == 0: // the member stays empty
	case v.Kind() == reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fillAtRandom(v.Elem(), dice)
	case v.Kind() == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1+dice.IntN(3), 3))
		for i := range v.Len() {
			fillAtRandom(v.Index(i), dice)
		}
	case v.Kind() == reflect.String:
		v.SetString([]string{"late", `a "b" \ <c>`, "夜班\u2028🌙", "\t\x01"}[dice.IntN(4)])
	case v.Kind() == reflect.Bool:
		v.SetBool(true)
	case v.CanFloat():
		v.SetFloat(3 * dice.Float64())
	default:
		v.SetInt(dice.Int64N(80_000))
	}
}

func TestBothJSONLibrariesReadTheSameDay(t *testing.T) {
	dice := rand.New(rand.NewPCG(1, 1))
	for range 300 {
		var written, got, want attendance.Day
		fillAtRandom(reflect.ValueOf(&written).Elem(), dice)
		text, err := json.Marshal(written)
		if err != nil {
			t.Fatal(err)
		}
		document := strings.TrimSuffix(string(text), "}") + `,"of_a_newer_release":[{"status":"x"}]}`
		if err := json.Unmarshal([]byte(document), &want); err != nil {
			t.Fatal(err)
		}
		if err := decodeDay(&got, compact.Pack(document)); err != nil || !reflect.DeepEqual(got, want) {
			t.Fatalf("%s\nis read as %+v, %v\nwant %+v", document, got, err, want)
		}
		if cut := document[:dice.IntN(len(document))]; decodeDay(new(attendance.Day), cut) == nil {
			t.Fatalf("the truncated document %s was read", cut)
		}
	}
}
