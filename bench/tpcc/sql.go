package tpcc

import (
	"context"
	"errors"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	pb "github.com/cajun-go/cajun/bench/gen/wholesale/v1"
)

// tables is the system in SQL. Its statements are prepared, and run at READ COMMITTED. They lock rows in one order, and busy ones last.
type tables struct {
	pool *pgxpool.Pool
	// isPipelined sends statements together unless one needs the result of another.
	isPipelined bool
}

func (t tables) close() { t.pool.Close() }

type statement struct {
	sql  string
	args []any
	// row gets each row of the result. It may be nil.
	row func(pgx.Rows) error
}

func sql(text string, args ...any) statement { return statement{sql: text, args: args} }

func (s statement) each(row func(pgx.Rows) error) statement {
	s.row = row
	return s
}

func (s statement) into(values ...any) statement {
	return s.each(func(r pgx.Rows) error { return r.Scan(values...) })
}

func (s statement) read(rows pgx.Rows) error {
	defer rows.Close()
	for rows.Next() {
		if s.row == nil {
			continue
		}
		if err := s.row(rows); err != nil {
			return err
		}
	}
	return rows.Err()
}

type sender func(...statement) error

// connect calls f with one connection. It rolls back what f leaves open.
func (t tables) connect(ctx context.Context, f func(sender) error) error {
	c, err := t.pool.Acquire(ctx)
	if err != nil {
		return err
	}
	defer c.Release()
	ctx = context.WithoutCancel(ctx) // pgx would spend time on watching it
	err = f(func(list ...statement) error {
		if t.isPipelined {
			b := new(pgx.Batch)
			for _, s := range list {
				b.Queue(s.sql, s.args...).Query(s.read)
			}
			return c.SendBatch(ctx, b).Close()
		}
		for _, s := range list {
			rows, _ := c.Query(ctx, s.sql, s.args...) // the rows have the error
			if err := s.read(rows); err != nil {
				return err
			}
		}
		return nil
	})
	if c.Conn().PgConn().TxStatus() != 'I' {
		_, failure := c.Exec(ctx, "rollback")
		err = errors.Join(err, failure)
	}
	return err
}

// customer returns the number of a customer.
func (send sender) customer(who *pb.Who) (int32, error) {
	if who.Id != 0 {
		return who.Id, nil
	}
	var all []int32
	err := send(sql(`select c from customer where w = $1 and d = $2 and last = $3 order by first, c`, who.Warehouse, who.District, who.Last).
		each(func(r pgx.Rows) error {
			all = append(all, 0)
			return r.Scan(&all[len(all)-1])
		}))
	if len(all) == 0 {
		return 0, errors.Join(errors.New("no customer is found"), err)
	}
	return all[(len(all)-1)/2], err
}

// lineColumns has the lines of an order as arrays.
type lineColumns struct {
	items, supplies, quantities []int32
	amounts                     []int64
	infos                       []string
}

func columnsOf(lines []*pb.Line) lineColumns {
	n := len(lines)
	c := lineColumns{make([]int32, n), make([]int32, n), make([]int32, n), make([]int64, n), make([]string, n)}
	for i, l := range lines {
		c.items[i], c.supplies[i], c.quantities[i] = l.Item, l.Supply, l.Quantity
	}
	return c
}

func (t tables) newOrder(ctx context.Context, o *pb.Order) (*pb.Confirmation, error) {
	reply := new(pb.Confirmation)
	lines := columnsOf(o.Lines)
	items := make(map[int32]*pb.Item)
	taken := make([]pb.TakenLine, len(o.Lines))
	var warehouseTax, districtTax, discount int64
	first := []statement{sql("begin"),
		sql(`select tax, discount, last, credit from warehouse join customer using (w) where w = $1 and d = $2 and c = $3`,
			o.Warehouse, o.District, o.Customer).into(&warehouseTax, &discount, &reply.Last, &reply.Credit),
		sql(`select i, name, price, data from item where i = any($1)`, lines.items).each(func(r pgx.Rows) error {
			id := int32(0)
			item := new(pb.Item)
			err := r.Scan(&id, &item.Name, &item.Price, &item.Data)
			items[id] = item
			return err
		})}
	for i, l := range o.Lines {
		first = append(first, sql(`update stock set quantity = quantity - $3 + case when quantity - $3 < 10 then 91 else 0 end,
			ytd = ytd + $3, orders = orders + 1, remotes = remotes + $4::bool::int where w = $1 and i = $2
			returning quantity, substr(infos, $5 * 24 - 23, 24), strpos(data, 'ORIGINAL') > 0`,
			l.Supply, l.Item, l.Quantity, l.Supply != o.Warehouse, o.District).into(&taken[i].Left, &lines.infos[i], &taken[i].IsOriginal))
	}
	first = append(first, sql(`update district set next_order = next_order + 1 where w = $1 and d = $2 returning next_order - 1, tax`,
		o.Warehouse, o.District).into(&reply.Order, &districtTax))
	return reply, t.connect(ctx, func(send sender) error {
		if err := send(first...); err != nil {
			return err
		}
		sum := int64(0)
		for i, l := range o.Lines {
			item := items[l.Item]
			if item == nil {
				return errNoItem
			}
			lines.amounts[i] = item.Price * int64(l.Quantity)
			sum, reply.Lines = sum+lines.amounts[i], append(reply.Lines, confirm(item, &taken[i]))
		}
		reply.Total = total(sum, discount, warehouseTax+districtTax)
		return send(sql(`insert into orders values ($1, $2, $3, $4, $5, 0, $6, $7)`,
			o.Warehouse, o.District, reply.Order, o.Customer, o.Entered, len(o.Lines), isAllLocal(o)),
			sql(`insert into new_order values ($1, $2, $3)`, o.Warehouse, o.District, reply.Order),
			sql(`insert into order_line select $1, $2, $3, n, i, supply, quantity, amount, info, 0
				from unnest($4::int[], $5::int[], $6::int[], $7::bigint[], $8::text[]) with ordinality as l (i, supply, quantity, amount, info, n)`,
				o.Warehouse, o.District, reply.Order, lines.items, lines.supplies, lines.quantities, lines.amounts, lines.infos),
			sql("commit"))
	})
}

func (t tables) payment(ctx context.Context, p *pb.Payment) (*pb.Receipt, error) {
	w := new(pb.Place)
	d := new(pb.Place)
	c := new(pb.Customer)
	who := p.Customer
	return &pb.Receipt{Warehouse: w, District: d, Customer: c}, t.connect(ctx, func(send sender) (err error) {
		c.Id, err = send.customer(who)
		if err != nil {
			return err
		}
		return send(sql("begin"),
			sql(`update customer set balance = balance - $4, ytd = ytd + $4, payments = payments + 1,
				data = case when credit = 'BC' then left($5 || data, 500) else data end where w = $1 and d = $2 and c = $3
				returning last, first, address, credit, discount, balance, ytd, payments, deliveries,
				case when credit = 'BC' then left(data, 200) else '' end`,
				who.Warehouse, who.District, c.Id, p.Amount, noteOf(p, c.Id)).into(customerFields(c)...),
			sql(`insert into history select w, d, $3, $4, $5, $6, $7, warehouse.name || '    ' || district.name
				from warehouse join district using (w) where w = $1 and d = $2`, p.Warehouse, p.District, who.Warehouse, who.District, c.Id, p.At, p.Amount),
			sql(`update district set ytd = ytd + $3 where w = $1 and d = $2 returning name, address, tax`, p.Warehouse, p.District, p.Amount).
				into(&d.Name, &d.Address, &d.Tax),
			sql(`update warehouse set ytd = ytd + $2 where w = $1 returning name, address, tax`, p.Warehouse, p.Amount).
				into(&w.Name, &w.Address, &w.Tax),
			sql("commit"))
	})
}

func (t tables) orderStatus(ctx context.Context, who *pb.Who) (*pb.Status, error) {
	o := &pb.Order{Warehouse: who.Warehouse, District: who.District}
	s := &pb.Status{Order: o}
	return s, t.connect(ctx, func(send sender) (err error) {
		o.Customer, err = send.customer(who)
		if err != nil {
			return err
		}
		return send(sql(`select last, first, balance, x.o, entered, carrier, line_count, all_local, i, supply, quantity, amount, info, delivered
			from customer c, (select * from orders where w = $1 and d = $2 and c = $3 order by o desc limit 1) x,
				lateral (select * from order_line l where l.w = $1 and l.d = $2 and l.o = x.o offset 0) l
			where c.w = $1 and c.d = $2 and c.c = $3 order by n`, o.Warehouse, o.District, o.Customer).each(func(r pgx.Rows) error {
			l := new(pb.Line)
			o.Lines = append(o.Lines, l)
			return r.Scan(&s.Last, &s.First, &s.Balance, &o.Id, &o.Entered, &o.Carrier, &o.LineCount, &o.AllLocal,
				&l.Item, &l.Supply, &l.Quantity, &l.Amount, &l.Info, &l.Delivered)
		}))
	})
}

func (t tables) delivery(ctx context.Context, r *pb.Delivery) (*pb.Delivered, error) {
	reply := new(pb.Delivered)
	list := []statement{sql("begin")}
	for d := range districts {
		list = append(list, sql(`with
			n as (delete from new_order where w = $1 and d = $2
				and o = (select o from new_order where w = $1 and d = $2 order by o limit 1 for update) returning o),
			x as (update orders set carrier = $3 where w = $1 and d = $2 and o = (select o from n) returning c),
			l as (update order_line set delivered = $4 where w = $1 and d = $2 and o = (select o from n) returning amount)
			update customer set balance = balance + (select sum(amount) from l), deliveries = deliveries + 1
			where w = $1 and d = $2 and c = (select c from x) returning (select o from n)`, r.Warehouse, d+1, r.Carrier, r.At).
			each(func(r pgx.Rows) error {
				reply.Orders = append(reply.Orders, 0)
				return r.Scan(&reply.Orders[len(reply.Orders)-1])
			}))
	}
	return reply, t.connect(ctx, func(send sender) error { return send(append(list, sql("commit"))...) })
}

func (t tables) stockLevel(ctx context.Context, r *pb.Threshold) (*pb.Count, error) {
	low := new(pb.Count)
	return low, t.connect(ctx, func(send sender) error {
		return send(sql(`with n as (select next_order from district where w = $1 and d = $2)
			select count(*) from (select distinct i from order_line where w = $1 and d = $2
				and o >= (select next_order - 20 from n) and o < (select next_order from n)) l
			where (select quantity from stock where w = $1 and i = l.i) < $3`, r.Warehouse, r.District, r.Quantity).into(&low.Items))
	})
}
