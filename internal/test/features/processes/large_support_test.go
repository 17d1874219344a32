package processes

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// This file has the kind and the store for the tests of large values.

const mib = 1 << 20

type blob = wrapperspb.BytesValue

// Documents have processes with large requests, and the Go type of orders.
var (
	documents = &cajun.Kind{Name: "shop.v1.Document", Delivery: guarantee.ExactlyOnce, Shards: 1}
	index     = cajun.NewOneWay[*blob](documents, "Index", cajun.MethodOptions{})
	translate = cajun.NewOneWay[*blob](documents, "Translate", cajun.MethodOptions{Queue: &cajun.QueueOptions{MaxLength: 90}})
	measure   = cajun.NewMethod[*blob, *blob](documents, "Measure", cajun.MethodOptions{Process: true})
	release   = cajun.NewMethod[*wrappedBool, *wrappedBool](documents, "Release", cajun.MethodOptions{})
	shred     = cajun.NewMethod[*wrappedBool, *wrappedBool](documents, "Shred", cajun.MethodOptions{})
	note      = cajun.NewOneWay[*blob](documents, "Note", cajun.MethodOptions{})
)

// content returns a message with about so many bytes. Its pieces differ, and so do the messages of two seeds.
func content(seed, size int) *blob {
	b := make([]byte, size)
	for i := range b {
		b[i] = byte(seed + i + i>>17)
	}
	return &blob{Value: b}
}

// replyTo returns the reply of Measure. The first byte of the request has its size in MiB.
func replyTo(r *blob) *blob { return content(7, max(int(r.GetValue()[0])*mib-5<<10, 0)) }

type documentPid struct{ cajun.Pid }

func (p documentPid) Measure(ctx context.Context, r *blob) (*blob, error) {
	return measure.Call(ctx, p.Pid, r)
}

// valueStore watches and disturbs the writes and reads of large values.
type valueStore struct {
	memory *memstate.Store
	// pieces counts the stored ones, and reads the reads of their contents. The next failingReads of these fail.
	pieces, reads, failingReads atomic.Int64
	// While isCut is true, commits fail as soon as a piece is stored. cut counts them.
	isCut atomic.Bool
	cut   atomic.Int64
	// readTime is how long each of these reads takes.
	readTime atomic.Int64
	// The next failingWrites commits with a piece fail.
	failingWrites atomic.Int64
	// onRows sees each read first, and may change it.
	onRows atomic.Pointer[func(*state.RowQuery) error]
}

func (s *valueStore) open() state.Store {
	return statetest.Wrap(s.memory, statetest.Hooks{Commit: s.commit, Rows: s.readRows})
}

func (s *valueStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	if s.isCut.Load() && s.memory.CollectionRows() > 0 {
		s.cut.Add(1)
		return errors.New("the store is away")
	}

	pieces := 0
	for _, c := range commits {
		for _, change := range c.Collections {
			if change.Collection>>32 == collection.ValuesNumber {
				pieces += len(change.Put)
			}
		}
	}
	if pieces > 0 && s.failingWrites.Add(-1) >= 0 {
		return errors.New("the store is away")
	}
	s.pieces.Add(int64(pieces))
	return next(ctx, commits)
}

func (s *valueStore) readRows(ctx context.Context, q state.RowQuery, next statetest.RowsFunc) (state.RowPage, error) {
	if f := s.onRows.Load(); f != nil {
		if err := (*f)(&q); err != nil {
			return state.RowPage{}, err
		}
	}
	if q.Collection>>32 == collection.ValuesNumber && !q.KeysOnly {
		time.Sleep(time.Duration(s.readTime.Load()))
		s.reads.Add(1)
		if s.failingReads.Add(-1) >= 0 {
			return state.RowPage{}, errors.New("the store is away")
		}
	}
	return next(ctx, q)
}

// library is a cluster with one node, and one document.
type library struct {
	*harness.World
	store *valueStore
	pid   cajun.Pid
	// ends gets what the processes return. Each ends after that.
	ends chan error
}

func startLibrary(t *testing.T, f func(*process, *blob) error, opts ...cajun.Option) *library {
	l := &library{store: &valueStore{memory: memstate.New()}, ends: make(chan error, 100)}
	run := func(p *process, r *blob) error {
		err := f(p, r)
		if err == nil {
			return p.Step("report", func(context.Context, string) error { l.ends <- nil; return nil })
		}
		return err
	}
	handlers := []cajun.Handler[*order]{cajun.HandleProcess(index, run), cajun.Handle(release, (*order).Approve), cajun.Handle(shred, (*order).Remove),
		cajun.HandleOneWay(note, func(*order, context.Context, *blob) error { return nil }),
		cajun.HandleProcessWithReply(measure, func(p *process, r *blob) (*blob, error) { return replyTo(r), run(p, r) }),
		cajun.HandleProcess(translate, run)}
	l.World = harness.Start(t, 1, cajun.WithState(l.store.open()), cajun.Options(opts...), cajun.HostWithState(documents, newOrder, handlers...))
	l.pid = cajun.NewPid(l.Client(), documents, "a")
	return l
}

func (l *library) call(m *cajun.Method[*wrappedBool, *wrappedBool], yes bool) {
	l.Helper()
	_, err := m.Call(l.Context(), l.pid, wrapperspb.Bool(yes))
	l.Must(err)
}

func (l *library) letters() (all []cajun.DeadLetter) {
	for letter, err := range l.Client().DeadLetters(l.Context(), documents.Name) {
		l.Must(err)
		all = append(all, letter)
	}
	return all
}

func (l *library) letter() cajun.DeadLetter {
	l.Helper()
	harness.Until(l.TB, time.Minute, "a dead letter", func() bool { return len(l.letters()) > 0 })
	return l.letters()[0]
}

// stored returns the rows beside the record of the document.
func (l *library) stored() []state.Row {
	all, err := l.store.memory.Scan(l.Context(), state.Shard{Kind: documents.Name}, "", 1)
	l.Must(err)
	if len(all) == 0 {
		return nil
	}
	return all[0].Rows
}

// wantEnds waits for the ends of n processes, and then until nothing is left of their values.
func (l *library) wantEnds(n int) {
	l.Helper()
	harness.Until(l.TB, time.Minute, "the ends of the processes", func() bool { return len(l.ends) >= n || len(l.letters()) > 0 })
	if letters := l.letters(); len(letters) > 0 {
		l.Fatal(letters[0].Reason)
	}
	harness.Until(l.TB, time.Minute, "a store without values", func() bool {
		headers, err := collection.HeadersIn(l.stored(), nil)
		l.Must(err)
		_, exists := headers.Live(collection.ValuesNumber)
		return l.store.memory.CollectionRows() == 0 && !exists && !headers.HaveGaps()
	})
}

// wantApart checks that a load of the actor gets no large value.
func (l *library) wantApart(most int) {
	l.Helper()
	size := 0
	for _, row := range l.stored() {
		size += len(row.Value)
	}
	if cached := gauge(l.TB, l.Node(0), "cajun_rows_cache"); size > most || cached > 64<<10 || l.store.memory.CollectionRows() == 0 {
		l.Errorf("the actor has %d bytes, the cache %v, and the store has %d pieces", size, cached, l.store.memory.CollectionRows())
	}
}

func same(got, want *blob) error {
	if !proto.Equal(got, want) {
		return cajun.Final(fmt.Errorf("a value with %d bytes has come back as another one with %d", len(want.GetValue()), len(got.GetValue())))
	}
	return nil
}

func fetch(p *process, name string, want *blob) error {
	got, err := cajun.Step(p, name, func(context.Context, string) (*blob, error) { return want, nil })
	if err != nil {
		return err
	}
	return same(got, want)
}

func awaitRelease(p *process) { cajun.Wait(p, "release", cajun.NoLimit, approved) }
