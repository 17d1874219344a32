package tpcc

import (
	"context"
	"fmt"
	"maps"
	"slices"

	pb "github.com/cajun-go/cajun/bench/gen/wholesale/v1"
)

// audit checks the consistency conditions 1 to 12 of clause 3.3.2. It also compares the stock with the lines of all orders, and the
// data with what the terminals were told.
type audit struct {
	Scale
	// violations counts them by the names of their conditions.
	violations map[string]int
	stored     tally
	// unpaid and untaken are sums over all warehouses, which must end with 0: by customer, and by warehouse and item.
	unpaid  map[[3]int32]int64
	untaken map[[2]int32]int64
}

// check reads all data of a system that is at rest. It returns an error with the conditions that do not hold.
func check(ctx context.Context, s system, scale Scale, acknowledged tally) error {
	a := newAudit(scale)
	for w := int32(1); w <= scale.Warehouses; w++ {
		data, err := s.read(ctx, w)
		if err != nil {
			return fmt.Errorf("the audit cannot read warehouse %d: %w", w, err)
		}
		a.addWarehouse(w, data)
	}
	if violated := a.end(acknowledged); len(violated) > 0 {
		return fmt.Errorf("the audit has failed, with so many violations of each condition: %v; stored: %+v, acknowledged: %+v",
			a.violations, a.stored, acknowledged)
	}
	return nil
}

func newAudit(s Scale) *audit {
	return &audit{Scale: s, violations: make(map[string]int), unpaid: make(map[[3]int32]int64), untaken: make(map[[2]int32]int64)}
}

func (a *audit) want(condition string, holds bool) {
	if !holds {
		a.violations[condition]++
	}
}

func (a *audit) addWarehouse(w int32, data *warehouseData) {
	var ytd, paid int64
	for i, d := range data.districts {
		a.addOrders(w, int32(i+1), d)
		inDistrict := int64(0)
		for _, p := range d.Rows.History {
			inDistrict += p.Amount
			a.unpaid[[3]int32{p.Customer.Warehouse, p.Customer.District, p.Customer.Id}] -= p.Amount
		}
		a.want("9", d.State.Ytd == inDistrict)
		ytd = ytd + d.State.Ytd
		paid = paid + inDistrict
	}
	a.want("1", data.state.Ytd == ytd)
	a.want("8", data.state.Ytd == paid)
	a.stored.Paid += paid - districts*int64(a.customers())*firstPayment
	a.want("size", len(data.supplies) == int(a.items()))
	for _, s := range data.supplies {
		a.untaken[[2]int32{w, s.Item}] -= s.Ytd
	}
}

// addOrders checks the orders of a district, and their customers. All rows are in the order of their keys.
func (a *audit) addOrders(w, d int32, data *pb.DistrictData) {
	rows := data.Rows
	waits := make(map[int32]bool)
	owed := make(map[int32]int64)
	for _, o := range rows.Waiting {
		waits[o.Order] = true
	}
	var lastOrder, counted, lines, deliveries int32
	for _, o := range rows.Orders {
		lastOrder, counted, lines = o.Id, counted+o.LineCount, lines+int32(len(o.Lines))
		a.want("5", waits[o.Id] == (o.Carrier == 0))
		a.want("6", int(o.LineCount) == len(o.Lines))
		for _, l := range o.Lines {
			a.want("7", (l.Delivered == 0) == (o.Carrier == 0))
			if l.Delivered != 0 {
				owed[o.Customer] += l.Amount
			}
			if o.Id > a.customers() {
				a.untaken[[2]int32{l.Supply, l.Item}] += int64(l.Quantity)
			}
		}
	}
	for _, c := range rows.Customers {
		a.want("12", c.Balance+c.Ytd == owed[c.Id])
		a.unpaid[[3]int32{w, d, c.Id}] += owed[c.Id] - c.Balance
		deliveries += c.Deliveries
	}
	if n := int32(len(rows.Waiting)); n > 0 {
		a.want("2", rows.Waiting[n-1].Order == lastOrder)
		a.want("3", rows.Waiting[n-1].Order-rows.Waiting[0].Order+1 == n)
	}
	a.want("2", data.State.NextOrder-1 == lastOrder)
	a.want("4", counted == lines)
	a.want("11", int32(len(rows.Orders)-len(rows.Waiting)) == a.delivered()+deliveries) // the specification leaves out new deliveries
	a.want("size", len(rows.Customers) == int(a.customers()))
	a.stored.Orders, a.stored.Delivered = a.stored.Orders+int64(len(rows.Orders))-int64(a.customers()), a.stored.Delivered+int64(deliveries)
}

// end returns the names of the conditions that do not hold.
func (a *audit) end(acknowledged tally) []string {
	for _, rest := range a.unpaid {
		a.want("10", rest == 0)
	}
	for _, rest := range a.untaken {
		a.want("stock", rest == 0)
	}
	isExplained := func(more, ofEach int64) bool { return more >= 0 && more <= acknowledged.Unknown*ofEach }
	a.want("acknowledged", isExplained(a.stored.Orders-acknowledged.Orders, 1) &&
		isExplained(a.stored.Delivered-acknowledged.Delivered, districts) && isExplained(a.stored.Paid-acknowledged.Paid, maxPayment))
	return slices.Sorted(maps.Keys(a.violations))
}
