//go:build slow

package bulk_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun/bulk"
	"github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1/tenantsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
)

// This file tests the passes of a restore: it holds all actors until their messages have arrived, closes all, and only then replaces them.

// keysOnTwoNodes returns the keys of two invoices, and their different nodes.
func (w *invoices) keysOnTwoNodes() (keys [2]string, nodes [2]int) {
	for i := range 100 {
		last := min(i, 1)
		keys[last] = fmt.Sprint("home", i, "/1")
		w.run(keys[last], nil) // a shard gets its owner when it is used
		nodes[last] = w.Owner(tenantsv1cajun.NewInvoicePid(w.node, keys[last]))
		if i > 0 && nodes[0] != nodes[1] {
			return keys, nodes
		}
	}
	w.Fatal("one node has all invoices")
	return keys, nodes
}

// The message must reach its receiver before that is replaced. Otherwise only the receiver would have the transfer.
func TestRestoreWaitsForAMessageOnItsWay(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		keys, nodes := w.keysOnTwoNodes()
		from := keys[0]
		to := keys[1]
		other := keys[1] + "0"
		w.node = w.Node(3 - nodes[0] - nodes[1]) // the third one reaches both
		for _, key := range []string{other, from, to} {
			w.run(key, homeadmin.Add(100))
		}
		var file strings.Builder
		w.Must(bulk.Export(w.Context(), w.node, bulk.Kind(invoiceKind), &file, bulk.ExportOptions{Hidden: true}))
		w.Lose(nodes[0], nodes[1])
		w.run(from, func(ctx context.Context, i *homeadmin.Invoice) error {
			i.State.Cents -= 5
			return tenantsv1cajun.NewInvoicePid(i.Self, to).Tell(ctx, w.Request(homeadmin.Add(5)))
		})
		var meanwhile sync.WaitGroup
		defer meanwhile.Wait()
		meanwhile.Go(func() {
			defer w.Heal()
			for range 20 {
				time.Sleep(time.Second)
				began := time.Now()
				if _, err := w.invoice(other).Run(w.Context(), w.Request(nil)); err != nil || time.Since(began) > time.Second {
					w.Errorf("while the restore waits for the message, a call takes %v, and has the error %v", time.Since(began), err)
				}
			}
		})
		w.apply(file.String(), bulk.Options{Replace: true, Hidden: true})
		time.Sleep(2 * time.Minute)
		w.wantCents(from, 100)
		w.wantCents(to, 100)
	})
}

// stopHalfway returns a restore of two invoices with 100 cents that has replaced acme/2, but not acme/1, because another tenant had
// its unique value. It can go on now.
func (w *invoices) stopHalfway() (string, bulk.Options) {
	w.Helper()
	fill := bulk.Options{Kind: invoiceKind, Replace: true}
	o := bulk.Options{Replace: true, Hidden: true}
	w.apply("key,cents,number\nacme/1,100,A\nacme/2,100,B\n", fill)
	file := w.export(true)
	w.apply("key,cents,number\nacme/1,,\n", fill)
	m := w.check(file, o)
	w.apply("key,number\nbeta/1,A\n", fill)
	if r, err := m.Apply(w.Context()); !errors.Is(err, bulk.ErrIncomplete) || r.Written != 1 || m.Close() != nil {
		w.Fatalf("the restore ends with %+v and %v", r, err)
	}
	w.apply("key,number\nbeta/1,C\n", fill)
	return file, o
}

// Only the replaced actor would keep its side of such a transfer.
func TestNoTransferJoinsBothSidesOfARestore(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		file, o := w.stopHalfway()
		transfer := func(from, to string, cents int64) error {
			ctx, cancel := context.WithTimeout(w.Context(), 5*time.Second)
			defer cancel()
			_, err := w.invoice(from).Run(ctx, w.Request(func(ctx context.Context, i *homeadmin.Invoice) error {
				i.State.Cents -= cents
				_, err := tenantsv1cajun.NewInvoicePid(i.Self, to).Run(ctx, w.Request(homeadmin.Add(cents)))
				return err
			}))
			return err
		}
		if transfer("acme/1", "acme/2", 1) == nil {
			w.Error("an old actor has paid a replaced one")
		}
		if transfer("acme/2", "acme/1", 10) == nil {
			w.Error("a replaced actor has paid an old one")
		}
		w.apply(file, o)
		if err := transfer("acme/2", "acme/1", 5); err != nil {
			w.Error(err)
		}
		w.wantCents("acme/1", 105)
		w.wantCents("acme/2", 95)
	})
}
