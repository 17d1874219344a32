package nodes

import (
	"fmt"
	"strings"
	"sync"
	"testing"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	tpccv1 "github.com/cajun-go/cajun/internal/test/support/gen/tpcc/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/tpcc/v1/tpccv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/pgstate"
)

const (
	districts, customers, items = 3, 20, 200
	// stocked is so much that no order fills an item up.
	stocked = 1_000_000
)

// sales is what the clients of a warehouse were told.
type sales struct {
	random seed.Random

	mu sync.Mutex
	// orders has the orders of each district by their IDs, and taken the sold quantity of each item.
	orders           [districts]map[int64]*tpccv1.Order
	taken            [items]int32
	placed, finished int
}

func districtPid(node *cajun.Node, i int) tpccv1cajun.DistrictPid {
	return tpccv1cajun.NewDistrictPid(node, fmt.Sprint("w/", i))
}

// sell fills a warehouse, and runs the transactions while nodes are killed. Their turns change only rows, and no state.
func sell(t *testing.T, c *harness.World, client *cajun.Node, rounds int) *sales {
	s := &sales{random: seed.For(t)}
	fill := new(tpccv1.FillRequest)
	warehouse := tpccv1cajun.NewWarehousePid(client, "w")
	for item := range int32(items) {
		fill.Stock = append(fill.Stock, &tpccv1.Stock{Item: item, Quantity: stocked, Price: int64(item)})
	}
	harness.Must(warehouse.Fill(neutral.Context(t), fill))
	for i := range s.orders {
		s.orders[i] = map[int64]*tpccv1.Order{}
	}
	owner := func() int { return []int{c.Owner(warehouse), c.Owner(districtPid(client, 0))}[s.random.IntN(2)] }
	whileNodesDie(t, c, owner, 6, rounds, func(int, int) {
		i := s.random.IntN(districts)
		d := districtPid(client, i)
		s.order(t, d, i)
		if s.random.IntN(2) == 0 {
			s.deliver(t, d, i)
		} else if low := harness.Must(d.StockLevel(neutral.Context(t), &tpccv1.StockLevelRequest{Below: 10})); low.Items != 0 {
			t.Errorf("%d items are low", low.Items)
		}
	})
	return s
}

// order makes an order. Some have an item that does not exist.
func (s *sales) order(t *testing.T, d tpccv1cajun.DistrictPid, district int) {
	req := &tpccv1.NewOrderRequest{Customer: s.random.Int32N(customers)}
	cents := int64(0)
	isValid := true
	for range 5 + s.random.IntN(11) {
		line := &tpccv1.Line{Item: s.random.Int32N(items + 2), Quantity: 1 + s.random.Int32N(9)}
		req.Lines, cents, isValid = append(req.Lines, line), cents+int64(line.Item*line.Quantity), isValid && line.Item < items
	}
	order, err := d.NewOrder(neutral.Context(t), req)
	if !isValid && connect.CodeOf(err) == connect.CodeNotFound {
		return
	}
	if err != nil || !isValid || order.Cents != cents {
		t.Errorf("%v returns %v, %v", req, order, err)
		return
	}
	status := harness.Must(d.OrderStatus(neutral.Context(t), &tpccv1.OrderStatusRequest{Customer: req.Customer}))
	if status.Order.GetId() < order.Id || (status.Order.Id == order.Id && len(status.Lines) != len(req.Lines)) {
		t.Errorf("the status after order %d is %v", order.Id, status)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, line := range req.Lines {
		s.taken[line.Item] += line.Quantity
	}
	s.placed++
	if s.orders[district][order.Id] == nil { // Another client may have delivered it already.
		s.orders[district][order.Id] = order
	}
}

// deliver delivers an order, and reports whether one was waiting.
func (s *sales) deliver(t *testing.T, d tpccv1cajun.DistrictPid, district int) bool {
	order := harness.Must(d.Deliver(neutral.Context(t), &tpccv1.DeliverRequest{Carrier: 1}))
	if order.Id == 0 {
		return false
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if before := s.orders[district][order.Id]; before != nil {
		before.Carrier++
		if !proto.Equal(before, order) {
			t.Errorf("%v is delivered twice, or differs from its order", order)
		}
	}
	s.orders[district][order.Id] = order
	s.finished++
	return true
}

// TestTPCC checks that the numbers of the orders have no gap, that each order is delivered once, and that the stock lacks what was sold.
func TestTPCC(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		c := startApplication(t, slowed(t, memstate.New()), hostTPCC())
		client := c.Client()
		s := sell(t, c, client, 40)
		numbered := 0
		for i, orders := range s.orders {
			for s.deliver(t, districtPid(client, i), i) {
			}
			for id := int64(1); orders[id].GetCarrier() == 1; id++ {
				numbered++
			}
		}
		if s.placed == 0 || numbered != s.placed || s.finished != s.placed {
			t.Errorf("%d orders were placed, %d delivered, and %d have numbers without a gap", s.placed, s.finished, numbered)
		}
		for item, taken := range s.taken {
			isBelow := func(n int32) bool {
				req := &tpccv1.CountLowRequest{Items: []int32{int32(item)}, Below: n}
				return harness.Must(tpccv1cajun.NewWarehousePid(client, "w").CountLow(neutral.Context(t), req)).Items == 1
			}
			if left := stocked - taken; isBelow(left) || !isBelow(left+1) {
				t.Errorf("the stock of item %d is not %d", item, left)
			}
		}
	})
}

// TestTPCCInSQL checks the conditions of TPC-C in the views of the collections.
func TestTPCCInSQL(t *testing.T) {
	thorough.Only(t, "it starts a PostgreSQL")
	server := pgtest.New(t, "fsync = off\n")
	store, err := pgstate.Open(neutral.Context(t), server.Conn)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { store.Close() })
	c := startApplication(t, store, hostTPCC())
	db := pgtest.Connect(t, server.Conn)
	s := sell(t, c, c.Client(), 50)
	pgtest.Until(t, "the views exist", func() bool {
		return db.Number("select count(*) from pg_views where viewname in ('district_customers', 'warehouse_stock')") == 2
	})
	for sql, want := range map[string]int{
		"select count(*) from @district_orders":                                                                                     s.placed,
		"select sum(last) from (select max(id) as last from @district_orders group by key) t":                                       s.placed,
		"select count(*) from @district_placed":                                                                                     s.placed,
		"select count(*) from @district_waiting":                                                                                    s.placed - s.finished,
		"select sum(deliveries) from @district_customers":                                                                           s.finished,
		"select sum(cents) - (select sum(cents) from @district_lines) from @district_orders":                                        0,
		"select sum(cents) - (select sum(balance) from @district_customers) from @district_orders where carrier <> 0":               0,
		"select sum(quantity) + (select sum(quantity) from @district_lines) from @warehouse_stock":                                  items * stocked,
		`select count(*) from @district_waiting w join @district_orders o on (o.key, o.id) = (w.key, w."order") where carrier <> 0`: 0,
	} {
		if got := db.Number(strings.ReplaceAll(sql, "@", "actors.")); got != want {
			t.Errorf("%s is %d, want %d", sql, got, want)
		}
	}
}
