//go:build slow

package cajunpg

import (
	"database/sql"
	"database/sql/driver"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"math/big"
	"net"
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgtype"
	"github.com/jackc/pgx/v5/pgtype/zeronull"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

type (
	word    string
	cents   int64
	ratio   float32
	flag    bool
	blob    []byte
	words   []string
	level   int
	loud    string
	labeled struct{ N int }
	person  struct {
		Name string `json:"name" xml:"name"`
		Age  int32  `json:"age" xml:"age"`
	}
	// valuer is a driver.Valuer. id is one as the libraries for UUIDs have it. unset has a value if its pointer is nil.
	valuer struct{ v driver.Value }
	id     [16]byte
	unset  struct{}
	broken struct{}
)

func (l level) String() string                { return fmt.Sprint("level ", int(l)) }
func (l loud) String() string                 { return strings.ToUpper(string(l)) }
func (l labeled) String() string              { return fmt.Sprint(l.N) }
func (v valuer) Value() (driver.Value, error) { return v.v, nil }
func (i id) String() string                   { return pgtype.UUID{Bytes: i, Valid: true}.String() }
func (i id) Value() (driver.Value, error)     { return i.String(), nil }
func (*unset) Value() (driver.Value, error)   { return "7", nil }
func (broken) Value() (driver.Value, error)   { return nil, errors.New("a secret") }

// newYear is on 31 December in UTC.
func newYear() time.Time { return time.Date(2027, 1, 1, 0, 30, 0, 999999999, time.FixedZone("", 3600)) }

func span[T any](lower, upper T) pgtype.Range[T] {
	return pgtype.Range[T]{Lower: lower, Upper: upper, LowerType: pgtype.Inclusive, UpperType: pgtype.Exclusive, Valid: true}
}

// goValues returns values of the Go types in the documentation of pgx, and of those that programs declare.
func goValues() []any {
	at := newYear()
	later := newYear().AddDate(0, 1, 0)
	huge, _ := new(big.Int).SetString("123456789012345678901234567890", 10)
	_, network, _ := net.ParseCIDR("10.1.0.0/16")
	points := []pgtype.Vec2{{X: 0.1, Y: 2}, {X: 3, Y: -4e30}}
	return []any{
		nil, "", "a", "12", " 1.50", "t", "NULL", `\x41`, `a\b`, "ü\x00", `{"a": 1}`, "{a,b}", "2027-01-01 00:30:00", "happy",
		new(""), new("a"), (*string)(nil), new(new("a")), word(""), word("12"), word(`\x41`), word("happy"), word("01/02/2027"), new(word("a")), loud("happy"),
		true, false, flag(true), new(true),
		0, -1, 65, int8(-8), int16(16), int32(65), int64(math.MaxInt64), int64(math.MinInt64), 1<<24 + 1, uint8(200), uint16(16), uint32(math.MaxUint32),
		uint(1), uint64(math.MaxUint64), cents(5), new(int64(5)), (*int)(nil), level(2), descriptorpb.FieldDescriptorProto_TYPE_BOOL,
		0.1, 1.5, 2.0, math.Copysign(0, -1), 1e300, 1e-300, 1 + 0x1p-24, float32(0.1), float32(3), ratio(0.1), math.NaN(), math.Inf(1), math.Inf(-1), float32(math.Inf(1)),
		huge, *huge, big.NewFloat(1.5), big.NewRat(1, 3), json.Number("1.10"),
		[]byte(nil), []byte{}, []byte("abc"), []byte("12"), []byte{0, 255}, []byte(`{"a":1}`), []byte("0123456789abcdef"), []byte(id{1}.String()), blob("abc"), blob{}, new([]byte("abc")),
		json.RawMessage(`{"a":1}`), json.RawMessage(nil), json.RawMessage{}, json.RawMessage("null"), [16]byte{1}, id{1}, &id{2}, (*id)(nil), [3]byte{1},
		at, &at, at.UTC(), time.Time{}, (*time.Time)(nil), time.Date(1890, 1, 1, 23, 0, 0, 1500, time.FixedZone("", -3208)), time.Date(-44, 3, 15, 0, 0, 0, 500, time.UTC),
		time.Date(12000, 1, 1, 0, 0, 0, 0, time.UTC), timestamppb.New(at), time.Duration(0), 90 * time.Minute, -1500 * time.Nanosecond, time.Duration(math.MaxInt64), time.March,
		net.ParseIP("10.1.2.3"), net.ParseIP("::1"), net.IP(nil), network, *network, net.HardwareAddr{1, 2, 3, 4, 5, 6}, netip.MustParseAddr("10.1.2.3"),
		netip.MustParseAddr("::ffff:10.1.2.3"), netip.MustParseAddr("fe80::1%eth0"), netip.Addr{}, netip.MustParsePrefix("10.1.2.3/16"), netip.MustParsePrefix("10.1.0.0/16"), netip.Prefix{},
		[]string(nil), []string{}, []string{"", "a,b", `"`, `\`, "NULL", " x ", "{"}, []string{"1", "2"}, []string{"happy"}, []string{`{"a":1}`}, []string{id{1}.String()}, words{"a"}, []word{"", "a"}, []*string{nil, new("")},
		[]int{1, 2}, []int32{}, [2]int64{1, 2}, [][]int32{{1, 2}, {3, 4}}, [][]int32{{1}, {2, 3}}, [][]int32{{}}, []uint64{math.MaxUint64}, []float64{0.1, math.NaN()}, []float32{0.1}, []bool{true},
		[][]byte{[]byte("abc"), {}, nil}, []time.Time{at}, []time.Duration{time.Hour}, []id{{1}}, [][16]byte{{1}}, []any{1, nil}, []any{"a", 1}, []level{1}, []person{{"a", 1}},
		[]netip.Addr{netip.MustParseAddr("::1")}, []json.RawMessage{[]byte("1.10"), []byte(`"1"`), []byte("null")}, []pgtype.Numeric{{Int: big.NewInt(150), Exp: -2, Valid: true}}, []map[string]any{{"a": 1}},
		map[string]any(nil), map[string]any{}, map[string]any{"a": []int{1}}, map[string]string{}, map[string]string{"a": `"`}, map[string]*string{"a": nil}, map[int]bool{1: true},
		person{"a b", 1}, person{}, &person{"<", 2}, (*person)(nil), labeled{3}, struct{}{}, make(chan int),
		valuer{}, valuer{""}, valuer{"1.50"}, valuer{`\x41`}, valuer{"{a,b}"}, valuer{"2027-01-01 00:30:00"}, valuer{"1 day"}, valuer{[]byte(`{"a":1}`)}, valuer{int64(1)}, valuer{1.5}, valuer{at}, (*unset)(nil), broken{},
		sql.NullString{}, sql.NullString{Valid: true}, sql.NullInt64{Int64: 1, Valid: true}, sql.NullInt32{Valid: true}, sql.NullByte{Byte: 65, Valid: true}, sql.NullBool{Valid: true},
		sql.NullFloat64{Float64: 0.1, Valid: true}, sql.NullTime{}, sql.NullTime{Time: at, Valid: true}, sql.Null[string]{Valid: true}, sql.Null[[]byte]{V: []byte("abc"), Valid: true}, sql.RawBytes("abc"),
		pgtype.Text{}, pgtype.Text{Valid: true}, pgtype.Text{String: `\x41`, Valid: true}, pgtype.Bool{Valid: true}, pgtype.Int2{Int16: 2, Valid: true}, pgtype.Int4{}, pgtype.Int8{Int64: 8, Valid: true},
		pgtype.Float4{Float32: 0.1, Valid: true}, pgtype.Float8{Float64: 0.1, Valid: true}, pgtype.Uint32{Uint32: 1, Valid: true}, pgtype.UUID{Bytes: id{1}, Valid: true},
		pgtype.Numeric{Int: huge, Exp: -35, Valid: true}, pgtype.Numeric{Int: big.NewInt(150), Exp: -2, Valid: true}, pgtype.Numeric{Int: big.NewInt(-1), Exp: 3, Valid: true},
		pgtype.Numeric{Int: big.NewInt(0), Exp: -2, Valid: true}, pgtype.Numeric{Valid: true}, pgtype.Numeric{NaN: true, Valid: true},
		pgtype.Date{Time: at, Valid: true}, pgtype.Date{InfinityModifier: pgtype.Infinity, Valid: true}, pgtype.Timestamp{Time: at, Valid: true}, pgtype.Timestamptz{Time: at, Valid: true},
		pgtype.Timestamptz{InfinityModifier: pgtype.NegativeInfinity, Valid: true}, pgtype.Time{Microseconds: 86400e6, Valid: true},
		pgtype.Interval{Months: -1, Days: 2, Microseconds: 3, Valid: true}, pgtype.Interval{Days: -1, Valid: true}, []pgtype.Interval{{Days: -1, Microseconds: 1, Valid: true}},
		pgtype.Bits{Bytes: []byte{0xa0}, Len: 3, Valid: true}, pgtype.Bits{Valid: true}, pgtype.TID{BlockNumber: 1, OffsetNumber: 2, Valid: true},
		pgtype.Point{P: points[0], Valid: true}, pgtype.Box{P: [2]pgtype.Vec2(points), Valid: true}, []pgtype.Box{{Valid: true}, {Valid: true}}, pgtype.Lseg{P: [2]pgtype.Vec2(points), Valid: true},
		pgtype.Line{A: 1, B: 2, C: 3, Valid: true}, pgtype.Circle{P: points[0], R: 1, Valid: true}, pgtype.Path{P: points, Valid: true}, pgtype.Polygon{P: points, Valid: true},
		pgtype.Hstore{"a": new("")}, pgtype.Hstore{}, pgtype.FlatArray[int32]{1}, pgtype.CompositeFields{"", nil},
		pgtype.Array[int32]{Elements: []int32{1, 2}, Dims: []pgtype.ArrayDimension{{Length: 2, LowerBound: 5}}, Valid: true},
		span[int32](1, 5), span(0.1, 1.5), span(at, later), span(pgtype.Date{Time: at, Valid: true}, pgtype.Date{Time: later, Valid: true}), pgtype.Range[int32]{},
		pgtype.Range[int64]{LowerType: pgtype.Empty, UpperType: pgtype.Empty, Valid: true}, pgtype.Range[time.Time]{Lower: at, LowerType: pgtype.Exclusive, UpperType: pgtype.Unbounded, Valid: true},
		pgtype.Multirange[pgtype.Range[int32]]{span[int32](1, 3), span[int32](5, 7)}, []pgtype.Range[time.Time]{span(at, later)},
		zeronull.Text(""), zeronull.Int8(0), zeronull.Int8(1), zeronull.Timestamp(at),
	}
}

// columnTypes returns the types of columns. Those in the first line are compared in each run of the tests.
func columnTypes() []string {
	types := strings.Fields(`text bytea bigint numeric float4 jsonb date timestamp timestamptz interval uuid text[] mood pair`)
	if !thorough.On() {
		return types
	}
	return append(types, strings.Fields(`varchar char(3) "char" name bool smallint int oid float8 money json xml time timetz
		inet cidr macaddr varbit point box lseg line circle path polygon tid tsvector jsonpath hstore citext email day amount feeling feeling[]
		int[] bigint[] float4[] float8[] numeric[] bool[] bytea[] uuid[] date[] timestamp[] timestamptz[] interval[] json[] jsonb[] xml[] time[] inet[] box[] mood[] pair[]
		int4range int8range numrange daterange tsrange tstzrange tstzrange[] int4multirange`)...)
}

// mayDiffer reports whether a difference is known: pgx writes a number into an xml column as <int>1</int>. Exec refuses a "char"
// above 127, and bytes as an array of numbers in JSON.
func mayDiffer(column, got, want string) bool {
	switch column {
	case "xml":
		return strings.HasPrefix(want, "'<int")
	case `"char"`:
		return got == ""
	case "json[]", "jsonb[]":
		return got == "" && strings.Trim(want, "'{},0123456789") == ""
	}
	return false
}

// TestValuesLikePgx gives each Go value to each type of column, with pgx and as the text that Exec sends. The server must get the
// same value, also with unusual settings. If pgx cannot convert a value, Exec sends its usual text, as release v0.3.0 did.
func TestValuesLikePgx(t *testing.T) {
	t.Parallel()
	server := pgtest.New(t, "fsync = off\ntimezone = 'America/St_Johns'\ndatestyle = 'SQL, DMY'\nintervalstyle = sql_standard\nlog_min_messages = fatal\n")
	db := pgtest.Connect(t, server.Conn)
	db.Do(`create extension hstore; create extension citext; create type mood as enum ('happy', 'HAPPY', 'level 2', 'TYPE_BOOL');
		create domain email as text; create domain day as date; create domain amount as numeric; create type feeling as enum ('a', 'happy');
		create type pair as (name text, age int)`)
	own, err := db.LoadTypes(t.Context(), []string{"pair", "_pair", "feeling", "_feeling", "amount"}) // as a program does in AfterConnect
	if err != nil {
		t.Fatal(err)
	}
	db.TypeMap().RegisterTypes(own)
	values := goValues()
	same := 0
	for _, column := range columnTypes() {
		if db.Number("select count(to_regtype($1))", column) == 0 {
			continue // in an old version of PostgreSQL
		}
		query, err := db.Prepare(t.Context(), column, "select format('%L', $1::"+column+")")
		if err != nil {
			t.Fatal(err)
		}
		stored := func(texts [][]byte, err error) string {
			if err != nil {
				return ""
			}
			if r := db.PgConn().ExecPrepared(t.Context(), column, texts, nil, nil).Read(); r.Err == nil {
				return string(r.Rows[0][0])
			}
			return ""
		}
		for _, v := range values {
			var want string // is empty after a refusal
			refusal := db.QueryRow(t.Context(), column, v).Scan(&want)
			texts, isPlain := pgclient.PlainArgs([]any{v})
			err = nil
			if !isPlain {
				texts, err = pgclient.TypedArgs(db.TypeMap(), query.ParamOIDs, []any{v})
			}
			got := stored(texts, err)
			switch {
			case refusal == nil:
				same++
			case got != "" || pgclient.Code(refusal) == "":
				usual, err := pgtype.NewMap().Encode(0, pgx.TextFormatCode, v, []byte{})
				want = stored([][]byte{usual}, err)
			}
			if got != want && !mayDiffer(column, got, want) {
				t.Errorf("%T %.40s into %s: Exec stores %q, want %q: %.80v", v, fmt.Sprint(v), column, got, want, refusal)
			}
		}
	}
	if same < len(values) { // otherwise, the test has compared only refusals
		t.Errorf("pgx has stored only %d values", same)
	}
}
