package pgclient

import (
	"bytes"
	"database/sql/driver"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgtype"
)

// This file converts Go values to the text format of PostgreSQL. The text has the value that pgx sends for the same parameter,
// usually in the binary format. A nil text is NULL.

// PlainArgs returns the texts of values that are the same for all types of parameters. ok is false if there is another value.
func PlainArgs(args []any) (texts [][]byte, ok bool) {
	texts = make([][]byte, len(args))
	for i, arg := range args {
		switch v := arg.(type) {
		case nil:
		case string:
			texts[i] = append([]byte{}, v...)
		case int:
			texts[i] = strconv.AppendInt(nil, int64(v), 10)
		case int64:
			texts[i] = strconv.AppendInt(nil, v, 10)
		default:
			return nil, false
		}
	}
	return texts, true
}

// TypedArgs returns the texts of values for parameters with these OIDs. If pgx has no conversion for such a pair, such as for a
// number in a text column, the server gets the usual text of the value, and decides. The text of an error has no value.
func TypedArgs(m *pgtype.Map, types []uint32, args []any) ([][]byte, error) {
	if len(types) != len(args) {
		return nil, fmt.Errorf("the statement has %d parameters, and %d values", len(types), len(args))
	}
	texts := make([][]byte, len(args))
	for i, arg := range args {
		var err, untyped error
		texts[i], err = typedText(m, types[i], arg)
		if err == nil {
			continue
		}
		texts[i], untyped = text(m, 0, arg)
		if untyped != nil {
			name := fmt.Sprint("with the OID ", types[i])
			if t, ok := m.TypeForOID(types[i]); ok {
				name = t.Name
			}
			return nil, &unfitError{fmt.Sprintf("pgx cannot convert $%d, a %T, to the type %s: pass another Go type, or a string", i+1, arg, name), err}
		}
	}
	return texts, nil
}

// unfitError hides the text of its cause, because pgx writes the value into it.
type unfitError struct {
	reason string
	cause  error
}

func (e *unfitError) Error() string { return e.reason }
func (e *unfitError) Unwrap() error { return e.cause }

// typedText returns the text of what pgx sends for a parameter.
func typedText(m *pgtype.Map, oid uint32, arg any) ([]byte, error) {
	if _, ok := arg.(time.Duration); ok && oid == pgtype.TimeOID {
		return text(m, 0, arg) // pgx sends "1h0m0s", which the server refuses
	}
	var sent pgx.ExtendedQueryBuilder
	if err := sent.Build(m, &pgconn.StatementDescription{ParamOIDs: []uint32{oid}}, []any{arg}); err != nil {
		return nil, err
	}
	if sent.ParamFormats[0] == pgx.TextFormatCode || sent.ParamValues[0] == nil {
		return sent.ParamValues[0], nil
	}
	if oid >= firstOwnOID || oid == pgtype.JSONArrayOID || oid == pgtype.JSONBArrayOID || oid == pgtype.QCharOID {
		return text(m, oid, arg) // decoding would change the value, such as a large number in JSON
	}
	// pgx rounds and converts some values only in the binary format, so the text is that of the decoded value.
	value, err := decoded(m, oid, sent.ParamValues[0])
	if err != nil {
		return nil, err
	}
	t, err := text(m, oid, value)
	if (oid == pgtype.IntervalOID || oid == pgtype.IntervalArrayOID) && bytes.ContainsRune(t, '-') {
		// With the setting IntervalStyle = sql_standard, the first sign applies to all fields that have none.
		t = []byte(strings.NewReplacer("mon -", "mon -", "mon ", "mon +", "day -", "day -", "day ", "day +").Replace(string(t)))
	}
	return t, err
}

// firstOwnOID is the lowest OID of a type that is not part of PostgreSQL. The program may have registered a codec for it.
const firstOwnOID = 16384

// decoded returns the Go value for the binary format. An array keeps its dimensions.
func decoded(m *pgtype.Map, oid uint32, binary []byte) (value any, err error) {
	if t, ok := m.TypeForOID(oid); ok {
		if _, ok := t.Codec.(*pgtype.ArrayCodec); ok {
			var array pgtype.Array[any]
			err = m.Scan(oid, pgx.BinaryFormatCode, binary, &array)
			return array, err
		}
	}
	err = m.Scan(oid, pgx.BinaryFormatCode, binary, &value)
	return value, err
}

// text returns the text of a value. The buffer is not nil, because an empty text would then be NULL.
func text(m *pgtype.Map, oid uint32, arg any) ([]byte, error) {
	return m.Encode(oid, pgx.TextFormatCode, arg, []byte{})
}

// UnambiguousArgs returns the texts of values for parameters whose types are unknown. It refuses a value whose usual text would
// have another meaning in some column.
func UnambiguousArgs(args []any) ([][]byte, error) {
	m := pgtype.NewMap()
	texts := make([][]byte, len(args))
	for i, arg := range args {
		var err error
		texts[i], err = unambiguousText(m, arg)
		if err != nil {
			return nil, &unfitError{fmt.Sprintf("the text of $%d, a %T, depends on the type of its column", i+1, arg), err}
		}
	}
	return texts, nil
}

func unambiguousText(m *pgtype.Map, arg any) ([]byte, error) {
	usual, err := text(m, 0, arg)
	if err != nil || usual == nil {
		return nil, err
	}
	value, _ := driver.DefaultParameterConverter.ConvertValue(arg) // is nil for values that are no time
	if t, ok := value.(time.Time); ok && t.Year() > 0 {
		// A date and a timestamp ignore the offset, so the time must not be converted to UTC.
		return t.AppendFormat(nil, "2006-01-02 15:04:05.999999Z07:00:00"), nil
	}
	others := []uint32{pgtype.TimestampArrayOID, pgtype.TsrangeOID}
	if bytes.Contains(usual, []byte(`\x`)) {
		others = append(others, pgtype.TextOID, pgtype.TextArrayOID)
	}
	for _, oid := range others {
		if other, err := text(m, oid, arg); err == nil && !bytes.Equal(other, usual) {
			return nil, errors.New("it has several texts")
		}
	}
	return usual, nil
}
