package turns

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	seamsv1 "github.com/cajun-go/cajun/internal/test/support/gen/seams/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/seams/v1/seamsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/link/memlink"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

// clerks is a kind without a state, whose handlers are those of a cell. Only try, sure and hint declare a level.
type clerks struct {
	kind               *cajun.Kind
	do, get, try, sure *cajun.Method[script, *seamsv1.State]
	tell, hint         *cajun.OneWay[script]
}

func newClerks(name string) *clerks {
	kind := &cajun.Kind{Name: name, Shards: 8}
	return &clerks{
		kind: kind,
		do:   cajun.NewMethod[script, *seamsv1.State](kind, "Do", cajun.MethodOptions{}),
		get:  cajun.NewMethod[script, *seamsv1.State](kind, "Get", cajun.MethodOptions{NoSideEffects: true}),
		try:  cajun.NewMethod[script, *seamsv1.State](kind, "Try", cajun.MethodOptions{Delivery: cajun.AtMostOnce}),
		sure: cajun.NewMethod[script, *seamsv1.State](kind, "Sure", cajun.MethodOptions{Delivery: cajun.AtLeastOnce}),
		tell: cajun.NewOneWay[script](kind, "Tell", cajun.MethodOptions{}),
		hint: cajun.NewOneWay[script](kind, "Hint", cajun.MethodOptions{Delivery: cajun.AtMostOnce}),
	}
}

// host hosts the clerks, with the method Tell if hasTell is true.
func (k *clerks) host(w *cells, hasTell bool) cajun.Option {
	handlers := []cajun.Handler[*cell]{cajun.Handle(k.do, (*cell).Do), cajun.Handle(k.get, (*cell).Do), cajun.Handle(k.try, (*cell).Do),
		cajun.Handle(k.sure, (*cell).Do), cajun.HandleOneWay(k.hint, (*cell).Tell)}
	if hasTell {
		handlers = append(handlers, cajun.HandleOneWay(k.tell, (*cell).Tell))
	}
	return cajun.Host(k.kind, func(self *cajun.Self) (*cell, error) { return &cell{Self: self, state: new(seamsv1.State), w: w}, nil }, handlers...)
}

func (k *clerks) call(m *cajun.Method[script, *seamsv1.State], key string, steps ...handler) handler {
	return func(ctx context.Context, c *cell) error {
		return errOf(m.Call(ctx, cajun.NewPid(c.Self, k.kind, key), c.w.script(all(steps...))))
	}
}

func (k *clerks) send(m *cajun.OneWay[script], key string, steps ...handler) handler {
	return func(ctx context.Context, c *cell) error {
		return m.Send(ctx, cajun.NewPid(c.Self, k.kind, key), c.w.script(all(steps...)))
	}
}

// from runs a function of a handler outside of any handler.
func (w *cells) from(ctx context.Context, node *cajun.Node, f handler) error {
	return f(ctx, &cell{Self: cajun.NewSelf(node, "test.Client", "client"), w: w})
}

func counted(n *atomic.Int64) handler {
	return func(context.Context, *cell) error { n.Add(1); return nil }
}

func (w *cells) wantCount(n *atomic.Int64, want int64) {
	w.Helper()
	time.Sleep(time.Second) // for messages
	if got := n.Swap(0); got != want {
		w.Errorf("the handler has run %d times, want %d", got, want)
	}
}

// withClerks runs f with clerks on the node of the cells, on another node, and with each default level of the nodes.
func withClerks(t *testing.T, f func(*cells, *clerks)) {
	for _, level := range []guarantee.Level{guarantee.Unspecified, cajun.AtMostOnce} {
		for _, isRemote := range []bool{false, true} {
			t.Run(fmt.Sprintf("%v/remote=%v", level, isRemote), func(t *testing.T) {
				bubble.Test(t, func(t *testing.T) {
					k := newClerks("test.Clerk")
					w := newMixedCells(t)
					hosts := []cajun.Option{w.hostCells(), k.host(w.cells, true)}
					if !isRemote {
						hosts = []cajun.Option{cajun.Options(hosts...)}
					}
					for _, host := range hosts {
						w.start(w.state, host, cajun.WithDelivery(level))
					}
					f(w.cells, k)
				})
			})
		}
	}
}

// mixedCells has nodes that differ in their kinds and stores. It starts them itself, so its Cluster is nil.
type mixedCells struct {
	*cells
	common, state cajun.Option
}

func newMixedCells(t *testing.T) *mixedCells {
	w := &cells{World: &harness.World{TB: t}, ctx: t.Context(), onActivate: map[string]handler{}}
	meta := memmeta.New()
	records := memstate.New()
	t.Cleanup(func() { meta.Close(); records.Close() })
	return &mixedCells{cells: w, state: cajun.WithState(records), common: cajun.Options(cajun.WithMetadata(meta),
		cajun.WithTransport(memlink.NewNetwork().Transport()), w.log.Option())}
}

func (w *mixedCells) hostCells() cajun.Option {
	return seamsv1cajun.HostCell(func(self *cajun.Self, s *seamsv1.State) (*cell, error) {
		return &cell{Self: self, state: s, w: w.cells}, nil
	}, cellProcesses{w.cells})
}

// start adds a node. The first one makes the calls of the test.
func (w *mixedCells) start(opts ...cajun.Option) {
	w.Helper()
	node, err := cajun.Start(w.ctx, w.common, cajun.Options(opts...))
	w.Must(err)
	w.Cleanup(func() { node.Close() })
	if w.entry == nil {
		w.entry = node
	}
	time.Sleep(time.Second) // until the nodes know each other
}

func TestUndeclaredCallJoins(t *testing.T) {
	withClerks(t, func(w *cells, k *clerks) {
		pay := call("payee", add(1))
		paths := []handler{k.call(k.do, "a", pay), k.call(k.do, "a", k.call(k.do, "b", pay)), k.call(k.do, "a", tell("payee", add(1)))}
		for _, path := range paths {
			harness.WantError(w, w.try(w.ctx, "payer", add(-1), path, fail), errPlanned.Error())
			harness.WantError(w, w.from(w.ctx, w.entry, k.call(k.do, "root", path, fail)), errPlanned.Error())
			harness.WantError(w, cajun.Atomically(w.ctx, w.entry, func(ctx context.Context) error {
				return w.from(ctx, w.entry, all(path, fail))
			}), errPlanned.Error())
		}
		time.Sleep(time.Second)
		w.want("payee", 0, "")

		for _, path := range paths {
			w.do("payer", add(-1), path)
			w.check(w.from(w.ctx, w.entry, k.call(k.do, "root", path)))
			w.check(cajun.Atomically(w.ctx, w.entry, func(ctx context.Context) error { return w.from(ctx, w.entry, path) }))
		}
		time.Sleep(time.Second)
		w.want("payer", -3, "")
		w.want("payee", 9, "")
	})
}

func TestUndeclaredCallKeepsItsLevel(t *testing.T) {
	withClerks(t, func(w *cells, k *clerks) {
		w.do("a", k.call(k.do, "a", func(ctx context.Context, _ *cell) error {
			if call, _ := cajun.CallFrom(ctx); call.Level != cajun.AtMostOnce {
				w.Errorf("the level is %v", call.Level)
			}
			return nil
		}))
	})
}

func TestOnlyDeclaredCallLeaves(t *testing.T) {
	withClerks(t, func(w *cells, k *clerks) {
		ran := new(atomic.Int64)
		harness.WantError(w, w.try(w.ctx, "payer", k.call(k.try, "a", call("payee", add(1))), k.send(k.hint, "a", counted(ran)), fail), errPlanned.Error())
		w.want("payee", 1, "")
		w.wantCount(ran, 1)

		raised := func(ctx context.Context, c *cell) error {
			return k.call(k.try, "a", call("payee", add(1)))(cajun.WithLevel(ctx, cajun.ExactlyOnce), c)
		}
		harness.WantError(w, w.try(w.ctx, "payer", raised, fail), errPlanned.Error())
		w.want("payee", 1, "")
	})
}

func TestReadCannotCallUndeclaredWrite(t *testing.T) {
	withClerks(t, func(w *cells, k *clerks) {
		harness.WantError(w, errOf(w.cell("a").Get(w.ctx, w.script(k.call(k.do, "a")))), "declare DELIVERY_AT_MOST_ONCE on test.Clerk/Do")
		w.check(errOf(w.cell("a").Get(w.ctx, w.script(all(k.call(k.get, "a"), k.call(k.try, "a"))))))
	})
}

func TestUndeclaredOneWayCallWaitsForCommit(t *testing.T) {
	withClerks(t, func(w *cells, k *clerks) {
		ran := new(atomic.Int64)
		announce := k.send(k.tell, "herald", counted(ran))
		senders := []func(last handler) handler{
			func(last handler) handler { return call("a", announce, last) },
			func(last handler) handler { return call("a", k.call(k.do, "a", announce), last) },
			func(last handler) handler { return k.call(k.sure, "a", announce, last) },
			func(last handler) handler { return k.call(k.do, "a", read("a"), announce, last) },
		}
		for _, sender := range senders {
			harness.WantError(w, w.from(w.ctx, w.entry, sender(fail)), errPlanned.Error())
			w.wantCount(ran, 0)
			w.check(w.from(w.ctx, w.entry, sender(all())))
			w.wantCount(ran, 1)
		}

		w.onActivate["broken"] = all(announce, fail)
		harness.WantError(w, errOf(w.cell("broken").Try(w.ctx, w.script(nil))), errPlanned.Error())
		w.wantCount(ran, 0)

		err := cajun.Atomically(w.ctx, w.entry, func(ctx context.Context) error { return w.from(ctx, w.entry, announce) })
		harness.WantError(w, err, "cannot be part of Atomically")
		w.wantCount(ran, 0)
	})
}

func TestUndeclaredOneWayCallWithoutRollback(t *testing.T) {
	withClerks(t, func(w *cells, k *clerks) {
		ran := new(atomic.Int64)
		announce := k.send(k.tell, "herald", counted(ran), fail) // a stored message would be retried
		w.check(w.from(w.ctx, w.entry, announce))
		w.check(w.from(w.ctx, w.entry, k.call(k.do, "a", announce)))
		w.check(errOf(w.cell("a").Get(w.ctx, w.script(announce))))
		time.Sleep(time.Minute)
		w.wantCount(ran, 3)
	})
}

func TestNoTransactionAfterOneWayCallSentAtOnce(t *testing.T) {
	withClerks(t, func(w *cells, k *clerks) {
		ran := new(atomic.Int64)
		announce := k.send(k.tell, "herald", counted(ran))
		pay := call("payee", add(1))
		for _, path := range []handler{pay, k.call(k.do, "b", pay)} {
			w.wantRefusal(w.from(w.ctx, w.entry, k.call(k.do, "a", announce, path)), "has already sent test.Clerk/Tell")
		}
		w.wantCount(ran, 2)
		w.want("payee", 0, "")

		w.check(w.from(w.ctx, w.entry, k.call(k.do, "a", pay, announce)))
		w.check(w.from(w.ctx, w.entry, k.call(k.do, "a", k.send(k.hint, "herald", counted(ran)), pay)))
		w.check(w.from(w.ctx, w.entry, k.call(k.do, "a", announce, k.call(k.try, "b"))))
		w.check(w.from(w.ctx, w.entry, k.call(k.get, "a", announce, read("payee"))))
		w.wantCount(ran, 4)
		w.want("payee", 2, "")
	})
}

func TestStatelessClusterNeedsNoStore(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := newMixedCells(t)
		front := newClerks("test.Front")
		back := newClerks("test.Back")
		w.start(front.host(w.cells, true))
		w.start(back.host(w.cells, true))

		ran := new(atomic.Int64)
		announce := front.send(front.tell, "herald", counted(ran))
		w.check(w.from(w.ctx, w.entry, front.call(front.do, "a", back.call(back.do, "a", announce))))
		w.check(w.from(w.ctx, w.entry, front.call(front.sure, "a", announce, back.call(back.sure, "a", announce))))
		w.check(w.from(w.ctx, w.entry, front.call(front.get, "a", back.call(back.do, "a", announce)))) // a transaction would refuse it
		w.wantCount(ran, 4)
	})
}

func TestHostWithoutStore(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := newMixedCells(t)
		stored := newClerks("test.Stored")
		plain := newClerks("test.Plain")
		w.start(w.state, w.hostCells(), stored.host(w.cells, true))

		_, err := cajun.Start(w.ctx, w.common, plain.host(w.cells, true))
		harness.WantError(w, err, "test.Plain/Tell is one-way and declares no delivery")
		w.start(plain.host(w.cells, false))

		ran := new(atomic.Int64)
		w.do("a", plain.call(plain.do, "a", counted(ran)))
		w.wantCount(ran, 1)

		harness.WantError(w, w.try(w.ctx, "a", plain.call(plain.do, "a", stored.send(stored.tell, "herald", counted(ran)))), "has no state store")
		harness.WantError(w, w.try(w.ctx, "a", plain.call(plain.do, "a", stored.call(stored.do, "a", call("payee", add(1))))), "has no state store")
		w.wantCount(ran, 0)
		w.want("payee", 0, "")
	})
}
