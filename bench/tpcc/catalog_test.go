package tpcc

import (
	"context"
	"sync/atomic"
	"testing"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	pb "github.com/cajun-go/cajun/bench/gen/wholesale/v1"
	gen "github.com/cajun-go/cajun/bench/gen/wholesale/v1/wholesalev1cajun"
	"github.com/cajun-go/cajun/cajuntest"
)

// TestCopyOfCatalog checks the recipe for data that all homes read. The catalog is in another database than the warehouse, so an order
// would fail if the read belonged to its transaction.
func TestCopyOfCatalog(t *testing.T) {
	ctx := t.Context()
	scale := Scale{Warehouses: 1, Divisor: 100}
	var reads atomic.Int32
	c := cajuntest.Start(t, 1, hosts(), cajuntest.WithDatabasePerHome(), cajun.WithOutbound(func(next cajun.Invoker) cajun.Invoker {
		return func(ctx context.Context, call cajun.Call, req proto.Message) (proto.Message, error) {
			if call.Kind == gen.CatalogKind && call.Method == "Get" {
				reads.Add(1)
			}
			return next(ctx, call, req)
		}
	}))
	a := actors{c.Node(0)}
	order := func() error {
		_, err := a.newOrder(ctx, &pb.Order{Warehouse: 1, District: 1, Customer: 1, Lines: []*pb.Line{{Item: 1, Supply: 1, Quantity: 1}}})
		return err
	}
	if err := a.fill(ctx, 1, newWarehouseData(scale, 1)); err != nil {
		t.Fatal(err)
	}
	if err := order(); connect.CodeOf(err) != connect.CodeNotFound {
		t.Fatalf("an order before the catalog returns %v", err)
	}
	if err := a.create(ctx, scale); err != nil {
		t.Fatal(err)
	}
	reads.Store(0)
	for range 3 {
		if err := order(); err != nil {
			t.Fatal(err)
		}
	}
	if reads.Load() != 1 {
		t.Errorf("three orders have read the catalog %d times", reads.Load())
	}
	if _, err := gen.NewCatalogPid(c.Node(0), pageKey(1)).Publish(ctx, &pb.CatalogPage{}); connect.CodeOf(err) != connect.CodeAlreadyExists {
		t.Errorf("a change of a page returns %v", err)
	}
}
