package tpcc

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"sync"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	pb "github.com/cajun-go/cajun/bench/gen/wholesale/v1"
	gen "github.com/cajun-go/cajun/bench/gen/wholesale/v1/wholesalev1cajun"
	"github.com/cajun-go/cajun/guarantee"
)

const (
	// A payment of a customer with badCredit is noted in the customer's data. The terminal shows its beginning.
	badCredit                          = "BC"
	maxCustomerData, shownCustomerData = 500, 200
	// recentOrders is the number of orders that Stock-Level looks at.
	recentOrders = 20
	pageItems    = 500
)

func warehouseKey(w int32) string { return strconv.Itoa(int(w)) }

func districtKey(w, d int32) string { return warehouseKey(w) + "/" + strconv.Itoa(int(d)) }

func pageKey(item int32) string { return strconv.Itoa(int(item / pageItems)) }

// hosts returns the kinds of one node.
func hosts() cajun.Option {
	items := new(itemCopy)
	return cajun.Options(
		gen.HostWarehouse(func(self *cajun.Self, state *pb.WarehouseState) (*warehouse, error) {
			return &warehouse{self, state}, nil
		}),
		gen.HostDistrict(func(self *cajun.Self, state *pb.DistrictState) (*district, error) {
			return &district{self, state, gen.NewDistrictCollections(self), items}, nil
		}),
		gen.HostStock(func(self *cajun.Self, _ *pb.StockState) (*stock, error) {
			return &stock{gen.NewStockCollections(self)}, nil
		}),
		gen.HostCatalog(func(_ *cajun.Self, state *pb.CatalogPage) (*catalog, error) { return &catalog{state}, nil }))
}

// actors is the system of the terminals.
type actors struct{ node *cajun.Node }

func (a actors) newOrder(ctx context.Context, o *pb.Order) (*pb.Confirmation, error) {
	c, err := gen.NewDistrictPid(a.node, districtKey(o.Warehouse, o.District)).NewOrder(ctx, o)
	if err != nil && cajun.OutcomeOf(err) == guarantee.Answered && connect.CodeOf(err) == connect.CodeOutOfRange {
		return nil, errNoItem
	}
	return c, err
}

func (a actors) payment(ctx context.Context, p *pb.Payment) (*pb.Receipt, error) {
	return gen.NewWarehousePid(a.node, warehouseKey(p.Warehouse)).Pay(ctx, p)
}

func (a actors) orderStatus(ctx context.Context, who *pb.Who) (*pb.Status, error) {
	return gen.NewDistrictPid(a.node, districtKey(who.Warehouse, who.District)).OrderStatus(ctx, who)
}

func (a actors) delivery(ctx context.Context, d *pb.Delivery) (*pb.Delivered, error) {
	return gen.NewWarehousePid(a.node, warehouseKey(d.Warehouse)).Deliver(ctx, d)
}

func (a actors) stockLevel(ctx context.Context, t *pb.Threshold) (*pb.Count, error) {
	return gen.NewDistrictPid(a.node, districtKey(t.Warehouse, t.District)).StockLevel(ctx, t)
}

func (a actors) close() { a.node.Close() }

type warehouse struct {
	self  *cajun.Self
	state *pb.WarehouseState
}

// Pay follows clause 2.5.2.
func (a *warehouse) Pay(ctx context.Context, p *pb.Payment) (*pb.Receipt, error) {
	a.state.Ytd += p.Amount
	receipt, err := gen.NewDistrictPid(a.self, districtKey(p.Warehouse, p.District)).Receive(ctx, p)
	if err != nil {
		return nil, err
	}
	receipt.Warehouse = a.state.Place
	return receipt, nil
}

// Deliver follows clause 2.7.4.
func (a *warehouse) Deliver(ctx context.Context, r *pb.Delivery) (*pb.Delivered, error) {
	all := new(pb.Delivered)
	for d := range int32(districts) {
		one, err := gen.NewDistrictPid(a.self, districtKey(r.Warehouse, d+1)).Deliver(ctx, r)
		if err != nil {
			return nil, err
		}
		all.Orders = append(all.Orders, one.Orders...)
	}
	return all, nil
}

type district struct {
	self  *cajun.Self
	state *pb.DistrictState
	rows  gen.DistrictCollections
	items *itemCopy
}

// NewOrder follows clause 2.4.2. It does the work for the valid items also if the last one is not valid.
func (a *district) NewOrder(ctx context.Context, r *pb.Order) (*pb.Confirmation, error) {
	c, err := a.customer(ctx, &pb.Who{Id: r.Customer})
	if err != nil {
		return nil, err
	}
	o := &pb.Order{Id: a.state.NextOrder, Warehouse: r.Warehouse, District: r.District, Customer: c.Id, Entered: r.Entered,
		LineCount: int32(len(r.Lines)), AllLocal: isAllLocal(r)}
	a.state.NextOrder++
	items := make([]*pb.Item, 0, len(r.Lines))
	for _, l := range r.Lines {
		item, err := a.items.get(ctx, a.self, l.Item)
		if err != nil {
			return nil, err
		}
		if item != nil {
			items = append(items, item)
			o.Lines = append(o.Lines, &pb.Line{Item: l.Item, Supply: l.Supply, Quantity: l.Quantity, Amount: item.Price * int64(l.Quantity)})
		}
	}
	taken, err := a.take(ctx, o)
	if err != nil {
		return nil, err
	}
	reply := &pb.Confirmation{Order: o.Id, Last: c.Last, Credit: c.Credit}
	for i, t := range taken {
		o.Lines[i].Info = t.Info
		reply.Lines = append(reply.Lines, confirm(items[i], t))
	}
	if err := a.place(ctx, o); err != nil {
		return nil, err
	}
	if len(o.Lines) < len(r.Lines) {
		return nil, connect.NewError(connect.CodeOutOfRange, errNoItem.Error())
	}
	reply.Total = total(amountOf(o.Lines), c.Discount, a.state.WarehouseTax+a.state.Place.Tax)
	return reply, nil
}

func isAllLocal(o *pb.Order) bool {
	return !slices.ContainsFunc(o.Lines, func(l *pb.Line) bool { return l.Supply != o.Warehouse })
}

func confirm(item *pb.Item, t *pb.TakenLine) *pb.ConfirmedLine {
	return &pb.ConfirmedLine{Name: item.Name, Price: item.Price, Left: t.Left, IsBrand: t.IsOriginal && isOriginal(item.Data)}
}

func amountOf(lines []*pb.Line) (sum int64) {
	for _, l := range lines {
		sum += l.Amount
	}
	return sum
}

func total(amount, discount, tax int64) int64 {
	return amount * (10_000 - discount) * (10_000 + tax) / 1e8
}

// take takes the lines of an order from the stock, with one call for each warehouse.
func (a *district) take(ctx context.Context, o *pb.Order) (all []*pb.TakenLine, err error) {
	for rest := o.Lines; len(rest) > 0; rest = o.Lines[len(all):] {
		n := 1
		for n < len(rest) && rest[n].Supply == rest[0].Supply {
			n++
		}
		taken, err := gen.NewStockPid(a.self, warehouseKey(rest[0].Supply)).
			Take(ctx, &pb.Order{Warehouse: o.Warehouse, District: o.District, Lines: rest[:n]})
		if err != nil {
			return nil, err
		}
		all = append(all, taken.Lines...)
	}
	return all, nil
}

// place stores an order, and the rows that find it.
func (a *district) place(ctx context.Context, o *pb.Order) error {
	if err := a.rows.Orders.Put(ctx, o); err != nil {
		return err
	}
	if err := a.rows.Placed.Put(ctx, &pb.Placed{Customer: o.Customer, Order: o.Id}); err != nil || o.Carrier != 0 {
		return err
	}
	return a.rows.Waiting.Put(ctx, &pb.Waiting{Order: o.Id})
}

// customer returns a customer by number, or the middle one of those with a last name.
func (a *district) customer(ctx context.Context, who *pb.Who) (*pb.Customer, error) {
	id := who.Id
	if id == 0 {
		names, err := a.rows.Names.Of(who.Last).Collect(ctx)
		if err != nil {
			return nil, err
		}
		if len(names) > 0 {
			id = names[(len(names)-1)/2].Customer
		}
	}
	c, err := a.rows.Customers.Get(ctx, id)
	if c == nil && err == nil {
		return nil, connect.NewError(connect.CodeNotFound, "the district has no such customer")
	}
	return c, err
}

func (a *district) Receive(ctx context.Context, p *pb.Payment) (_ *pb.Receipt, err error) {
	a.state.Ytd += p.Amount
	receipt := &pb.Receipt{District: a.state.Place}
	who := p.Customer
	if who.Warehouse == p.Warehouse && who.District == p.District {
		receipt.Customer, err = a.Charge(ctx, p)
	} else {
		receipt.Customer, err = gen.NewDistrictPid(a.self, districtKey(who.Warehouse, who.District)).Charge(ctx, p)
	}
	if err != nil {
		return nil, err
	}
	return receipt, a.rows.History.Append(ctx, &pb.Paid{At: p.At, Amount: p.Amount, Data: a.state.WarehouseName + "    " + a.state.Place.Name,
		Customer: &pb.Who{Warehouse: who.Warehouse, District: who.District, Id: receipt.Customer.Id}})
}

func (a *district) Charge(ctx context.Context, p *pb.Payment) (*pb.Customer, error) {
	c, err := a.customer(ctx, p.Customer)
	if err != nil {
		return nil, err
	}
	c.Balance = c.Balance - p.Amount
	c.Ytd = c.Ytd + p.Amount
	c.Payments = c.Payments + 1
	shown := ""
	if c.Credit == badCredit {
		c.Data = noteOf(p, c.Id) + c.Data
		c.Data, shown = c.Data[:min(len(c.Data), maxCustomerData)], c.Data[:shownCustomerData]
	}
	err = a.rows.Customers.Put(ctx, c)
	c.Data = shown
	return c, err
}

// noteOf returns what a payment adds to the data of a customer with bad credit.
func noteOf(p *pb.Payment, customer int32) string {
	return fmt.Sprintln(customer, p.Customer.District, p.Customer.Warehouse, p.District, p.Warehouse, p.Amount)
}

// OrderStatus follows clause 2.6.2. Each customer has an order from the beginning.
func (a *district) OrderStatus(ctx context.Context, who *pb.Who) (*pb.Status, error) {
	c, err := a.customer(ctx, who)
	if err != nil {
		return nil, err
	}
	last, err := a.rows.Placed.Of(c.Id).Descending().First(ctx)
	if err != nil {
		return nil, err
	}
	o, err := a.rows.Orders.Get(ctx, last.GetOrder())
	return &pb.Status{Last: c.Last, First: c.First, Balance: c.Balance, Order: o}, err
}

func (a *district) Deliver(ctx context.Context, r *pb.Delivery) (*pb.Delivered, error) {
	oldest, err := a.rows.Waiting.First(ctx)
	if oldest == nil {
		return &pb.Delivered{}, err
	}
	o, err := a.rows.Orders.Get(ctx, oldest.Order)
	if err != nil {
		return nil, err
	}
	c, err := a.customer(ctx, &pb.Who{Id: o.Customer})
	if err != nil {
		return nil, err
	}
	o.Carrier, c.Balance, c.Deliveries = r.Carrier, c.Balance+amountOf(o.Lines), c.Deliveries+1
	for _, l := range o.Lines {
		l.Delivered = r.At
	}
	if err := a.rows.Waiting.Delete(ctx, o.Id); err != nil {
		return nil, err
	}
	if err := a.rows.Orders.Put(ctx, o); err != nil {
		return nil, err
	}
	return &pb.Delivered{Orders: []int32{o.Id}}, a.rows.Customers.Put(ctx, c)
}

// StockLevel follows clause 2.8.2.
func (a *district) StockLevel(ctx context.Context, r *pb.Threshold) (*pb.Count, error) {
	var items []int32
	for o, err := range a.rows.Orders.From(a.state.NextOrder - recentOrders).All(ctx) {
		if err != nil {
			return nil, err
		}
		for _, l := range o.Lines {
			items = append(items, l.Item)
		}
	}
	slices.Sort(items)
	return gen.NewStockPid(a.self, a.self.Home()).CountLow(ctx, &pb.Threshold{Quantity: r.Quantity, Items: slices.Compact(items)})
}

type stock struct{ rows gen.StockCollections }

func (a *stock) Take(ctx context.Context, o *pb.Order) (*pb.Taken, error) {
	items := make([]int32, len(o.Lines))
	for i, l := range o.Lines {
		items[i] = l.Item
	}
	supplies, err := a.rows.Supplies.GetAll(ctx, slices.Compact(items)...)
	if err != nil {
		return nil, err
	}
	taken := new(pb.Taken)
	for _, l := range o.Lines {
		i := slices.IndexFunc(supplies, func(s *pb.Supply) bool { return s.Item == l.Item })
		if i < 0 {
			return nil, connect.NewError(connect.CodeNotFound, "the warehouse has no such item")
		}
		s := supplies[i]
		s.Quantity -= l.Quantity
		if s.Quantity < 10 {
			s.Quantity += 91
		}
		s.Ytd = s.Ytd + int64(l.Quantity)
		s.Orders = s.Orders + 1
		if l.Supply != o.Warehouse {
			s.Remotes++
		}
		taken.Lines = append(taken.Lines, &pb.TakenLine{Info: s.Infos[(o.District-1)*infoLength:][:infoLength], Left: s.Quantity,
			IsOriginal: isOriginal(s.Data)})
	}
	return taken, a.rows.Supplies.Put(ctx, supplies...)
}

func (a *stock) CountLow(ctx context.Context, r *pb.Threshold) (*pb.Count, error) {
	supplies, err := a.rows.Supplies.GetAll(ctx, r.Items...)
	return &pb.Count{Items: int32(len(slices.DeleteFunc(supplies, func(s *pb.Supply) bool { return s.Quantity >= r.Quantity })))}, err
}

type catalog struct{ state *pb.CatalogPage }

func (a *catalog) Publish(_ context.Context, page *pb.CatalogPage) (*emptypb.Empty, error) {
	if len(a.state.Items) > 0 {
		return nil, connect.NewError(connect.CodeAlreadyExists, "nodes have copies of the page, so it cannot change")
	}
	a.state.Items = page.Items
	return &emptypb.Empty{}, nil
}

func (a *catalog) Get(context.Context, *emptypb.Empty) (*pb.CatalogPage, error) {
	if len(a.state.Items) == 0 {
		return nil, connect.NewError(connect.CodeNotFound, "the page is not published")
	}
	return a.state, nil
}

// itemCopy has the pages of the catalog that the actors of a node have read. It is the recipe in docs/homes.md.
type itemCopy struct{ pages sync.Map }

// get returns an item that nobody may change, or nil if its page does not have it.
func (c *itemCopy) get(ctx context.Context, self *cajun.Self, item int32) (*pb.Item, error) {
	page, isKnown := c.pages.Load(item / pageItems)
	if !isKnown {
		deadline, _ := ctx.Deadline()
		outside, cancel := context.WithDeadline(self.Context(), deadline) // of the transaction
		defer cancel()
		var err error
		page, err = gen.NewCatalogPid(self, pageKey(item)).Get(outside, &emptypb.Empty{})
		if err != nil {
			return nil, err
		}
		c.pages.Store(item/pageItems, page)
	}
	return page.(*pb.CatalogPage).Items[item], nil
}
