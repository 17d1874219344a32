package livequeries

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	livev1 "github.com/cajun-go/cajun/internal/test/support/gen/live/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/live/v1/livev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
)

type text = livev1.Text

// code is the handler of a room. The field code of a request names it.
type code func(ctx context.Context, r *room, req *text) (*text, error)

// logCode replaces the method Messages of a room.
type logCode = func(ctx context.Context, r *room, req *livev1.After) (*livev1.Page, error)

// world is a cluster of three nodes and a client.
type world struct {
	*cajuntest.Cluster
	t      *testing.T
	client *cajun.Node
	codes  sync.Map
	// logs has a logCode for the keys of some rooms.
	logs sync.Map
	// reads counts the handlers without side effects, and activations the new instances of rooms.
	reads, activations atomic.Int64
}

func quiet() cajun.Option { return cajun.WithLogger(slog.New(slog.DiscardHandler)) }

// inWorld runs a test in fake time.
func inWorld(t *testing.T, test func(*testing.T, *world), opts ...cajun.Option) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) { test(t, newWorld(t, opts...)) })
}

func newWorld(t *testing.T, opts ...cajun.Option) *world {
	w := &world{t: t}
	ids := new(atomic.Uint64)
	w.Cluster = neutral.Start(t, 3, quiet(), cajun.Options(opts...),
		livev1cajun.HostAccount(func(self *cajun.Self, s *livev1.AccountState) (*account, error) { return &account{self, s, ids}, nil }),
		livev1cajun.HostDraft(func(*cajun.Self) (*draft, error) { return new(draft), nil }),
		livev1cajun.HostRoom(func(self *cajun.Self, s *livev1.RoomState) (*room, error) {
			w.activations.Add(1)
			return &room{world: w, self: self, state: s, rows: livev1cajun.NewRoomCollections(self)}, nil
		}, work{}))
	w.client = w.Client()
	return w
}

// during lets fake time pass, and waits until all goroutines are blocked.
func during(d time.Duration) {
	<-time.After(d)
	synctest.Wait()
}

// moment is enough for a change to reach its readers, and too short for a poll or the renewal of a wait.
const moment = 200 * time.Millisecond

func (w *world) room(key string) livev1cajun.RoomPid { return livev1cajun.NewRoomPid(w.client, key) }

// with returns a request for which a room runs this code.
func (w *world) with(c code) *text {
	name := fmt.Sprintf("%p", &c)
	w.codes.Store(name, &c)
	return &text{Code: name}
}

// write sets the text of a room.
func (w *world) write(key, value string) { w.t.Helper(); w.run(key, &text{Text: value}) }

func (w *world) run(key string, req *text) {
	w.t.Helper()
	if _, err := w.room(key).Write(neutral.Context(w.t), req); err != nil {
		w.t.Error(err)
	}
}

// metric returns the sum of the series of the client and all nodes that begin with a name.
func (w *world) metric(name string) (sum float64) {
	for line := range strings.Lines(neutral.Metrics(w.t, w.client, w.Node(0), w.Node(1), w.Node(2))) {
		if strings.HasPrefix(line, name) {
			value, _ := strconv.ParseFloat(strings.TrimSpace(line[strings.LastIndex(line, " "):]), 64)
			sum += value
		}
	}
	return sum
}

// reader collects the results of a watch: the text of a reply, or the code of an error.
type reader struct {
	t    *testing.T
	stop func()
	mu   sync.Mutex
	got  []string
}

// watch watches a method until the end of the test.
func (w *world) watch(ctx context.Context, method func(context.Context, *text) (*text, error), req *text) *reader {
	r := &reader{t: w.t}
	ctx, cancel := context.WithCancel(ctx)
	var loop sync.WaitGroup
	loop.Go(func() {
		for reply, err := range cajun.Watch(ctx, method, req) {
			result := reply.GetText()
			if err != nil {
				result = connect.CodeOf(err).String()
			} else {
				reply.Text = "changed by a reader"
			}
			r.mu.Lock()
			r.got = append(r.got, result)
			r.mu.Unlock()
		}
	})
	r.stop = func() { cancel(); loop.Wait() }
	w.t.Cleanup(r.stop)
	return r
}

// take returns the results since its last call.
func (r *reader) take() (got []string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	got, r.got = r.got, nil
	return got
}

// has compares the results since the last look.
func (r *reader) has(want ...string) {
	r.t.Helper()
	if got := r.take(); !slices.Equal(got, want) {
		r.t.Errorf("the reader has got %q, want %q", got, want)
	}
}

// gets is has after a moment.
func (r *reader) gets(want ...string) {
	r.t.Helper()
	during(moment)
	r.has(want...)
}

// room has a text, a log, and any code.
type room struct {
	*world
	self  *cajun.Self
	state *livev1.RoomState
	rows  livev1cajun.RoomCollections
	field string
	// leaves is called when the room leaves memory, unless it is nil.
	leaves func()
}

func (r *room) OnPassivate(context.Context) error {
	if r.leaves != nil {
		r.leaves()
	}
	return nil
}

func (r *room) other(key string) livev1cajun.RoomPid { return livev1cajun.NewRoomPid(r.self, key) }

func (r *room) Write(ctx context.Context, req *text) (*text, error) {
	if c, ok := r.codes.Load(req.GetCode()); ok {
		return (*c.(*code))(ctx, r, req)
	}
	r.state.Text, r.state.Number = req.GetText(), req.GetNumber()
	return req, nil
}

func (r *room) Tell(ctx context.Context, req *text) error {
	_, err := r.Write(ctx, req)
	return err
}

func (r *room) Enqueue(ctx context.Context, req *text) error { return r.Tell(ctx, req) }

func (r *room) Get(ctx context.Context, req *text) (*text, error) {
	r.reads.Add(1)
	if req.GetCode() != "" {
		return r.Write(ctx, req)
	}
	return &text{Text: r.state.GetText()}, nil
}

const pageSize = 5

func pageOf(texts []*text) *livev1.Page {
	page := &livev1.Page{Texts: texts}
	if n := len(texts); n > 0 {
		page.Next = &livev1.After{After: texts[n-1].GetNumber()}
	}
	return page
}

func (r *room) Messages(ctx context.Context, req *livev1.After) (*livev1.Page, error) {
	r.reads.Add(1)
	if c, ok := r.logs.Load(r.self.Key()); ok {
		return c.(logCode)(ctx, r, req)
	}
	texts, err := r.rows.Messages.After(req.GetAfter()).Limit(pageSize).Collect(ctx)
	return pageOf(texts), err
}

func (r *room) Indexed(ctx context.Context, req *livev1.After) (*livev1.Page, error) {
	var texts []*text
	for found, err := range livev1cajun.RoomsByNumber(r.self).After(req.GetAfter()).Limit(pageSize).States(ctx) {
		if err != nil {
			return nil, err
		}
		texts = append(texts, &text{Number: found.State.GetNumber()})
	}
	return pageOf(texts), nil
}

// post adds a message to both logs.
func post(ctx context.Context, r *room, _ *text) (*text, error) {
	m := new(text)
	if err := r.rows.Messages.Append(ctx, m); err != nil {
		return nil, err
	}
	return r.other(fmt.Sprint("message", m.GetNumber())).Write(ctx, m)
}

// joining returns code that joins the texts of its room and of others.
func joining(keys ...string) code {
	return func(ctx context.Context, r *room, _ *text) (*text, error) {
		all := r.state.GetText()
		for _, key := range keys {
			reply, _ := r.other(key).Get(ctx, new(text)) // a watch has to notice the error
			all += reply.GetText()
		}
		return &text{Text: all}, nil
	}
}

// work has the process of rooms.
type work struct{}

func (work) Work(p *cajun.Process[*room], req *text) error {
	p.Sleep("work", time.Minute)
	return p.Turn("result", func(_ context.Context, r *room) error {
		r.state.Text = req.GetText()
		return nil
	})
}

// draft has no state.
type draft struct{ text string }

func (d *draft) Append(_ context.Context, req *text) (*text, error) {
	d.text += req.GetText()
	return req, nil
}

func (d *draft) Get(context.Context, *text) (*text, error) { return &text{Text: d.text}, nil }
