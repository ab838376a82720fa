package dbconn

import (
	"encoding/binary"
	"slices"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgtype"
)

// build encodes the arguments of a prepared statement. It leaves everything to pgx except lists of strings, which are most
// of what the statements of a rush send. pgx boxes each of their elements, and grows its buffer many times.
func (e *execution) build(types *pgtype.Map, description *pgconn.StatementDescription, args []any) error {
	isTextArray := func(i int) bool {
		list, _ := args[i].([]string)
		return len(list) > 0 && i < len(description.ParamOIDs) && description.ParamOIDs[i] == pgtype.TextArrayOID
	}
	others := slices.Clone(args)
	for i := range args {
		if isTextArray(i) {
			others[i] = nil
		}
	}
	if err := e.args.Build(types, description, others); err != nil {
		return err
	}

	for i := range args {
		if isTextArray(i) {
			e.args.ParamValues[i] = textArray(args[i].([]string))
			e.args.ParamFormats[i] = pgx.BinaryFormatCode
		}
	}
	return nil
}

// textArray returns a list in the binary format of the type text[].
func textArray(list []string) []byte {
	const (
		dimensions = 1
		hasNulls   = 0
		firstIndex = 1
		wordSize   = 4
	)
	header := [...]int{dimensions, hasNulls, pgtype.TextOID, len(list), firstIndex}
	size := wordSize * (len(header) + len(list))
	for _, text := range list {
		size += len(text)
	}

	encoded := make([]byte, 0, size)
	for _, word := range header {
		encoded = binary.BigEndian.AppendUint32(encoded, uint32(word))
	}
	for _, text := range list {
		encoded = binary.BigEndian.AppendUint32(encoded, uint32(len(text)))
		encoded = append(encoded, text...)
	}
	return encoded
}
