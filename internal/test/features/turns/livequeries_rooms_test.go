package turns

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	livev1 "github.com/cajun-go/cajun/internal/test/support/gen/live/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/live/v1/livev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

type liveText = livev1.Text

// liveHandler is the handler of a room. The field code of a request names it.
type liveHandler func(ctx context.Context, r *liveRoom, req *liveText) (*liveText, error)

// logHandler replaces the method Messages of a room.
type logHandler = func(ctx context.Context, r *liveRoom, req *livev1.After) (*livev1.Page, error)

// liveRooms is a cluster of three nodes and a client.
type liveRooms struct {
	*harness.World
	client   *cajun.Node
	handlers harness.Scripts[liveHandler]
	// logs has a logHandler for the keys of some rooms.
	logs sync.Map
	// reads counts the handlers without side effects, and activations the new instances of rooms.
	reads, activations atomic.Int64
}

// withLiveRooms runs a test in fake time.
func withLiveRooms(t *testing.T, test func(*testing.T, *liveRooms), opts ...cajun.Option) {
	harness.FakeTime(t, func(t *testing.T) { test(t, startLiveRooms(t, opts...)) })
}

func startLiveRooms(t *testing.T, opts ...cajun.Option) *liveRooms {
	w := new(liveRooms)
	ids := new(atomic.Uint64)
	w.World = harness.Start(t, 3, harness.Quiet(), cajun.Options(opts...),
		livev1cajun.HostAccount(func(self *cajun.Self, s *livev1.AccountState) (*liveAccount, error) {
			return &liveAccount{self, s, ids}, nil
		}),
		livev1cajun.HostDraft(func(*cajun.Self) (*draft, error) { return new(draft), nil }),
		livev1cajun.HostRoom(func(self *cajun.Self, s *livev1.RoomState) (*liveRoom, error) {
			w.activations.Add(1)
			return &liveRoom{liveRooms: w, self: self, state: s, rows: livev1cajun.NewRoomCollections(self)}, nil
		}, liveProcesses{}))
	w.client = w.Client()
	return w
}

// moment is enough for a change to reach its readers, and too short for a poll or the renewal of a wait.
const moment = 200 * time.Millisecond

func (w *liveRooms) room(key string) livev1cajun.RoomPid {
	return livev1cajun.NewRoomPid(w.client, key)
}

// with returns a request for which a room runs this code.
func (w *liveRooms) with(c liveHandler) *liveText {
	return &liveText{Code: strconv.FormatInt(w.handlers.Add(c), 10)}
}

// write sets the text of a room.
func (w *liveRooms) write(key, value string) { w.Helper(); w.run(key, &liveText{Text: value}) }

func (w *liveRooms) run(key string, req *liveText) {
	w.Helper()
	if _, err := w.room(key).Write(w.Context(), req); err != nil {
		w.Error(err)
	}
}

// metric returns the sum of a metric's series on the client and all nodes.
func (w *liveRooms) metric(name string) float64 {
	w.Helper()
	return sumOfMetric(w.World, name, w.client, w.Node(0), w.Node(1), w.Node(2))
}

// watchReader collects the results of a watch: the text of a reply, or the code of an error.
type watchReader struct {
	t    testing.TB
	stop func()
	mu   sync.Mutex
	got  []string
}

// watch watches a method until the end of the test.
func (w *liveRooms) watch(ctx context.Context, method func(context.Context, *liveText) (*liveText, error), req *liveText) *watchReader {
	r := &watchReader{t: w.TB}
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
	w.Cleanup(r.stop)
	return r
}

// take returns the results since its last call.
func (r *watchReader) take() (got []string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	got, r.got = r.got, nil
	return got
}

// has compares the results since the last look.
func (r *watchReader) has(want ...string) {
	r.t.Helper()
	if got := r.take(); !slices.Equal(got, want) {
		r.t.Errorf("the reader has got %q, want %q", got, want)
	}
}

// gets is has after a moment.
func (r *watchReader) gets(want ...string) {
	r.t.Helper()
	harness.Pass(moment)
	r.has(want...)
}

// liveRoom has a text, a log, and any code.
type liveRoom struct {
	*liveRooms
	self  *cajun.Self
	state *livev1.RoomState
	rows  livev1cajun.RoomCollections
	field string
}

func (r *liveRoom) other(key string) livev1cajun.RoomPid { return livev1cajun.NewRoomPid(r.self, key) }

func (r *liveRoom) Write(ctx context.Context, req *liveText) (*liveText, error) {
	if c := r.handlers.Get(scriptNumber(req.GetCode())); c != nil {
		return c(ctx, r, req)
	}
	r.state.Text, r.state.Number = req.GetText(), req.GetNumber()
	return req, nil
}

func (r *liveRoom) Tell(ctx context.Context, req *liveText) error {
	_, err := r.Write(ctx, req)
	return err
}

func (r *liveRoom) Enqueue(ctx context.Context, req *liveText) error { return r.Tell(ctx, req) }

func (r *liveRoom) Get(ctx context.Context, req *liveText) (*liveText, error) {
	r.reads.Add(1)
	if req.GetCode() != "" {
		return r.Write(ctx, req)
	}
	return &liveText{Text: r.state.GetText()}, nil
}

const pageSize = 5

func pageOf(texts []*liveText) *livev1.Page {
	page := &livev1.Page{Texts: texts}
	if n := len(texts); n > 0 {
		page.Next = &livev1.After{After: texts[n-1].GetNumber()}
	}
	return page
}

func (r *liveRoom) Messages(ctx context.Context, req *livev1.After) (*livev1.Page, error) {
	r.reads.Add(1)
	if c, ok := r.logs.Load(r.self.Key()); ok {
		return c.(logHandler)(ctx, r, req)
	}
	texts, err := r.rows.Messages.After(req.GetAfter()).Limit(pageSize).Collect(ctx)
	return pageOf(texts), err
}

func (r *liveRoom) Indexed(ctx context.Context, req *livev1.After) (*livev1.Page, error) {
	var texts []*liveText
	for found, err := range livev1cajun.RoomsByNumber(r.self).After(req.GetAfter()).Limit(pageSize).States(ctx) {
		if err != nil {
			return nil, err
		}
		texts = append(texts, &liveText{Number: found.State.GetNumber()})
	}
	return pageOf(texts), nil
}

// postMessage adds a message to both logs.
func postMessage(ctx context.Context, r *liveRoom, _ *liveText) (*liveText, error) {
	m := new(liveText)
	if err := r.rows.Messages.Append(ctx, m); err != nil {
		return nil, err
	}
	return r.other(fmt.Sprint("message", m.GetNumber())).Write(ctx, m)
}

// joining returns code that joins the texts of its room and of others.
func joining(keys ...string) liveHandler {
	return func(ctx context.Context, r *liveRoom, _ *liveText) (*liveText, error) {
		all := r.state.GetText()
		for _, key := range keys {
			reply, _ := r.other(key).Get(ctx, new(liveText)) // a watch has to notice the error
			all += reply.GetText()
		}
		return &liveText{Text: all}, nil
	}
}

// liveProcesses has the process of rooms.
type liveProcesses struct{}

func (liveProcesses) Work(p *cajun.Process[*liveRoom], req *liveText) error {
	p.Sleep("work", time.Minute)
	return p.Turn("result", func(_ context.Context, r *liveRoom) error {
		r.state.Text = req.GetText()
		return nil
	})
}

// draft has no state.
type draft struct{ text string }

func (d *draft) Append(_ context.Context, req *liveText) (*liveText, error) {
	d.text += req.GetText()
	return req, nil
}

func (d *draft) Get(context.Context, *liveText) (*liveText, error) {
	return &liveText{Text: d.text}, nil
}
