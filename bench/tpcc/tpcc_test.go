package tpcc

import (
	"os"
	"slices"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"google.golang.org/protobuf/proto"

	pb "github.com/cajun-go/cajun/bench/gen/wholesale/v1"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
)

func TestMain(m *testing.M) {
	ServeIfWorker()
	os.Exit(pgtest.Main(m))
}

// filled returns a system in this process with a database of its own.
func filled(t *testing.T, name System, scale Scale) system {
	ctx := t.Context()
	server := pgtest.Server(t)
	database := pgtest.Schema(t)
	conn, err := pgx.Connect(ctx, server)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close(ctx)
	if _, err := conn.Exec(ctx, "create database "+database); err != nil {
		t.Fatal(err)
	}
	s, err := settings{System: name, Scale: scale, Database: server + " dbname=" + database}.open(ctx, new(meter))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.close)
	err = s.create(ctx, scale)
	for w := int32(1); w <= scale.Warehouses && err == nil; w++ {
		err = s.fill(ctx, w, newWarehouseData(scale, w))
	}
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// TestSystemsAgree checks that the comparison is fair: all systems show the same outputs, and store the same data.
func TestSystemsAgree(t *testing.T) {
	t.Parallel()
	scale := Scale{Warehouses: 2, Divisor: 100}
	actors := filled(t, Cajun, scale)
	sql := filled(t, SQL, scale).(tables)
	r := newDice(scale, 3)
	for i := range 200 {
		input := r.nextInput(r.between(1, scale.Warehouses))
		if o, ok := input.(*pb.Order); ok && i%5 == 0 { // what is rare in the mix: an item twice, another supplier, and a rollback
			o.Lines = []*pb.Line{{Item: 7, Supply: 1, Quantity: 9}, {Item: 7, Supply: 1, Quantity: 8}, {Item: int32(i % 2), Supply: 2, Quantity: 3}}
		}
		sql.isPipelined = i%2 == 0
		want, err := new(tally).transact(t.Context(), sql, input)
		if err != nil {
			t.Fatal(err)
		}
		if got, err := new(tally).transact(t.Context(), actors, input); err != nil || !proto.Equal(got, want) {
			t.Fatalf("for the input %v, the actors return %v and %v, and SQL %v", input, got, err, want)
		}
	}
	for w := int32(1); w <= scale.Warehouses; w++ {
		if !slices.EqualFunc(messagesOf(t, actors, w), messagesOf(t, sql, w), proto.Equal) {
			t.Errorf("the systems have different data for warehouse %d", w)
		}
	}
}

func messagesOf(t *testing.T, s system, w int32) []proto.Message {
	data, err := s.read(t.Context(), w)
	if err != nil {
		t.Fatal(err)
	}
	all := []proto.Message{data.state, &pb.StockRows{Supplies: data.supplies}}
	for _, d := range data.districts {
		all = append(all, d)
	}
	return all
}

func TestAuditFindsDamage(t *testing.T) {
	scale := Scale{Warehouses: 1, Divisor: 100}
	for _, c := range []struct {
		want   []string
		damage func(*warehouseData, *pb.DistrictData)
	}{
		{nil, func(*warehouseData, *pb.DistrictData) {}},
		{[]string{"1", "8"}, func(w *warehouseData, _ *pb.DistrictData) { w.state.Ytd++ }},
		{[]string{"1", "9"}, func(_ *warehouseData, d *pb.DistrictData) { d.State.Ytd++ }},
		{[]string{"2"}, func(_ *warehouseData, d *pb.DistrictData) { d.State.NextOrder++ }},
		{[]string{"11", "3", "5"}, func(_ *warehouseData, d *pb.DistrictData) { d.Rows.Waiting = slices.Delete(d.Rows.Waiting, 1, 2) }},
		{[]string{"4", "6"}, func(_ *warehouseData, d *pb.DistrictData) { d.Rows.Orders[0].LineCount++ }},
		{[]string{"7"}, func(_ *warehouseData, d *pb.DistrictData) { d.Rows.Orders[0].Lines[0].Delivered = 0 }},
		{[]string{"10"}, func(_ *warehouseData, d *pb.DistrictData) { d.Rows.History[0].Customer.Id++ }},
		{[]string{"12"}, func(_ *warehouseData, d *pb.DistrictData) { d.Rows.Customers[0].Ytd++ }},
		{[]string{"stock"}, func(w *warehouseData, _ *pb.DistrictData) { w.supplies[0].Ytd++ }},
		{[]string{"size"}, func(w *warehouseData, _ *pb.DistrictData) { w.supplies = w.supplies[1:] }},
		{[]string{"11", "acknowledged"}, func(_ *warehouseData, d *pb.DistrictData) { d.Rows.Customers[0].Deliveries++ }},
	} {
		data := newWarehouseData(scale, 1)
		a := newAudit(scale)
		c.damage(data, data.districts[4])
		a.addWarehouse(1, data)
		if got := a.end(tally{}); !slices.Equal(got, c.want) {
			t.Errorf("the audit reports the conditions %q, want %q", got, c.want)
		}
	}
}

func TestMeasure(t *testing.T) {
	t.Parallel()
	of := Case{System: Pipelined, Nodes: 2, Scale: Scale{Warehouses: 2, Divisor: 100}, Terminals: 4}
	costs, err := Measure(t.Context(), pgtest.Server(t), of, Round{Duration: 100 * time.Millisecond})
	if err != nil || len(costs) != 1 || costs[0].Program <= 0 || costs[0].RoundTrips < 1 || costs[0].Messages != 0 {
		t.Fatalf("Measure returns %+v and %v", costs, err)
	}
}

// TestFlood ends with the audit, so no refused transaction may be stored.
func TestFlood(t *testing.T) {
	t.Parallel()
	of := Case{System: Cajun, Nodes: 1, Scale: Scale{Warehouses: 1, Divisor: 100}, Terminals: 4}
	_, err := Measure(t.Context(), pgtest.Server(t), of, Round{Duration: 300 * time.Millisecond}, Round{Duration: 2 * floodTimeout, Times: 10})
	if err != nil {
		t.Fatal(err)
	}
}

func TestKills(t *testing.T) {
	t.Parallel()
	of := Case{System: Cajun, Nodes: 3, Scale: Scale{Warehouses: 3, Divisor: 100}, Terminals: 3}
	if _, err := Kill(t.Context(), pgtest.Server(t), of, 1, 200); err != nil {
		t.Fatal(err)
	}
}
