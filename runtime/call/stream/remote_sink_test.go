package stream

import (
	"context"
	"runtime"
	"sync"
	"testing"
	"time"
	"weak"

	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/link"
)

// noPeer is a peer that gets no frames.
type noPeer struct{}

func (noPeer) SendPart(context.Context, *link.Response) error    { return nil }
func (noPeer) SendProgress(context.Context, link.Progress) error { return nil }
func (noPeer) Cancel(uint64)                                     {}
func (noPeer) Go(time.Duration, func(context.Context))           {}

// TestCancelWhileStreamOpens cancels streams exactly when they are registered. This must neither crash nor race.
func TestCancelWhileStreamOpens(t *testing.T) {
	for id := range uint64(10_000) {
		set := NewSet(noPeer{})
		ctx, cancel := context.WithCancelCause(t.Context())
		o := newRemoteSink(set, id, &lifetime{ctx: ctx, cancel: cancel}, func() { cancel(errNoReader) })
		var readers sync.WaitGroup
		for range 4 {
			readers.Go(func() {
				for ctx.Err() == nil {
					set.Leave(id)
				}
			})
		}
		o.open()
		readers.Wait()
	}
}

// TestConsumedEventsAreReleased checks that the garbage collector can free events that the reader has consumed, while
// the stream is still open.
func TestConsumedEventsAreReleased(t *testing.T) {
	o := newRemoteSink(NewSet(noPeer{}), 0, nil, nil)
	var all []weak.Pointer[link.Response]
	for range 10 {
		o.mu.Lock()
		all = append(all, weak.Make(o.add(new(link.Response), 1)))
		o.mu.Unlock()
	}
	o.progress(link.Progress{Received: 5, Consumed: 5})
	gone(t, "the sink", all[:5])
	o.progress(link.Progress{Received: 10, Consumed: 10})
	gone(t, "the sink", all)
	runtime.KeepAlive(o)

	r := NewReader(t.Context(), t.Context(), nil)
	var read []weak.Pointer[probev1.AddReply]
	for range 10 {
		a := new(probev1.AddReply)
		read = append(read, weak.Make(a))
		r.mu.Lock()
		r.accept(event{message: a})
		r.mu.Unlock()
	}
	for taken := 1; taken <= 10; taken++ {
		r.take()
		gone(t, "the reader", read[:taken])
	}
	runtime.KeepAlive(r)
}

func gone[T any](t *testing.T, where string, events []weak.Pointer[T]) {
	t.Helper()
	runtime.GC()
	for i, e := range events {
		if e.Value() != nil {
			t.Errorf("%s still refers to event %d of %d", where, i, len(events))
		}
	}
}
