package query_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
)

func TestTable(t *testing.T) {
	c := cajuntest.Start(t, 0)
	c.Add(host())
	ends := timestamppb.New(time.Date(2026, 12, 24, 18, 0, 0, 0, time.UTC))
	put(t, c.Node(0), "a", &probev1.AuctionState{Seller: "O'Neil", Price: 200, Phase: probev1.Phase_PHASE_SOLD, Rating: new(4.5), Ends: ends})
	put(t, c.Node(0), "b", &probev1.AuctionState{Seller: "Meier", Price: -30, Item: &probev1.Item{Code: []byte("x")}})
	put(t, c.Node(0), "=c", &probev1.AuctionState{Seller: " @SUM(1);-2\n+3", Price: 1000, Rating: new(1.0)})
	admin := extend.Engine(c.Node(c.Add(cajun.WithState(nil)))).Admin() // without a store and without generated types
	read := func(r *adminv1.ReadTableRequest) string {
		r.Kind = probev1cajun.AuctionKind
		reply, err := admin.ReadTable(t.Context(), r)
		if err != nil {
			return err.Error()
		}
		text := fmt.Sprint(reply.GetTotal(), ":", reply.GetCsv())
		for _, row := range reply.GetRows() {
			text += strings.Join(row.GetCells(), "|")
		}
		return text
	}
	for where, want := range map[string]string{
		"": "3:=cab", "price > 100": "2:=ca", "price>=-30 AND price<>200": "2:=cb", "seller = 'O''Neil' or key in (b, 'x')": "2:ab",
		"not (rating > 2)": "1:=c", "rating is null": "1:b", "item.code is not null": "1:b", "seller like 'M_i%'": "1:b", "seller not like '%'": "0:",
		"phase = PHASE_SOLD and ends >= 2026-12-24": "1:a", "key = a or key = b and price = 0": "1:a",
		"cents > 1": "there is no column", "price > x": "no value of the field price", "price >": "needs a value", "(price = 1": `needs ")"`,
		"price = 1; drop": "no value", "seller = 'x": "needs a value", "item = 1": "several values", "phase = OPEN": "use PHASE_UNSPECIFIED",
		"price = null": "is null", strings.Repeat("(", 3000): "more than 2000 bytes",
	} {
		if got := read(&adminv1.ReadTableRequest{Where: where, Columns: []string{"key"}}); got != want && (want[1] == ':' || !strings.Contains(got, want)) {
			t.Errorf("%.50s: got %q, want %q", where, got, want)
		}
	}
	for want, r := range map[string]*adminv1.ReadTableRequest{
		`3:a|O'Neil|PHASE_SOLD|2026-12-24T18:00:00Z|200|4.5|`: {Offset: 1, Limit: 1},
		`1:{"code":"eA=="}`: {KeyPrefix: "b", Columns: []string{"item"}},
		"3:200":             {Columns: []string{"price"}, OrderBy: "price", Descending: true, Offset: 1, Limit: 1},
		"3:b":               {Columns: []string{"key"}, Descending: true, Limit: 1},
		"3:key,seller,price\nb,Meier,-30\na,O'Neil,200\n'=c,\" '@SUM(1);'-2\n'+3\",1000\n": {Columns: []string{"key", "seller", "price"}, OrderBy: "price", Csv: true},
		"invalid_argument: a table ends after 100000 rows: add a condition, or use SQL":    {Offset: 100_000},
	} {
		if got := read(r); got != want {
			t.Errorf("%v: got %q, want %q", r, got, want)
		}
	}
}
