//go:build slow

package pgstate

import (
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/runtime/commit/index"
	"github.com/cajun-go/cajun/state"
)

// TestOtherDatabases uses the store and its views in databases with other settings than the usual ones.
func TestOtherDatabases(t *testing.T) {
	for name, other := range map[string]func(*pgxpool.Config){
		"no standard strings": database(t, "", "standard_conforming_strings = off"),
		"LATIN1":              database(t, "encoding 'LATIN1' locale 'C' template template0"),
		"EUC_JP":              database(t, "encoding 'EUC_JP' locale 'C' template template0"),
	} {
		t.Run(name, func(t *testing.T) {
			s := open(t, "cajun", other)
			mustSeal(t, s, older)
			record := strings.Repeat("i", 18) + "\x12"
			for _, key := range []string{"anna", "Łukasz", "日本", "a\x00b"} {
				c := aCommit(older, 0, record)
				values, err := index.ValuesOf("1:bytes")
				if err != nil {
					t.Fatal(err)
				}
				c.Actor.Key, c.PutIndex = key, []state.IndexEntry{{Index: "1:bytes", Value: values.Prefix(key)}}
				mustCommit(t, s, c)
			}
			cfg := config(t, "analyst")
			other(cfg)
			analyst, err := pgx.ConnectConfig(deadline(t), cfg.ConnConfig) // with the settings of the database
			if err != nil {
				t.Fatal(err)
			}
			defer analyst.Close(deadline(t))
			var actors, entries int
			err = analyst.QueryRow(deadline(t), `select (select count(distinct key) from cajun.readable_actors),
				(select count(distinct values[1]) from cajun.readable_index where key = values[1])`).Scan(&actors, &entries)
			if err != nil || actors != 4 || entries != 4 {
				t.Errorf("the views show %d actors and %d index entries, want 4, %v", actors, entries, err)
			}
		})
	}
}

// TestReadableIndex checks that the view decodes the values of all encodings.
func TestReadableIndex(t *testing.T) {
	schema := newSchema(t)
	open(t, schema)
	a := pgtest.Connect(t, pgtest.Server(t))
	a.Do("set timezone = 'UTC'")
	long := strings.Repeat("x", 600)
	for _, c := range []struct {
		index  string
		values []any
		want   []string
	}{
		{"1:int", []any{int64(-7)}, []string{"-7"}},
		{"1:int", []any{int64(math.MaxInt64)}, []string{"9223372036854775807"}},
		{"1:uint", []any{uint64(math.MaxUint64)}, []string{"18446744073709551615"}},
		{"1:uint", []any{uint64(5)}, []string{"5"}},
		{"1:bool,2:bool", []any{true, false}, []string{"true", "false"}},
		{"1:float", []any{1.5}, []string{"1.5"}},
		{"1:float", []any{-0.1}, []string{"-0.1"}},
		{"1:float", []any{0.0}, []string{"0"}},
		{"1:float", []any{math.Inf(-1)}, []string{"-Infinity"}},
		{"1:float", []any{math.NaN()}, []string{"NaN"}},
		{"1:float", []any{math.MaxFloat64}, []string{"1.7976931348623157e+308"}},
		{"1:float", []any{math.SmallestNonzeroFloat64}, []string{"5e-324"}},
		{"1:bytes,2.3:int", []any{"Zoë", int64(3)}, []string{"Zoë", "3"}},
		{"1:bytes,2:int", []any{"a\x00\x01b", int64(3)}, []string{`a\000` + "\x01b", "3"}},
		{"1:bytes,2:int", []any{long, int64(3)}, []string{long[:220] + "…", "3"}},
		{"1:bytes,2:int", []any{long[:220], int64(3)}, []string{long[:220], "3"}},
		{"1:bytes", []any{"\xff"}, []string{`\xff00`}},
		{"1:time?", []any{time.Date(1969, 1, 2, 3, 4, 5, 250_000_000, time.UTC)}, []string{"1969-01-02 03:04:05.25+00"}},
		{"1:int?,2:int", []any{nil, int64(3)}, []string{"absent", "3"}},
		{"*", nil, []string{}},
	} {
		value := ""
		if c.index != "*" {
			values, err := index.ValuesOf(c.index)
			if err != nil {
				t.Fatal(err)
			}
			value = values.Prefix(c.values...)
		}
		a.Do(inSchema(schema, "truncate {schema}.index_entries"))
		a.Do(inSchema(schema, "insert into {schema}.index_entries values ('k', $1, $2, 'a', 1)"), []byte(c.index), []byte(value))
		var got []string
		err := a.QueryRow(deadline(t), inSchema(schema, "select array_replace(values, null, 'absent') from {schema}.readable_index where kind = 'k' and key = 'a'")).Scan(&got)
		if err != nil || !slices.Equal(got, c.want) {
			t.Errorf("%s, %v: %q, want %q: %v", c.index, c.values, got, c.want, err)
		}
	}
}
