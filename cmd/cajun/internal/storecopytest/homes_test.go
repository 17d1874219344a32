//go:build slow

package storecopytest

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/cmd/cajun/internal/command"
	"github.com/cajun-go/cajun/cmd/cajun/internal/storecopy"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/gen/tenants/before/v1/beforev1cajun"
	tenantsv1 "github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1/tenantsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
	"github.com/cajun-go/cajun/link/memlink"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/embedetcd"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/commit/coverage"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/spread"
)

// billing is a cluster of one node with invoices, before and after they get homes.
type billing struct {
	*testing.T
	homeadmin.Program
	node *cajun.Node
	// once is the request of the calls with an idempotency key.
	once *tenantsv1.Request
}

func (b *billing) check(err error) {
	b.Helper()
	if err != nil {
		b.Fatal(err)
	}
}

func (b *billing) start(opts ...cajun.Option) {
	b.Helper()
	node, err := cajun.Start(b.Context(), opts...)
	b.check(err)
	b.node = node
	b.Cleanup(func() { node.Close() })
}

func (b *billing) stop() { b.check(errors.Join(b.node.Drain(b.Context()), b.node.Close())) }

func (b *billing) before(key string) beforev1cajun.InvoicePid {
	return beforev1cajun.NewInvoicePid(b.node, key)
}

// tell returns a function that sends a message.
func (b *billing) tell(to string, f homeadmin.Function) homeadmin.Function {
	return func(ctx context.Context, i *homeadmin.Invoice) error {
		return beforev1cajun.NewInvoicePid(i.Self, to).Tell(ctx, b.Request(f))
	}
}

// invoiceKeys has keys that change their shards, and some that keep them.
func invoiceKeys() []string {
	return []string{"acme", "acme/", "acme/1", "acme/2", "acme/3", "acme/4/a", "globex/1", "globex/2"}
}

// TestAdoptHomes runs the command between real stores, with a cluster before and after it.
func TestAdoptHomes(t *testing.T) {
	first, second := databases(t)
	server, err := embedetcd.Start(t.Context(), "")
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	etcd := strings.Replace(server.Config().Endpoints[0], "http://", "etcd://", 1)
	b := &billing{T: t}
	b.start(cajunpg.With(first), b.HostBefore())
	epochs := b.fill()
	b.stop()
	run := func(line string) string {
		var out strings.Builder
		if code := command.Run(t.Context(), strings.Fields(line), &out, &out); code != 0 {
			t.Fatalf("%s: exit code %d\n%s", line, code, &out)
		}
		return out.String()
	}
	for _, url := range []string{etcd, second} {
		copied := run("state copy --yes --home tenants.before.v1.Invoice=tenant --from " + first + " --to " + url)
		if checked := run("state check " + url); !strings.Contains(copied, checked[strings.LastIndex(checked, "hash"):]) {
			t.Errorf("the copy reports %s, and the check %s", copied, checked)
		}
	}
	pgtest.Connect(t, first).Do("drop schema if exists cajun, actors cascade") // the way back of docs/backup.md
	run("state copy --yes --from " + second + " --to " + first)
	for _, target := range []cajun.Option{cajunpg.With(first), cajunetcd.With(server.Config())} {
		if n, err := cajun.Start(t.Context(), target, b.HostBefore()); !errors.Is(err, placement.ErrKindRefused) {
			t.Fatalf("the program without homes starts with the copy: %v, %v", n, err)
		}
		b.start(target, b.Host())
		b.checkAdopted(epochs)
		b.stop()
	}
}

// fill gives each invoice 111 cents, and all that an actor can have. It returns the epochs of the invoices.
func (b *billing) fill() map[string]uint64 {
	epochs := make(map[string]uint64)
	b.once = b.Request(homeadmin.Add(11))
	for _, key := range invoiceKeys() {
		b.Fill(b, b.before(key))
		_, err := b.before(key).Run(cajun.WithIdempotencyKey(b.Context(), "once"), b.once)
		b.check(err)
		b.Program.Run(b, b.before(key), func(ctx context.Context, i *homeadmin.Invoice) error {
			epochs[key] = i.Self.Epoch()
			return b.tell("receiver", homeadmin.Add(1))(ctx, i)
		})
	}
	b.Program.Run(b, b.before("/deleted"), func(ctx context.Context, i *homeadmin.Invoice) error { return i.Self.Delete(ctx) })
	pgtest.Until(b, "all messages are handled, and all processes wait", func() bool {
		for _, key := range invoiceKeys() {
			a, err := extend.Engine(b.node).Admin().GetActor(b.Context(), &adminv1.GetActorRequest{Kind: beforev1cajun.InvoiceKind, Key: key})
			b.check(err)
			if len(a.GetSent())+len(a.GetReceived()) > 0 || a.GetProcesses()[0].GetStatus() != adminv1.Process_STATUS_WAITING {
				return false
			}
		}
		return true
	})
	return epochs
}

// checkAdopted checks that the invoices have everything from fill, and continue their work.
func (b *billing) checkAdopted(epochs map[string]uint64) {
	ctx := b.Context()
	keys := invoiceKeys()
	home, err := b.node.Home("tenant", "acme").Show(ctx)
	b.check(err)
	if k := home.GetKinds()[0]; k.GetActors() != 6 || k.GetWithRows() != 6 || k.GetWithHistory() != 6 || k.GetTimers() != 6 ||
		k.GetProcesses() != 6 || k.GetDeadLetters() != 6 {
		b.Errorf("the home has %v", k)
	}
	found := 0
	for s, err := range tenantsv1cajun.InvoicesByCents(b.node).Is(111).States(ctx) {
		b.check(err)
		if s.State.GetNumber() == s.Pid.Key() {
			found++
		}
	}
	_, err = tenantsv1cajun.NewInvoicePid(b.node, "new/1").Run(ctx, b.Request(func(_ context.Context, i *homeadmin.Invoice) error {
		i.State.Number = "acme/1"
		return nil
	}))
	if found != len(keys) || connect.CodeOf(err) != connect.CodeAlreadyExists {
		b.Errorf("the index has %d invoices, and a second one with a number has the error %v", found, err)
	}
	for _, key := range keys {
		pid := tenantsv1cajun.NewInvoicePid(b.node, key)
		_, err := pid.Run(cajun.WithIdempotencyKey(ctx, "once"), b.once)
		b.check(err)
		b.Program.Run(b, pid, func(ctx context.Context, i *homeadmin.Invoice) error {
			lines, err := i.Lines.Collect(ctx)
			if i.State.GetCents() != 111 || len(lines) != 2 || i.Self.Epoch() <= epochs[key] {
				b.Errorf("%s has %v and %v, and the epoch %d after %d", key, i.State, lines, i.Self.Epoch(), epochs[key])
			}
			i.State.IsPaid = true
			return errors.Join(err, tenantsv1cajun.NewInvoicePid(i.Self, "receiver").Tell(ctx, b.Request(homeadmin.Add(1))))
		})
	}
	pgtest.Until(b, "the processes have ended, and the receiver has each message", func() bool {
		n, err := tenantsv1cajun.InvoicesByCents(b.node).Is(112).Count(ctx)
		b.check(err)
		return n == len(keys) && b.Program.Run(b, tenantsv1cajun.NewInvoicePid(b.node, "receiver"), nil).GetCents() == 2*int64(len(keys))
	})
	if b.Steps() != len(keys) {
		b.Errorf("%d steps have run in %d processes", b.Steps(), len(keys))
	}
}

// inMemory returns empty stores, and the option that uses them.
func inMemory(t *testing.T) (*storecopy.Stores, cajun.Option) {
	s := &storecopy.Stores{Metadata: memmeta.New(), State: memstate.New()}
	t.Cleanup(func() { s.Metadata.Close() })
	return s, cajun.Options(cajun.WithMetadata(s.Metadata), cajun.WithState(s.State), cajun.WithTransport(memlink.NewNetwork().Transport()))
}

func (b *billing) adopt(from, to *storecopy.Stores, homes map[string]string) error {
	_, err := storecopy.Cluster(b.Context(), from, to, cajun.DefaultCluster, homes, func(string, storecopy.Sum) {})
	return err
}

// mover returns the key of an invoice that changes its shard.
func mover() string {
	for i := 0; ; i++ {
		if key := fmt.Sprint("acme/", i); placement.ShardOf(key, 4) != placement.ShardOf("acme", 4) {
			return key
		}
	}
}

// TestAdoptedWorkRuns checks that timers and messages run without a call, and that epochs rise although the clock is behind them.
func TestAdoptedWorkRuns(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		const epoch = 1<<62 | 5000
		b := &billing{T: t}
		from, source := inMemory(t)
		to, target := inMemory(t)
		old := state.Shard{Kind: beforev1cajun.InvoiceKind, Number: placement.ShardOf(mover(), 4)}
		b.start(source, b.HostBefore(), cajun.WithPause())
		b.check(cajun.Schedule(t.Context(), b.before(mover()).Tell, b.Request(homeadmin.Add(1)), cajun.Timer{Name: "t", After: time.Minute}))
		b.check(b.before(mover()).Tell(t.Context(), b.Request(homeadmin.Add(1))))
		b.Program.Run(t, b.before("stays"), b.tell(mover(), homeadmin.Add(1)))
		b.stop()
		b.check(from.State.Seal(t.Context(), []state.Seal{{Shard: old, Fence: state.Fence{Epoch: epoch, Session: "later"}}})[0])
		b.check(b.adopt(from, to, map[string]string{beforev1cajun.InvoiceKind: "tenant"}))
		space, err := metadata.NewSpace(cajun.DefaultCluster)
		b.check(err)
		if records, err := to.Metadata.List(t.Context(), space.ShardsOf(old.Kind)); err != nil || len(records.Entries) > 0 {
			t.Errorf("the target has the records %v, error %v", records.Entries, err)
		}
		b.start(target, b.Host())
		_, err = extend.Engine(b.node).Admin().ResumeCluster(t.Context(), new(adminv1.ResumeClusterRequest))
		b.check(err)
		time.Sleep(2 * time.Minute)
		if n, err := tenantsv1cajun.InvoicesByCents(b.node).Is(3).Count(t.Context()); n != 1 {
			t.Errorf("the timer or a message has not run: %v", err)
		}
		b.Program.Run(t, tenantsv1cajun.NewInvoicePid(b.node, mover()), func(_ context.Context, i *homeadmin.Invoice) error {
			if i.Self.Epoch() <= epoch {
				t.Errorf("the epoch is %x", i.Self.Epoch())
			}
			return nil
		})
	})
}

// TestAdoptionRefuses checks each obstacle. The target must stay empty.
func TestAdoptionRefuses(t *testing.T) {
	tenant := map[string]string{beforev1cajun.InvoiceKind: "tenant"}
	for want, test := range map[string]struct {
		homes   map[string]string
		paused  bool
		prepare func(b *billing, from *storecopy.Stores)
	}{
		"not delivered: start": {tenant, true, func(b *billing, _ *storecopy.Stores) { b.Program.Run(b, b.before(mover()), b.tell("other", nil)) }},
		"are not delivered":    {tenant, true, func(b *billing, _ *storecopy.Stores) { b.Program.Run(b, b.before(mover()), b.tell(mover(), nil)) }},
		"dead letters for other": {tenant, false, func(b *billing, _ *storecopy.Stores) {
			for range 200 { // a scan returns only the first ones
				b.check(b.before(mover()).Tell(b.Context(), b.Request(homeadmin.Fail)))
			}
			time.Sleep(time.Minute)
			b.Program.Run(b, b.before(mover()), b.tell("other", homeadmin.Fail))
			time.Sleep(time.Minute)
		}},
		"empty home": {tenant, false, func(b *billing, _ *storecopy.Stores) { b.Program.Run(b, b.before("/1"), homeadmin.Add(1)) }},
		"refresh is incomplete": {tenant, false, func(b *billing, from *storecopy.Stores) {
			b.check(b.node.Close())
			_, err := coverage.Update(b.Context(), from.State, beforev1cajun.InvoiceKind, func(r coverage.Record) bool { return r.Request(true) })
			b.check(err)
		}},
		"several databases": {tenant, false, func(b *billing, from *storecopy.Stores) {
			from.State = memstate.New()
			b.check(spread.New(from.State, memstate.New()).Bind(b.Context(), "id"))
		}},
		"need the same number":             {homes: map[string]string{beforev1cajun.InvoiceKind: "match"}},
		"use one word":                     {homes: map[string]string{beforev1cajun.InvoiceKind: "a/b"}},
		"names tenants.before.v1.Invoice,": {homes: map[string]string{"Invoice": "tenant"}},
	} {
		t.Run(want, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				b := &billing{T: t}
				from, source := inMemory(t)
				to, _ := inMemory(t)
				if test.paused {
					source = cajun.Options(source, cajun.WithPause())
				}
				b.start(source, b.HostBefore(), homeadmin.Visitors())
				if test.prepare != nil {
					test.prepare(b, from)
				}
				b.check(b.node.Close())
				if err := b.adopt(from, to, test.homes); err == nil || !strings.Contains(err.Error(), want) || sumOf(t, to.State).Shards > 0 {
					t.Errorf("the error is %v, and the target has %+v", err, sumOf(t, to.State))
				}
			})
		})
	}
}
