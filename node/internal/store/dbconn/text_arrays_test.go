package dbconn

import (
	"reflect"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgtype"
)

func TestArgumentsAreEncodedAsPgxEncodesThem(t *testing.T) {
	types := pgtype.NewMap()
	description := &pgconn.StatementDescription{ParamOIDs: []uint32{pgtype.TextOID, pgtype.TextArrayOID, pgtype.VarcharArrayOID, pgtype.Int8OID}}
	for _, list := range [][]string{nil, {}, {""}, {"anna"}, {"李", "", `a"b\,{}`, "NULL"}} {
		args := []any{"eu-west", list, list, 7}
		var got execution
		var want pgx.ExtendedQueryBuilder
		if err, wantErr := got.build(types, description, args), want.Build(types, description, args); err != nil || wantErr != nil {
			t.Fatal(err, wantErr)
		}
		if !reflect.DeepEqual(got.args.ParamValues, want.ParamValues) || !reflect.DeepEqual(got.args.ParamFormats, want.ParamFormats) {
			t.Errorf("%q is sent as %v in the formats %v, want %v in %v", list, got.args.ParamValues, got.args.ParamFormats, want.ParamValues, want.ParamFormats)
		}
	}
	if err := new(execution).build(types, description, []any{"", nil, nil, 7, []string{"one too many"}}); err == nil {
		t.Error("an argument without a parameter was accepted")
	}
}
