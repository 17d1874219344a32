package nodes

import (
	"context"
	"errors"
	"maps"
	"path"
	"slices"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	tpccv1 "github.com/cajun-go/cajun/internal/test/support/gen/tpcc/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/tpcc/v1/tpccv1cajun"
)

// This file has a district and a warehouse after the transactions of TPC-C, without payments and taxes. The key of a district is
// like "w1/d3", and that of its warehouse is "w1".

// hostTPCC returns the option that hosts districts and warehouses.
func hostTPCC() cajun.Option {
	return cajun.Options(tpccv1cajun.HostDistrict(newDistrict), tpccv1cajun.HostWarehouse(newWarehouse))
}

type district struct {
	rows      tpccv1cajun.DistrictCollections
	warehouse tpccv1cajun.WarehousePid
}

func newDistrict(self *cajun.Self, _ *tpccv1.DistrictState) (*district, error) {
	return &district{tpccv1cajun.NewDistrictCollections(self), tpccv1cajun.NewWarehousePid(self, path.Dir(self.Key()))}, nil
}

// NewOrder leaves no gap in the numbers of orders, also if the warehouse refuses an item.
func (d *district) NewOrder(ctx context.Context, req *tpccv1.NewOrderRequest) (*tpccv1.Order, error) {
	priced, err := d.warehouse.Take(ctx, &tpccv1.Lines{Lines: req.GetLines()})
	if err != nil {
		return nil, err
	}
	order := &tpccv1.Order{Customer: req.GetCustomer()}
	for _, line := range priced.Lines {
		order.Cents += line.Cents
	}
	if err := d.rows.Orders.Append(ctx, order); err != nil {
		return nil, err
	}
	for i, line := range priced.Lines {
		line.Order, line.Number = order.Id, int32(i+1)
	}
	return order, errors.Join(
		d.rows.Lines.Put(ctx, priced.Lines...),
		d.rows.Waiting.Put(ctx, &tpccv1.Waiting{Order: order.Id}),
		d.rows.Placed.Put(ctx, &tpccv1.Placed{Customer: order.Customer, Order: order.Id}))
}

// Deliver delivers the oldest waiting order. It returns an empty order if none waits.
func (d *district) Deliver(ctx context.Context, req *tpccv1.DeliverRequest) (*tpccv1.Order, error) {
	next, err := d.rows.Waiting.First(ctx)
	if next == nil {
		return &tpccv1.Order{}, err
	}
	order, err := d.rows.Orders.Get(ctx, next.Order)
	if err != nil {
		return nil, err
	}
	customer, err := d.rows.Customers.Get(ctx, order.Customer)
	if err != nil {
		return nil, err
	}
	order.Carrier = req.GetCarrier()
	return order, errors.Join(
		d.rows.Waiting.Delete(ctx, order.Id),
		d.rows.Orders.Put(ctx, order),
		d.rows.Customers.Put(ctx, &tpccv1.Customer{Id: order.Customer, Balance: customer.GetBalance() + order.Cents,
			Deliveries: customer.GetDeliveries() + 1}))
}

func (d *district) OrderStatus(ctx context.Context, req *tpccv1.OrderStatusRequest) (*tpccv1.OrderStatusResponse, error) {
	latest, err := d.rows.Placed.Of(req.GetCustomer()).Descending().First(ctx)
	if latest == nil {
		return &tpccv1.OrderStatusResponse{}, err
	}
	order, err := d.rows.Orders.Get(ctx, latest.Order)
	if err != nil {
		return nil, err
	}
	lines, err := d.rows.Lines.Of(order.Id).Collect(ctx)
	return &tpccv1.OrderStatusResponse{Order: order, Lines: lines}, err
}

// StockLevel counts the items of the last 20 orders whose stock is low.
func (d *district) StockLevel(ctx context.Context, req *tpccv1.StockLevelRequest) (*tpccv1.StockLevelResponse, error) {
	last, err := d.rows.Orders.LastNumber(ctx)
	if err != nil {
		return nil, err
	}
	items := make(map[int32]bool)
	for line, err := range d.rows.Lines.After(last - 20).All(ctx) {
		if err != nil {
			return nil, err
		}
		items[line.Item] = true
	}
	return d.warehouse.CountLow(ctx, &tpccv1.CountLowRequest{Items: slices.Collect(maps.Keys(items)), Below: req.GetBelow()})
}

type warehouse struct {
	rows tpccv1cajun.WarehouseCollections
}

func newWarehouse(self *cajun.Self, _ *tpccv1.WarehouseState) (*warehouse, error) {
	return &warehouse{tpccv1cajun.NewWarehouseCollections(self)}, nil
}

func (w *warehouse) Fill(ctx context.Context, req *tpccv1.FillRequest) (*emptypb.Empty, error) {
	return &emptypb.Empty{}, w.rows.Stock.Put(ctx, req.GetStock()...)
}

// Take takes the items of an order from the stock, and returns the lines with their prices.
func (w *warehouse) Take(ctx context.Context, req *tpccv1.Lines) (*tpccv1.Lines, error) {
	var items []int32
	for _, line := range req.GetLines() {
		items = append(items, line.Item)
	}
	if _, err := w.rows.Stock.GetAll(ctx, items...); err != nil { // one round trip fills the cache
		return nil, err
	}
	for _, line := range req.GetLines() {
		stock, err := w.rows.Stock.Get(ctx, line.Item) // sees the Put below if an item is ordered twice
		if err != nil {
			return nil, err
		}
		if stock == nil {
			return nil, connect.NewError(connect.CodeNotFound, "no such item") // undoes the earlier lines
		}
		stock.Quantity -= line.Quantity
		if stock.Quantity < 10 {
			stock.Quantity += 91
		}
		line.Cents = stock.Price * int64(line.Quantity)
		if err := w.rows.Stock.Put(ctx, stock); err != nil {
			return nil, err
		}
	}
	return req, nil
}

func (w *warehouse) CountLow(ctx context.Context, req *tpccv1.CountLowRequest) (*tpccv1.StockLevelResponse, error) {
	all, err := w.rows.Stock.GetAll(ctx, req.GetItems()...)
	low := slices.DeleteFunc(all, func(s *tpccv1.Stock) bool { return s.GetQuantity() >= req.GetBelow() })
	return &tpccv1.StockLevelResponse{Items: int32(len(low))}, err
}
