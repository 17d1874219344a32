package processes

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/commit/collection"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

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
	*memstate.Store
	// pieces counts the stored ones, and reads the reads of their contents. The next failingReads of these fail.
	pieces, reads, failingReads atomic.Int64
	// While isCut is true, commits fail as soon as a piece is stored. cut counts them.
	isCut atomic.Bool
	cut   atomic.Int64
	// readTime is how long each of these reads takes.
	readTime atomic.Int64
	// The next failingGuards preparations for collections fail.
	failingGuards atomic.Int64
	// onRows sees each read first, and may change it.
	onRows atomic.Pointer[func(*state.RowQuery) error]
	// hasCollections is false for a store without them.
	hasCollections bool
}

func (s *valueStore) AllowsRows(state.Store) bool { return s.hasCollections }

func (s *valueStore) Commit(ctx context.Context, commits []state.Commit) error {
	if s.isCut.Load() && s.CollectionRows() > 0 {
		s.cut.Add(1)
		return errors.New("the store is away")
	}
	for _, c := range commits {
		if c.Fence.Session == "guard" && s.failingGuards.Add(-1) >= 0 {
			return errors.New("the store is away")
		}
		for _, change := range c.Collections {
			if change.Collection>>32 == collection.ValuesNumber {
				s.pieces.Add(int64(len(change.Put)))
			}
		}
	}
	return s.Store.Commit(ctx, commits)
}

func (s *valueStore) Rows(ctx context.Context, q state.RowQuery) (state.RowPage, error) {
	if f := s.onRows.Load(); f != nil {
		if err := (*f)(&q); err != nil {
			return state.RowPage{}, err
		}
	}
	if q.Collection>>32 == collection.ValuesNumber && !q.KeysOnly {
		time.Sleep(time.Duration(s.readTime.Load()))
		if s.reads.Add(1); s.failingReads.Add(-1) >= 0 {
			return state.RowPage{}, errors.New("the store is away")
		}
	}
	return s.Store.Rows(ctx, q)
}

// library is a cluster with one node, and one document.
type library struct {
	*testing.T
	*cajuntest.Cluster
	store *valueStore
	pid   cajun.Pid
	// ends gets what the processes return. Each ends after that.
	ends chan error
}

func startLibrary(t *testing.T, f func(*process, *blob) error, opts ...cajun.Option) *library {
	return startLibraryOn(t, &valueStore{Store: memstate.New(), hasCollections: true}, f, opts...)
}

func startLibraryOn(t *testing.T, store *valueStore, f func(*process, *blob) error, opts ...cajun.Option) *library {
	l := &library{T: t, store: store, ends: make(chan error, 100)}
	run := func(p *process, r *blob) error {
		err := f(p, r)
		if err == nil {
			return p.Step("report", func(context.Context, string) error { l.ends <- nil; return nil })
		}
		return err
	}
	handlers := []cajun.Handler[*order]{cajun.HandleProcess(index, run), cajun.Handle(release, (*order).Approve), cajun.Handle(shred, (*order).Remove),
		cajun.HandleOneWay(note, func(*order, context.Context, *blob) error { return nil }),
		cajun.HandleProcessWithReply(measure, func(p *process, r *blob) (*blob, error) { return replyTo(r), run(p, r) })}
	if store.hasCollections {
		handlers = append(handlers, cajun.HandleProcess(translate, run))
	}
	l.Cluster = cajuntest.Start(t, 1, cajun.WithState(store), cajun.Options(opts...), cajun.HostWithState(documents, newOrder, handlers...))
	l.pid = cajun.NewPid(l.Client(), documents, "a")
	return l
}

func (l *library) must(err error) {
	if l.Helper(); err != nil {
		l.Fatal(err)
	}
}

func (l *library) call(m *cajun.Method[*wrappedBool, *wrappedBool], yes bool) {
	l.Helper()
	_, err := m.Call(l.Context(), l.pid, wrapperspb.Bool(yes))
	l.must(err)
}

func (l *library) letters() (all []cajun.DeadLetter) {
	for letter, err := range l.Client().DeadLetters(l.Context(), documents.Name) {
		l.must(err)
		all = append(all, letter)
	}
	return all
}

func (l *library) letter() cajun.DeadLetter {
	l.Helper()
	until(l.T, "a dead letter", func() bool { return len(l.letters()) > 0 })
	return l.letters()[0]
}

// stored returns the rows beside the record of the document.
func (l *library) stored() []state.Row {
	all, err := l.store.Scan(l.Context(), state.Shard{Kind: documents.Name}, "", 1)
	if l.must(err); len(all) == 0 {
		return nil
	}
	return all[0].Rows
}

// wantEnds waits for the ends of n processes, and then until nothing is left of their values.
func (l *library) wantEnds(n int) {
	l.Helper()
	until(l.T, "the ends of the processes", func() bool { return len(l.ends) >= n || len(l.letters()) > 0 })
	if letters := l.letters(); len(letters) > 0 {
		l.Fatal(letters[0].Reason)
	}
	until(l.T, "a store without values", func() bool {
		headers, err := collection.HeadersIn(l.stored(), nil)
		l.must(err)
		_, exists := headers.Live(collection.ValuesNumber)
		return l.store.CollectionRows() == 0 && !exists && !headers.HaveGaps()
	})
}

// wantApart checks that a load of the actor gets no large value, and that v0.4.0 runs no process.
func (l *library) wantApart(most int) {
	l.Helper()
	size := 0
	for _, row := range l.stored() {
		task := new(statev1.StoredTask)
		if size += len(row.Value); proto.Unmarshal(row.Value, task) != nil || task.GetStartedNanos() == 0 || task.GetPast() != nil {
			continue
		}
		if proto.Unmarshal(task.GetMessage().GetPayload(), new(blob)) == nil {
			l.Error("the process is not guarded")
		}
	}
	if cached := gauge(l.T, l.Node(0), "cajun_rows_cache"); size > most || cached > 64<<10 || l.store.CollectionRows() == 0 {
		l.Errorf("the actor has %d bytes, the cache %v, and the store has %d pieces", size, cached, l.store.CollectionRows())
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

// TestLargeResults has each sort of step. A search for the condition reads the result before it, and so does the run after a crash.
func TestLargeResults(t *testing.T) {
	want := content(1, 4*mib-5)
	for name, step := range map[string]func(*process) (*blob, error){
		"step": func(p *process) (*blob, error) {
			return cajun.Step(p, "large", func(context.Context, string) (*blob, error) { return want, nil })
		},
		"turn": func(p *process) (*blob, error) {
			return cajun.Turn(p, "large", func(_ context.Context, o *order) (*blob, error) {
				return want, o.set("x", strings.Repeat("x", 700_000))
			})
		},
		"wait": func(p *process) (*blob, error) {
			got, _ := cajun.Wait(p, "large", day, func(*order) (*blob, bool) { return want, true })
			return got, nil
		},
	} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				l := startLibrary(t, func(p *process, _ *blob) error {
					got, err := step(p)
					if err != nil {
						return err
					}
					cajun.Wait(p, "yes", day, func(o *order) (bool, bool) { yes, _ := approved(o); return true, yes })
					return same(got, want)
				}, mode)
				l.must(index.Send(t.Context(), l.pid, content(0, 1)))
				sleeps(t, l.Cluster, l.pid)
				l.wantApart(710_000)
				l.wantShown(proto.Size(content(0, 1)), 4*mib)
				crash(l.Cluster)
				l.store.failingReads.Store(3)
				l.call(release, true)
				l.call(release, false)
				l.wantEnds(1)
			})
		})
	}
}

// wantShown checks the sizes of the request and of the first result in the timeline.
func (l *library) wantShown(request, result int) {
	l.Helper()
	admin := l.Client().Runtime().Admin()
	a, err := admin.GetActor(l.Context(), &adminv1.GetActorRequest{Kind: documents.Name, Key: "a"})
	l.must(err)
	r, err := l.Client().Runtime().Processes().GetProcess(l.Context(), &adminv1.GetProcessRequest{Kind: documents.Name, Key: "a", Number: a.GetProcesses()[0].GetNumber()})
	if l.must(err); int(r.GetRequest().GetSize()) != request || int(r.GetProcess().GetSteps()[0].GetResult().GetSize()) != result ||
		r.GetRequest().GetIsCut() != (request > mib) || r.GetProcess().GetSteps()[0].GetResult().GetIsCut() != (result > mib) {
		l.Errorf("the timeline is %v", r)
	}
}

// TestLargeResultOfShortChange ends a wait with a change that the next call takes back.
func TestLargeResultOfShortChange(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		want := content(1, 2*mib)
		l := startLibrary(t, func(p *process, _ *blob) error {
			got, _ := cajun.Wait(p, "yes", day, func(o *order) (*blob, bool) { yes, _ := approved(o); return want, yes })
			p.Sleep("pause", 10*time.Second)
			return same(got, want)
		}, mode)
		l.must(index.Send(t.Context(), l.pid, content(0, 1)))
		sleeps(t, l.Cluster, l.pid)
		l.call(release, true)
		l.call(release, false)
		l.wantApart(1 << 10)
		l.wantEnds(1)
	})
}

// TestLargeResultBesideCall has a turn whose transaction has begun, so its result has to fit into that commit.
func TestLargeResultBesideCall(t *testing.T) {
	fakeTime(t, func(t *testing.T) {
		l := startLibrary(t, func(p *process, r *blob) error {
			want := content(1, len(r.GetValue())*100_000)
			got, err := cajun.Turn(p, "large", func(ctx context.Context, o *order) (*blob, error) {
				_, err := release.Call(ctx, cajun.NewPid(o.self, documents, "b"), wrapperspb.Bool(true))
				return want, err
			})
			return errors.Join(err, same(got, want))
		})
		l.must(index.Send(t.Context(), l.pid, content(0, 7)))
		l.wantEnds(1)
		l.must(index.Send(t.Context(), l.pid, content(0, 8)))
		if letter := l.letter(); letter.Attempts != 1 || !strings.Contains(letter.Reason, "786432 bytes") {
			t.Errorf("%d attempts: %s", letter.Attempts, letter.Reason)
		}
	})
}

// TestManyResults has more results than an actor can have in memory. All that fit stay in their rows, where v0.4.0 reads them. The
// small ones at the end fill the actor to its last bytes, so their references need the reserve.
func TestManyResults(t *testing.T) {
	for name, c := range map[string]struct{ first, lastInRow, most int }{
		"as in v0.4.0": {100_000, 380, 33 * mib},
		"guarded":      {mib, 160, 17 * mib},
	} {
		t.Run(name, func(t *testing.T) {
			fakeTime(t, func(t *testing.T) {
				var early atomic.Int64
				var l *library
				l = startLibrary(t, func(p *process, _ *blob) error {
					err := fetch(p, "first", content(0, c.first))
					before := l.store.pieces.Load()
					for i := 1; i < 500 && err == nil; i++ {
						size := 100_000
						if i >= 334 {
							size = 2000
						}
						if err = fetch(p, fmt.Sprint(i), content(i, size)); i == c.lastInRow {
							early.CompareAndSwap(0, 1+l.store.pieces.Load()-before)
						}
					}
					got, _ := cajun.Wait(p, "yes", day, func(o *order) (*blob, bool) { yes, _ := approved(o); return content(0, 3000), yes })
					return errors.Join(err, same(got, content(0, 3000)))
				}, cajun.WithProcessReplay(false))
				l.must(index.Send(t.Context(), l.pid, content(0, 1)))
				sleeps(t, l.Cluster, l.pid)
				if l.wantApart(c.most); early.Load() != 1 {
					t.Error("small results were stored apart")
				}
				l.call(release, true)
				l.call(release, false)
				l.wantEnds(1)
			})
		})
	}
}

// TestSlowReadKeepsOrder lets the read of the first result fail for longer than a run waits for its goroutines.
func TestSlowReadKeepsOrder(t *testing.T) {
	fakeTime(t, func(t *testing.T) {
		l := startLibrary(t, func(p *process, _ *blob) error {
			first := make(chan string, 2)
			go func() { _ = fetch(p, "large", content(1, mib)); first <- "large" }()
			go func() { p.Sleep("pause", time.Second); first <- "pause" }()
			winner, _ := <-first, <-first
			if p.Sleep("later", 20*time.Second); winner != "large" {
				return cajun.Final(errors.New("the results have changed their order"))
			}
			return nil
		}, cajun.WithProcessReplay(false))
		l.must(index.Send(t.Context(), l.pid, content(0, 1)))
		began := time.Now()
		until(t, "the end of the first run", func() bool { return time.Since(began) > 10*time.Second })
		l.store.failingReads.Store(10)
		if l.wantEnds(1); l.store.failingReads.Load() > 0 {
			t.Error("the reads have not failed")
		}
	})
}

// TestSlowReadIsNoWait lets the code read for long, while a goroutine waits. The run must not end as if it were idle.
func TestSlowReadIsNoWait(t *testing.T) {
	fakeTime(t, func(t *testing.T) {
		var hasGoneOn atomic.Bool
		var runs atomic.Int64
		l := startLibrary(t, func(p *process, _ *blob) error {
			runs.Add(1)
			released := make(chan bool, 1)
			go func() { awaitRelease(p); released <- true }()
			err := fetch(p, "large", content(1, mib))
			p.Sleep("pause", 10*time.Second)
			err = errors.Join(err, p.Step("next", func(context.Context, string) error { hasGoneOn.Store(true); return nil }))
			<-released
			return err
		}, cajun.WithProcessReplay(false))
		l.must(index.Send(t.Context(), l.pid, content(0, 1)))
		sleeps(t, l.Cluster, l.pid)
		l.store.failingReads.Store(10)
		runs.Store(0)
		if until(t, "the step after the pause", hasGoneOn.Load); runs.Load() != 1 || l.store.failingReads.Load() > 0 {
			t.Errorf("%d runs, and %d reads have not failed", runs.Load(), l.store.failingReads.Load())
		}
		l.call(release, true)
		l.wantEnds(1)
	})
}

// TestKillWithinValue kills the node when the store has the first pieces of a value.
func TestKillWithinValue(t *testing.T) {
	for name, size := range map[string]struct{ request, result int }{"result": {1, 3 * mib}, "request": {3 * mib, 1}} {
		t.Run(name, func(t *testing.T) {
			fakeTime(t, func(t *testing.T) {
				l := startLibrary(t, func(p *process, r *blob) error {
					err := fetch(p, "large", content(2, size.result))
					awaitRelease(p)
					return errors.Join(err, same(r, content(1, size.request)))
				})
				l.store.isCut.Store(true)
				ctx, giveUp := context.WithCancel(t.Context())
				sent := make(chan error)
				go func() { sent <- index.Send(ctx, l.pid, content(1, size.request)) }()
				until(t, "a part of the value", func() bool { return l.store.cut.Load() > 0 })
				giveUp()
				err := <-sent
				l.Kill(0)
				l.store.isCut.Store(false)
				if l.Restart(0); err != nil {
					l.wantEnds(0) // although nobody calls the actor
					l.must(index.Send(t.Context(), l.pid, content(1, size.request)))
				}
				sleeps(t, l.Cluster, l.pid)
				until(t, "only the whole value", func() bool { return l.store.CollectionRows() == 25 })
				l.call(release, true)
				l.wantEnds(1)
			})
		})
	}
}

func TestLargeRequests(t *testing.T) {
	want := content(0, 4*mib-5)
	for name, send := range map[string]func(*library) error{
		"one-way": func(l *library) error { return index.Send(l.Context(), l.pid, want) },
		"queue":   func(l *library) error { return translate.Send(l.Context(), l.pid, want) },
		"reply":   func(l *library) error { _, err := measure.Call(l.Context(), l.pid, want); return err },
	} {
		t.Run(name, func(t *testing.T) {
			fakeTime(t, func(t *testing.T) {
				l := startLibrary(t, func(p *process, r *blob) error {
					err := fetch(p, "small", content(0, 1))
					awaitRelease(p)
					return errors.Join(err, same(r, want))
				})
				l.store.failingReads.Store(2)
				sent := make(chan error, 1)
				go func() { sent <- send(l) }()
				sleeps(t, l.Cluster, l.pid)
				l.wantApart(2 << 10)
				l.wantShown(4*mib, 3)
				crash(l.Cluster)
				l.call(release, true)
				l.must(<-sent)
				if l.wantEnds(1); l.store.pieces.Load() != 32 {
					t.Errorf("%d pieces were written", l.store.pieces.Load())
				}
			})
		})
	}
}

// TestLargeRequestsInBacklog has elements that are not in memory. They keep their values and their order through a crash.
func TestLargeRequestsInBacklog(t *testing.T) {
	fakeTime(t, func(t *testing.T) {
		request := func(i int) *blob { return content(i, 1+i%2*120_000) }
		var next atomic.Int64
		l := startLibrary(t, func(p *process, r *blob) error {
			awaitRelease(p)
			return p.Step("check", func(context.Context, string) error { return same(r, request(int(next.Add(1)-1))) })
		})
		for i := range 90 {
			l.must(translate.Send(t.Context(), l.pid, request(i)))
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if err := translate.Send(ctx, l.pid, request(1)); err == nil || l.store.pieces.Load() != 45 {
			t.Errorf("the full queue has %d pieces: %v", l.store.pieces.Load(), err)
		}
		if pieces := int(l.store.pieces.Load()); l.store.CollectionRows() == pieces {
			t.Fatal("the queue has no backlog")
		}
		crash(l.Cluster)
		l.call(release, true)
		l.wantEnds(90)
	})
}

// TestContinueWithLargeRequest also checks that the values of earlier rounds leave the store.
func TestContinueWithLargeRequest(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		l := startLibrary(t, func(p *process, r *blob) error {
			round := int(r.GetValue()[0])
			if err := errors.Join(same(r, content(round, mib)), fetch(p, "large", content(9, mib))); err != nil {
				return err
			}
			if round < 3 {
				return p.Continue(content(round+1, mib))
			}
			awaitRelease(p)
			return nil
		}, mode)
		l.must(index.Send(t.Context(), l.pid, content(0, mib)))
		sleeps(t, l.Cluster, l.pid)
		until(t, "only the values of the last round", func() bool { return l.store.CollectionRows() == 18 })
		l.wantApart(2 << 10)
		l.call(release, true)
		l.wantEnds(1)
	})
}

// TestValuesOfDeadLetters has so many that the first ones are in the archive. Some go on, some are discarded, and the others are deleted.
func TestValuesOfDeadLetters(t *testing.T) {
	fakeTime(t, func(t *testing.T) {
		const n, size = journal.HeldDeadProcesses + 4, 120_000
		var isMended atomic.Bool
		var fetched atomic.Int64
		l := startLibrary(t, func(p *process, r *blob) error {
			got, _ := cajun.Step(p, "large", func(context.Context, string) (*blob, error) { fetched.Add(1); return r, nil })
			return p.Step("check", func(context.Context, string) error {
				if !isMended.Load() {
					return cajun.Final(errors.New("declined"))
				}
				return same(got, r)
			})
		}, cajun.WithProcessReplay(false))
		for i := range n {
			l.must(index.Send(t.Context(), l.pid, content(i, size)))
		}
		until(t, "all dead letters", func() bool { return len(l.letters()) == n })
		crash(l.Cluster)
		l.call(release, true)
		letters, request := l.letters(), new(blob)
		l.must(proto.Unmarshal(letters[0].Request, request))
		l.must(same(request, content(0, size)))
		isMended.Store(true)
		for _, i := range []int{0, n - 1} {
			l.must(l.Client().Resend(t.Context(), letters[i]))
		}
		for _, i := range []int{1, n - 2} {
			l.must(l.Client().Discard(t.Context(), letters[i]))
		}
		until(t, "the values of the others", func() bool { return len(l.ends) == 2 && l.store.CollectionRows() == 2*(n-4) })
		if fetched.Load() != n {
			t.Errorf("%d steps have run", fetched.Load())
		}
		l.call(shred, true)
		l.wantEnds(2)
	})
}

// TestLargeReply lets a caller get the reply again after a crash, for as long as its key is stored.
func TestLargeReply(t *testing.T) {
	fakeTime(t, func(t *testing.T) {
		l, request := startLibrary(t, func(p *process, _ *blob) error { return setEnd(p, true) }), content(4, 1)
		ask := func() {
			t.Helper()
			l.store.failingReads.Store(2)
			got, err := measure.Call(cajun.WithIdempotencyKey(t.Context(), "k"), l.pid, request)
			if l.must(errors.Join(err, same(got, replyTo(request)))); len(l.ends) != 1 {
				t.Errorf("%d processes have run", len(l.ends))
			}
		}
		ask()
		l.wantApart(2 << 10)
		crash(l.Cluster)
		ask()
		l.Advance(23 * time.Hour)
		ask()
		crash(l.Cluster)
		l.Advance(4 * time.Hour)
		l.wantEnds(1)
		if _, err := measure.Call(t.Context(), l.pid, content(5, 1)); err == nil || !strings.Contains(l.letter().Reason, "at most 4190208") {
			t.Errorf("a reply of 5 MiB: %v", err)
		}
	})
}

// TestLargeAwait has a child with a large request and a large reply, in another actor and in that of its parent.
func TestLargeAwait(t *testing.T) {
	for _, key := range []string{"a", "b"} {
		t.Run(key, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				request := content(4, 4*mib-5)
				l := startLibrary(t, func(p *process, r *blob) error {
					if len(r.GetValue()) > 1 {
						return same(r, request)
					}
					child := documentPid{cajun.NewPid(p, documents, key)}
					if _, err := cajun.Await(p, "too large", child.Measure, content(0, 4*mib)); err == nil || !strings.Contains(err.Error(), "at most 4194304") {
						return cajun.Final(fmt.Errorf("a request above the limit: %w", err))
					}
					got, err := cajun.Await(p, "child", child.Measure, request)
					awaitRelease(p)
					return errors.Join(err, same(got, replyTo(request)))
				}, mode)
				l.store.failingReads.Store(2)
				l.must(index.Send(t.Context(), l.pid, content(0, 1)))
				until(t, "only the reply of the parent", func() bool { return l.store.pieces.Load() >= 96 && l.store.CollectionRows() == 32 })
				sleeps(t, l.Cluster, l.pid)
				l.wantApart(4 << 10)
				crash(l.Cluster)
				l.call(release, true)
				l.wantEnds(2)
			})
		})
	}
}

// TestValueLimits exceeds each limit. The error names it at once, and nothing is stored apart.
func TestValueLimits(t *testing.T) {
	for name, c := range map[string]struct {
		hasCollections bool
		f              func(*process) error
		want           string
	}{
		"result":                     {true, func(p *process) error { return fetch(p, "x", content(0, 4*mib)) }, "at most 4194304"},
		"result without collections": {false, func(p *process) error { return fetch(p, "x", content(0, mib)) }, "at most 113664"},
		"actor without collections": {false, func(p *process) (err error) {
			for i := 0; err == nil; i++ {
				err = fetch(p, fmt.Sprint(i), content(0, 100_000))
			}
			return err
		}, `the result of the step "33`},
		"Continue":                     {true, func(p *process) error { return p.Continue(content(0, 4*mib)) }, "at most 4194304"},
		"Continue without collections": {false, func(p *process) error { return p.Continue(content(0, mib)) }, "at most 109568"},
	} {
		t.Run(name, func(t *testing.T) {
			fakeTime(t, func(t *testing.T) {
				l := startLibraryOn(t, &valueStore{Store: memstate.New(), hasCollections: c.hasCollections}, func(p *process, _ *blob) error { return c.f(p) },
					cajun.WithProcessReplay(false))
				l.must(index.Send(t.Context(), l.pid, content(0, 1)))
				if letter := l.letter(); letter.Attempts != 1 || !strings.Contains(letter.Reason, c.want) {
					t.Errorf("%d attempts: %s", letter.Attempts, letter.Reason)
				}
				method := index
				if c.hasCollections {
					method = note // it is no process
				}
				if err := method.Send(t.Context(), l.pid, content(0, mib)); err == nil || !strings.Contains(err.Error(), "at most 114688") || l.store.pieces.Load() > 0 {
					t.Errorf("%d pieces: %v", l.store.pieces.Load(), err)
				}
			})
		})
	}
}
