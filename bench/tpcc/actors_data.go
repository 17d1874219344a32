package tpcc

import (
	"context"
	"errors"
	"slices"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	pb "github.com/cajun-go/cajun/bench/gen/wholesale/v1"
	gen "github.com/cajun-go/cajun/bench/gen/wholesale/v1/wholesalev1cajun"
)

// callRows is the number of rows of a collection that one call imports or exports.
const callRows = 200

func (a actors) create(ctx context.Context, s Scale) error {
	pages := make(map[string]*pb.CatalogPage)
	for id, item := range newItems(s) {
		if pages[pageKey(id)] == nil {
			pages[pageKey(id)] = &pb.CatalogPage{Items: make(map[int32]*pb.Item)}
		}
		pages[pageKey(id)].Items[id] = item
	}
	for key, page := range pages {
		if _, err := gen.NewCatalogPid(a.node, key).Publish(ctx, page); err != nil {
			return err
		}
	}
	return a.touch(ctx, s)
}

// homeOf returns an actor of each kind in the home of a warehouse.
func (a actors) homeOf(w int32) []cajun.Target {
	return []cajun.Target{gen.NewWarehousePid(a.node, warehouseKey(w)), gen.NewDistrictPid(a.node, districtKey(w, 1)),
		gen.NewStockPid(a.node, warehouseKey(w))}
}

// touch calls the actors of homeOf, so that their shards get owners.
func (a actors) touch(ctx context.Context, s Scale) error {
	return atOnce(int(s.Warehouses), func(i int) error {
		w := int32(i + 1)
		_, ofWarehouse := gen.NewWarehousePid(a.node, warehouseKey(w)).Export(ctx, &emptypb.Empty{})
		_, ofDistrict := gen.NewDistrictPid(a.node, districtKey(w, 1)).Export(ctx, &pb.PageRequest{})
		_, ofStock := gen.NewStockPid(a.node, warehouseKey(w)).CountLow(ctx, &pb.Threshold{})
		return errors.Join(ofWarehouse, ofDistrict, ofStock)
	})
}

func (a actors) fill(ctx context.Context, w int32, data *warehouseData) error {
	if _, err := gen.NewWarehousePid(a.node, warehouseKey(w)).Import(ctx, data.state); err != nil {
		return err
	}
	for supplies := range slices.Chunk(data.supplies, callRows) {
		if _, err := gen.NewStockPid(a.node, warehouseKey(w)).Import(ctx, &pb.StockRows{Supplies: supplies}); err != nil {
			return err
		}
	}
	for i, d := range data.districts {
		for from, n := 0, len(d.Rows.Customers); from < n; from += callRows { // the three lists have the same length
			to := min(from+callRows, n)
			part := &pb.DistrictData{State: d.State,
				Rows: &pb.DistrictRows{Customers: d.Rows.Customers[from:to], Orders: d.Rows.Orders[from:to], History: d.Rows.History[from:to]}}
			if _, err := gen.NewDistrictPid(a.node, districtKey(w, int32(i+1))).Import(ctx, part); err != nil {
				return err
			}
		}
	}
	return nil
}

func (a actors) read(ctx context.Context, w int32) (data *warehouseData, err error) {
	data = new(warehouseData)
	data.state, err = gen.NewWarehousePid(a.node, warehouseKey(w)).Export(ctx, &emptypb.Empty{})
	if err != nil {
		return nil, err
	}
	err = eachPage(func(token string) (string, error) {
		page, err := gen.NewStockPid(a.node, warehouseKey(w)).Export(ctx, &pb.PageRequest{Token: token})
		data.supplies = append(data.supplies, page.GetRows().GetSupplies()...)
		return page.GetNextToken(), err
	})
	if err != nil {
		return nil, err
	}
	return data, atOnce(districts, func(i int) (err error) {
		data.districts[i], err = readDistrict(ctx, gen.NewDistrictPid(a.node, districtKey(w, int32(i+1))))
		return err
	})
}

func readDistrict(ctx context.Context, pid gen.DistrictPid) (*pb.DistrictData, error) {
	data := &pb.DistrictData{Rows: new(pb.DistrictRows)}
	for _, collection := range []string{"customers", "orders", "waiting", "history"} {
		err := eachPage(func(token string) (string, error) {
			page, err := pid.Export(ctx, &pb.PageRequest{Collection: collection, Token: token})
			data.State = page.GetState()
			proto.Merge(data.Rows, page.GetRows())
			return page.GetNextToken(), err
		})
		if err != nil {
			return nil, err
		}
	}
	return data, nil
}

func eachPage(read func(token string) (next string, err error)) error {
	for token := ""; ; {
		var err error
		token, err = read(token)
		if token == "" || err != nil {
			return err
		}
	}
}

func (a *warehouse) Import(_ context.Context, state *pb.WarehouseState) (*emptypb.Empty, error) {
	proto.Merge(a.state, state)
	return &emptypb.Empty{}, nil
}

func (a *warehouse) Export(context.Context, *emptypb.Empty) (*pb.WarehouseState, error) {
	return a.state, nil
}

func (a *district) Import(ctx context.Context, data *pb.DistrictData) (*emptypb.Empty, error) {
	proto.Merge(a.state, data.State)
	errs := []error{a.rows.Customers.Put(ctx, data.Rows.Customers...), a.rows.History.Put(ctx, data.Rows.History...)}
	for _, c := range data.Rows.Customers {
		errs = append(errs, a.rows.Names.Put(ctx, &pb.Name{Last: c.Last, First: c.First, Customer: c.Id}))
	}
	for _, o := range data.Rows.Orders {
		errs = append(errs, a.place(ctx, o))
	}
	return &emptypb.Empty{}, errors.Join(errs...)
}

func (a *district) Export(ctx context.Context, r *pb.PageRequest) (data *pb.DistrictData, err error) {
	data = &pb.DistrictData{State: a.state, Rows: new(pb.DistrictRows)}
	switch r.Collection {
	case "customers":
		data.Rows.Customers, data.NextToken, err = a.rows.Customers.Limit(callRows).Page(ctx, r.Token)
	case "orders":
		data.Rows.Orders, data.NextToken, err = a.rows.Orders.Limit(callRows).Page(ctx, r.Token)
	case "waiting":
		data.Rows.Waiting, data.NextToken, err = a.rows.Waiting.Limit(callRows).Page(ctx, r.Token)
	case "history":
		data.Rows.History, data.NextToken, err = a.rows.History.Limit(callRows).Page(ctx, r.Token)
	}
	return data, err
}

func (a *stock) Import(ctx context.Context, rows *pb.StockRows) (*emptypb.Empty, error) {
	return &emptypb.Empty{}, a.rows.Supplies.Put(ctx, rows.Supplies...)
}

func (a *stock) Export(ctx context.Context, r *pb.PageRequest) (*pb.StockData, error) {
	supplies, next, err := a.rows.Supplies.Limit(callRows).Page(ctx, r.Token)
	return &pb.StockData{Rows: &pb.StockRows{Supplies: supplies}, NextToken: next}, err
}
