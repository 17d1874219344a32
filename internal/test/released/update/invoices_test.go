//go:build slow && unix

package update

import (
	"context"
	"fmt"
	"sync"
	"testing"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/seed"
)

// billers has the kind of program/invoices.go. A request names a counter, the actor that inserts the row, a reference and the cents.
// The reply has the number, and the releases of the actors. Any other request returns the count of the actor.
type billers struct {
	kind *cajun.Kind
	bill *cajun.Method[*wrapperspb.StringValue, *wrapperspb.StringValue]
}

func (k billers) host() cajun.Option {
	type text = wrapperspb.StringValue
	type biller struct {
		self  *cajun.Self
		count *wrapperspb.Int64Value
	}
	spawn := func(self *cajun.Self, count *wrapperspb.Int64Value) (*biller, error) {
		return &biller{self, count}, nil
	}
	return cajun.HostWithState(k.kind, spawn, cajun.Handle(k.bill, func(b *biller, ctx context.Context, r *text) (*text, error) {
		var counter, inserter, ref string
		var cents int
		if _, err := fmt.Sscan(r.GetValue(), &counter, &inserter, &ref, &cents); err != nil {
			return wrapperspb.String(fmt.Sprint(b.count.Value)), nil
		}
		b.count.Value++
		number := b.count.Value
		way := ""
		exec := cajunpg.ExecNoWait
		if b.self.Key() != counter {
			reply, err := k.bill.Call(ctx, cajun.NewPid(b.self, k.kind, counter), r)
			if err != nil {
				return nil, err
			}
			_, _ = fmt.Sscan(reply.GetValue(), &number, &way)
			exec = cajunpg.Exec
		}
		reply := wrapperspb.String(fmt.Sprint(number, " new/", way))
		if b.self.Key() != inserter {
			return reply, nil
		}
		return reply, exec(ctx, "insert into public.invoices values ($1, $2, $3, $4)", counter, number, ref, cents)
	}))
}

// ask returns the number and the releases of a reply.
func (k billers) ask(ctx context.Context, from cajun.Caller, key, request string) (number int, way string, err error) {
	reply, err := k.bill.Call(ctx, cajun.NewPid(from, k.kind, key), wrapperspb.String(request))
	_, _ = fmt.Sscan(reply.GetValue(), &number, &way)
	return number, way, err
}

// TestInvoicesBesideRelease issues invoices through busy counters on a released and on a new node, from customers on both. The database
// refuses a tenth. No other call fails, and no number is skipped.
func TestInvoicesBesideRelease(t *testing.T) { besideNewest(t, invoicesBesideRelease) }

func invoicesBesideRelease(t *testing.T, released string) {
	ctx := t.Context()
	s := newPostgres(t).keepVersion()
	db := pgtest.Connect(t, s.address)
	db.Do("create table invoices (counter text, number int, ref text unique, cents int check (cents > 0), primary key (counter, number))")
	k := billers{kind: &cajun.Kind{Name: "probe.v1.Biller", Delivery: guarantee.ExactlyOnce}}
	k.bill = cajun.NewMethod[*wrapperspb.StringValue, *wrapperspb.StringValue](k.kind, "Bill", cajun.MethodOptions{})
	s.node(k.host())
	s.launch(released, "old", "-billers")
	client := s.node(cajun.WithClientOnly())

	keys := map[string][]string{} // by release. The first one is a counter.
	for i := 0; len(keys["old/"]) < 9 || len(keys["new/"]) < 9; i++ {
		key := fmt.Sprint("biller", i)
		_, way, err := k.ask(ctx, client, key, fmt.Sprint(key, " ", key, " ", key, " 1"))
		if err != nil || i > 1000 {
			t.Fatalf("the releases have the actors %v: %v", keys, err)
		}
		keys[way] = append(keys[way], key)
	}
	counters := []string{keys["old/"][0], keys["new/"][0]}
	customers := append(keys["old/"][1:9], keys["new/"][1:9]...)
	numbers := make([]map[string]int, len(customers))
	ways := make([]map[string]bool, len(customers))
	var all sync.WaitGroup
	for c, customer := range customers {
		numbers[c], ways[c] = map[string]int{}, map[string]bool{}
		random := seed.New(seed.First(t), uint64(c))
		all.Go(func() {
			for i := range 40 {
				counter := counters[i/10%2]
				ref := fmt.Sprint(customer, "/", i)
				cents := random.IntN(10)
				inserter := []string{counter, customer}[random.IntN(2)]
				number, way, err := k.ask(ctx, client, customer, fmt.Sprint(counter, " ", inserter, " ", ref, " ", cents))
				if (err != nil) != (cents == 0) || (err != nil && connect.CodeOf(err) != connect.CodeFailedPrecondition) {
					t.Errorf("invoice %s with %d cents: %v", ref, cents, err)
				} else if err == nil {
					numbers[c][ref], ways[c][way] = number, true
				}
			}
		})
	}
	all.Wait()
	for c, customer := range customers {
		for ref, number := range numbers[c] {
			if stored := db.Number("select coalesce(max(number), 0) from invoices where ref = $1", ref); stored != number {
				t.Errorf("invoice %s has got the number %d, and its row has %d", ref, number, stored)
			}
		}
		count, _, err := k.ask(ctx, client, customer, "")
		if rows := db.Number("select count(*) from invoices where ref like $1", customer+"/%"); err != nil || count-1 != rows || rows != len(numbers[c]) || len(ways[c]) < 2 {
			t.Errorf("%s has counted %d of %d invoices, with %d rows, through %v: %v", customer, count-1, len(numbers[c]), rows, ways[c], err)
		}
	}
	for _, counter := range counters {
		last, _, err := k.ask(ctx, client, counter, "")
		if gaps := db.Number("select abs(count(*) - $2) + abs(max(number) - $2) from invoices where counter = $1", counter, last); err != nil || gaps > 0 {
			t.Errorf("the rows of %s are not those up to %d: %v", counter, last, err)
		}
	}
}
