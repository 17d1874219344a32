package tpcc

import (
	"context"
	"errors"
	"reflect"
	"strings"

	"github.com/jackc/pgx/v5"

	pb "github.com/cajun-go/cajun/bench/gen/wholesale/v1"
)

// schema leaves room in the tables whose rows change, so that an update need not change their indexes. A carrier or a time of delivery
// is 0 while it is unknown.
const schema = `
create table item (i int primary key, name text, price bigint, data text);
create table warehouse (w int primary key, name text, address text, tax bigint, ytd bigint) with (fillfactor = 10);
create table stock (w int, i int, quantity int, ytd bigint, orders int, remotes int, infos text, data text, primary key (w, i))
  with (fillfactor = 80);
create table district (w int, d int, name text, address text, tax bigint, ytd bigint, next_order int, primary key (w, d))
  with (fillfactor = 10);
create table customer (w int, d int, c int, last text, first text, address text, credit text, discount bigint, balance bigint,
  ytd bigint, payments int, deliveries int, data text, primary key (w, d, c)) with (fillfactor = 80);
create index on customer (w, d, last, first, c);
create table orders (w int, d int, o int, c int, entered bigint, carrier int, line_count int, all_local bool, primary key (w, d, o))
  with (fillfactor = 80);
create index on orders (w, d, c, o);
create table new_order (w int, d int, o int, primary key (w, d, o));
create table order_line (w int, d int, o int, n int, i int, supply int, quantity int, amount bigint, info text, delivered bigint,
  primary key (w, d, o, n)) with (fillfactor = 80);
create table history (w int, d int, cw int, cd int, c int, at bigint, amount bigint, data text)`

// These functions return the addresses of the fields of a row, in the order of its columns. They leave out the warehouse and the district.

func warehouseFields(s *pb.WarehouseState) []any {
	return []any{&s.Place.Name, &s.Place.Address, &s.Place.Tax, &s.Ytd}
}

func supplyFields(s *pb.Supply) []any {
	return []any{&s.Item, &s.Quantity, &s.Ytd, &s.Orders, &s.Remotes, &s.Infos, &s.Data}
}

func districtFields(s *pb.DistrictState) []any {
	return []any{&s.Place.Name, &s.Place.Address, &s.Place.Tax, &s.Ytd, &s.NextOrder}
}

// customerFields also leaves out the number.
func customerFields(c *pb.Customer) []any {
	return []any{&c.Last, &c.First, &c.Address, &c.Credit, &c.Discount, &c.Balance, &c.Ytd, &c.Payments, &c.Deliveries, &c.Data}
}

func orderFields(o *pb.Order) []any {
	return []any{&o.Id, &o.Customer, &o.Entered, &o.Carrier, &o.LineCount, &o.AllLocal}
}

// lineFields also leaves out the order and the number.
func lineFields(l *pb.Line) []any {
	return []any{&l.Item, &l.Supply, &l.Quantity, &l.Amount, &l.Info, &l.Delivered}
}

func paidFields(p *pb.Paid) []any {
	return []any{&p.Customer.Warehouse, &p.Customer.District, &p.Customer.Id, &p.At, &p.Amount, &p.Data}
}

// newRows has rows by the names of their tables.
type newRows map[string][][]any

func (all newRows) add(table string, fields []any, first ...any) {
	for _, f := range fields {
		first = append(first, reflect.ValueOf(f).Elem().Interface())
	}
	all[table] = append(all[table], first)
}

func (t tables) copyIn(ctx context.Context, all newRows) error {
	for table, rows := range all {
		var columns string
		err := t.pool.QueryRow(ctx, `select string_agg(attname, ' ' order by attnum) from pg_attribute where attrelid = $1::text::regclass and attnum > 0`,
			table).Scan(&columns)
		if err != nil {
			return err
		}
		if _, err := t.pool.CopyFrom(ctx, pgx.Identifier{table}, strings.Fields(columns), pgx.CopyFromRows(rows)); err != nil {
			return err
		}
	}
	return nil
}

func (t tables) create(ctx context.Context, s Scale) error {
	if _, err := t.pool.Exec(ctx, schema); err != nil {
		return err
	}
	all := make(newRows)
	items := newItems(s)
	for i := int32(1); i <= s.items(); i++ {
		all.add("item", nil, i, items[i].Name, items[i].Price, items[i].Data)
	}
	return t.copyIn(ctx, all)
}

func (t tables) fill(ctx context.Context, w int32, data *warehouseData) error {
	all := make(newRows)
	all.add("warehouse", warehouseFields(data.state), w)
	for _, s := range data.supplies {
		all.add("stock", supplyFields(s), w)
	}
	for i, district := range data.districts {
		d := i + 1
		rows := district.Rows
		all.add("district", districtFields(district.State), w, d)
		for _, c := range rows.Customers {
			all.add("customer", customerFields(c), w, d, c.Id)
		}
		for _, o := range rows.Orders {
			all.add("orders", orderFields(o), w, d)
			for n, l := range o.Lines {
				all.add("order_line", lineFields(l), w, d, o.Id, n+1)
			}
		}
		for _, o := range rows.Waiting {
			all.add("new_order", nil, w, d, o.Order)
		}
		for _, p := range rows.History {
			all.add("history", paidFields(p), w, d)
		}
	}
	return t.copyIn(ctx, all)
}

// last adds a row to a list, and returns it.
func last[R any](list *[]*R, row *R) *R {
	*list = append(*list, row)
	return row
}

func (t tables) read(ctx context.Context, w int32) (*warehouseData, error) {
	data := &warehouseData{state: &pb.WarehouseState{Place: new(pb.Place)}}
	// from reads a table. It skips the first columns, and fields returns the places of the others.
	from := func(rest string, skipped int, fields func() []any, args ...any) statement {
		return sql("select * from "+rest, args...).each(func(r pgx.Rows) error { return r.Scan(append(make([]any, skipped), fields()...)...) })
	}
	list := []statement{
		from("warehouse where w = $1", 1, func() []any { return warehouseFields(data.state) }, w),
		from("stock where w = $1 order by i", 1, func() []any { return supplyFields(last(&data.supplies, new(pb.Supply))) }, w),
	}
	for i := range data.districts {
		d := int32(i + 1)
		state := &pb.DistrictState{Place: new(pb.Place)}
		rows := new(pb.DistrictRows)
		data.districts[i] = &pb.DistrictData{State: state, Rows: rows}
		list = append(list,
			from("district where w = $1 and d = $2", 2, func() []any {
				state.WarehouseName = data.state.Place.Name
				state.WarehouseTax = data.state.Place.Tax
				return districtFields(state)
			}, w, d),
			from("customer where w = $1 and d = $2 order by c", 2, func() []any {
				c := last(&rows.Customers, new(pb.Customer))
				return append([]any{&c.Id}, customerFields(c)...)
			}, w, d),
			from("orders where w = $1 and d = $2 order by o", 2, func() []any {
				return orderFields(last(&rows.Orders, &pb.Order{Warehouse: w, District: d}))
			}, w, d),
			sql("select * from order_line where w = $1 and d = $2 order by o, n", w, d).each(func(r pgx.Rows) error { return scanLine(r, rows) }),
			from("new_order where w = $1 and d = $2 order by o", 2, func() []any { return []any{&last(&rows.Waiting, new(pb.Waiting)).Order} }, w, d),
			from("history where w = $1 and d = $2 order by at, ctid", 2, func() []any {
				return paidFields(last(&rows.History, &pb.Paid{Number: int64(len(rows.History) + 1), Customer: new(pb.Who)}))
			}, w, d))
	}
	return data, t.connect(ctx, func(send sender) error { return send(list...) })
}

// scanLine adds a line to its order.
func scanLine(r pgx.Rows, rows *pb.DistrictRows) error {
	id := 0
	l := new(pb.Line)
	if err := r.Scan(append([]any{nil, nil, &id, nil}, lineFields(l)...)...); err != nil {
		return err
	}
	if id > len(rows.Orders) || rows.Orders[id-1].Id != int32(id) {
		return errors.New("an order is missing")
	}
	last(&rows.Orders[id-1].Lines, l)
	return nil
}
