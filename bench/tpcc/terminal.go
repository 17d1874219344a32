package tpcc

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	pb "github.com/cajun-go/cajun/bench/gen/wholesale/v1"
)

// transactionTimeout is longer than a failover on a busy machine.
const transactionTimeout = time.Minute

const maxPayment = 500_000

// errNoItem is the error of a new order that is rolled back.
var errNoItem = errors.New("the item number is not valid")

// system is one implementation of the five transactions.
type system interface {
	// newOrder gets lines that are sorted by their supplier and their item, except for one that is not valid.
	newOrder(context.Context, *pb.Order) (*pb.Confirmation, error)
	payment(context.Context, *pb.Payment) (*pb.Receipt, error)
	orderStatus(context.Context, *pb.Who) (*pb.Status, error)
	delivery(context.Context, *pb.Delivery) (*pb.Delivered, error)
	stockLevel(context.Context, *pb.Threshold) (*pb.Count, error)

	// create stores the items and the empty warehouses. fill then stores the data of one, and read returns it.
	create(context.Context, Scale) error
	fill(ctx context.Context, w int32, data *warehouseData) error
	read(ctx context.Context, w int32) (*warehouseData, error)
	close()
}

// nextInput returns the input of a transaction at a terminal of a warehouse, in the mix of clause 5.2.3.
func (r dice) nextInput(w int32) proto.Message {
	d := r.between(1, districts)
	now := time.Now().UnixMicro()
	switch n := r.IntN(100); {
	case n < 45:
		return &pb.Order{Warehouse: w, District: d, Customer: r.customer(), Entered: now, Lines: r.lines(w)}
	case n < 88:
		p := &pb.Payment{Warehouse: w, District: d, Customer: r.who(w, d), Amount: int64(r.between(100, maxPayment)), At: now}
		if r.percent(15) {
			p.Customer = r.who(r.otherThan(w), r.between(1, districts))
		}
		return p
	case n < 92:
		return r.who(w, d)
	case n < 96:
		return &pb.Delivery{Warehouse: w, Carrier: r.between(1, 10), At: now}
	}
	return &pb.Threshold{Warehouse: w, District: d, Quantity: r.between(10, 20)}
}

func (r dice) customer() int32 { return r.skewed(1023, 1, r.customers()) }

func (r dice) who(w, d int32) *pb.Who {
	if r.percent(60) {
		return &pb.Who{Warehouse: w, District: d, Last: r.lastName()}
	}
	return &pb.Who{Warehouse: w, District: d, Id: r.customer()}
}

func (r dice) otherThan(w int32) int32 {
	return (w+r.between(0, max(r.Warehouses-2, 0)))%r.Warehouses + 1
}

// lines returns the lines of a new order. They are sorted, so that SQL locks the rows of the stock in one order.
func (r dice) lines(w int32) []*pb.Line {
	lines := make([]*pb.Line, r.between(5, 15))
	for i := range lines {
		lines[i] = &pb.Line{Item: r.skewed(8191, 1, r.items()), Supply: w, Quantity: r.between(1, 10)}
		if r.percent(1) {
			lines[i].Supply = r.otherThan(w)
		}
	}
	slices.SortFunc(lines, func(a, b *pb.Line) int { return cmp.Or(cmp.Compare(a.Supply, b.Supply), cmp.Compare(a.Item, b.Item)) })
	if r.percent(1) {
		lines[len(lines)-1].Item = 0 // is not valid
	}
	return lines
}

// tally is what systems have acknowledged to terminals.
type tally struct {
	// Transactions includes the new orders that are rolled back, and Orders does not.
	Transactions, Orders, Delivered, Paid int64
	// Unknown counts the transactions that may have been stored without an acknowledgement.
	Unknown int64
}

func (t *tally) add(other tally) {
	*t = tally{t.Transactions + other.Transactions, t.Orders + other.Orders, t.Delivered + other.Delivered, t.Paid + other.Paid,
		t.Unknown + other.Unknown}
}

// transact runs a transaction and counts it. The output of a new order that is rolled back is nil.
func (t *tally) transact(ctx context.Context, s system, input proto.Message) (output proto.Message, err error) {
	ctx, cancel := context.WithTimeout(ctx, transactionTimeout)
	defer cancel()
	output, done, err := transact(ctx, s, input)
	if err != nil {
		return nil, fmt.Errorf("the transaction for the %s has failed: %w", input.ProtoReflect().Descriptor().Name(), err)
	}
	t.add(done)
	return output, nil
}

// transact runs a transaction. done is only valid without an error.
func transact(ctx context.Context, s system, input proto.Message) (output proto.Message, done tally, err error) {
	done.Transactions = 1
	switch in := input.(type) {
	case *pb.Order:
		output, err = s.newOrder(ctx, in)
		if errors.Is(err, errNoItem) {
			output = nil
			err = nil
		} else {
			done.Orders = 1
		}
	case *pb.Payment:
		output, err = s.payment(ctx, in)
		done.Paid = in.Amount
	case *pb.Who:
		output, err = s.orderStatus(ctx, in)
	case *pb.Delivery:
		var out *pb.Delivered
		out, err = s.delivery(ctx, in)
		output, done.Delivered = out, int64(len(out.GetOrders()))
	case *pb.Threshold:
		output, err = s.stockLevel(ctx, in)
	}
	return output, done, err
}

// drive runs so many terminals for each warehouse. Each calls isOver before each transaction. A terminal stops at its first error.
func drive(ctx context.Context, s system, scale Scale, warehouses []int32, terminals int, isOver func() bool) (sum tally, err error) {
	tallies := make([]tally, len(warehouses)*terminals)
	err = atOnce(len(tallies), func(i int) (err error) {
		for r := newDice(scale, rand.Uint64()); err == nil && !isOver(); {
			_, err = tallies[i].transact(ctx, s, r.nextInput(warehouses[i/terminals]))
		}
		return err
	})
	for _, t := range tallies {
		sum.add(t)
	}
	return sum, err
}

// atOnce calls f for the numbers below n, each in a goroutine. It returns one of the errors.
func atOnce(n int, f func(i int) error) error {
	errs := make([]error, n)
	var all sync.WaitGroup
	for i := range n {
		all.Go(func() { errs[i] = f(i) })
	}
	all.Wait()
	return cmp.Or(errs...)
}
