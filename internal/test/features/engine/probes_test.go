package engine_test

import (
	"context"
	"fmt"
	"hash/crc32"
	"io"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/link/memlink"
	"github.com/cajun-go/cajun/runtime/engine"
)

// probes is a cluster with the counters and echoes of probe.proto, and their stage.
type probes struct {
	*harness.World
	*stage
}

// startProbes starts a cluster whose nodes host both kinds.
func startProbes(t testing.TB, nodes int, opts ...cajun.Option) *probes {
	t.Helper()
	s := newStage()
	return &probes{World: harness.Start(t, nodes, s.options(), cajun.Options(opts...)), stage: s}
}

// now returns the cluster's time.
func (w *probes) now() time.Time {
	latest := int64(0)
	for i := range w.Size() {
		latest = max(latest, engine.PartsOf(extend.Engine(w.Node(i))).Actors().Clock.Now())
	}
	return time.Unix(0, latest)
}

// skip moves the cluster's time forwards without waiting for the work that is due. The link of the test may lose all
// replies, so that this work never ends.
func (w *probes) skip(d time.Duration) {
	w.Helper()
	end := w.now().Add(d).UnixNano()
	for i := range w.Size() {
		actors := engine.PartsOf(extend.Engine(w.Node(i))).Actors()
		w.Must(actors.Clock.AdvanceTo(w.TB.Context(), end))
		actors.KeepUp()
	}
	<-time.After(time.Minute)
}

// echoOn returns an echo on node owner, which the test calls through node from. Different names return different
// actors.
func (w *probes) echoOn(from, owner int, name string) probev1cajun.EchoPid {
	w.Helper()
	return probev1cajun.NewEchoPid(w.Node(from), w.placed(owner, name, func(key string) (cajun.Target, error) {
		pid := probev1cajun.NewEchoPid(w.Node(from), key)
		_, err := pid.Echo(testContext(w.TB), &probev1.EchoRequest{})
		return pid, err
	}))
}

// counterOn is like echoOn, but returns a counter.
func (w *probes) counterOn(from, owner int, name string) probev1cajun.CounterPid {
	w.Helper()
	return probev1cajun.NewCounterPid(w.Node(from), w.placed(owner, name, func(key string) (cajun.Target, error) {
		pid := probev1cajun.NewCounterPid(w.Node(from), key)
		_, err := pid.Get(testContext(w.TB), &probev1.GetRequest{})
		return pid, err
	}))
}

func (w *probes) placed(owner int, name string, touch func(key string) (cajun.Target, error)) string {
	w.Helper()
	for k := range 200 {
		key := fmt.Sprintf("%s-%d", name, k)
		pid, err := touch(key)
		if err != nil {
			w.Fatalf("the call that places the actor %s failed: %v", key, err)
		}
		if w.Owner(pid) != owner {
			continue
		}
		if inBubble() {
			// The leader may still move the new shard to balance the nodes.
			time.Sleep(balanceTime)
			if _, err := touch(key); err != nil {
				w.Fatalf("the call that places the actor %s failed: %v", key, err)
			}
			if w.Owner(pid) != owner {
				continue
			}
		}
		w.forget(key)
		return key
	}
	w.Fatalf("found no key with the prefix %s on node %d", name, owner)
	return ""
}

// balanceTime is longer than the leader needs to balance new shards.
const balanceTime = 2 * time.Second

// inBubble reports whether the test runs with the fake time of synctest, which begins in the year 2000.
func inBubble() bool { return time.Now().Year() < 2010 }

// forget resets the number of runs of an actor.
func (s *stage) forget(key string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.runs, key)
}

// sites runs a test twice: with an actor on the caller's node, and with an actor on another node. The caller uses
// node 0.
func (w *probes) sites(t *testing.T, f func(t *testing.T, owner int)) {
	t.Run("local", func(t *testing.T) { f(t, 0) })
	t.Run("remote", func(t *testing.T) { f(t, 1) })
}

// turnstile makes handlers wait for the test. A handler sends to entered, and continues when open is closed.
type turnstile struct {
	entered chan struct{}
	open    chan struct{}
}

// hold makes handlers with this script wait until the turnstile is released. They ignore their context.
func (w *probes) hold(name string) *turnstile {
	g := &turnstile{entered: make(chan struct{}, 1000), open: make(chan struct{})}
	w.on(name, func(context.Context, *cajun.Self) error {
		g.entered <- struct{}{}
		<-g.open
		return nil
	})
	w.Cleanup(g.release)
	return g
}

func (g *turnstile) release() {
	select {
	case <-g.open:
	default:
		close(g.open)
	}
}

// receive returns the next value. The test fails if none arrives within 15 seconds.
func receive[T any](t testing.TB, what string, c <-chan T) T {
	t.Helper()
	timer := time.NewTimer(15 * time.Second)
	defer timer.Stop()
	select {
	case v := <-c:
		return v
	case <-timer.C:
		t.Fatalf("timeout after 15 seconds while waiting for: %s", what)
		panic("unreachable")
	}
}

// async makes a call in its own goroutine.
func async[T any](f func() (T, error)) <-chan answer[T] {
	c := make(chan answer[T], 1)
	go func() {
		v, err := f()
		c <- answer[T]{v, err}
	}()
	return c
}

type answer[T any] struct {
	value T
	err   error
}

// tap is a transport with which a test can watch, drop and forge frames.
type tap struct {
	link.Transport

	mu sync.Mutex
	// outgoing is called for each frame before it is sent, one at a time. If it returns false, the frame is dropped.
	outgoing func(from string, f link.Frame) bool
	// sent is called for each frame that was sent. The frame has its number then.
	sent      func(from string, f link.Frame)
	endpoints map[string]*tappedEndpoint
}

func newTap() *tap {
	return &tap{Transport: memlink.NewNetwork().Transport(), endpoints: map[string]*tappedEndpoint{}}
}

func (t *tap) Open(ctx context.Context, cfg link.Config) (link.Endpoint, error) {
	e, err := t.Transport.Open(ctx, cfg)
	if err != nil {
		return nil, err
	}
	tapped := &tappedEndpoint{Endpoint: e, tap: t, cfg: cfg}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.endpoints[cfg.Session] = tapped
	return tapped, nil
}

// watch sets the function that sees frames before they are sent, and can drop them.
func (t *tap) watch(f func(from string, f link.Frame) bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.outgoing = f
}

// watchSent sets the function that sees frames after they were sent.
func (t *tap) watchSent(f func(from string, f link.Frame)) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.sent = f
}

func (t *tap) passes(from string, f link.Frame) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.outgoing == nil || t.outgoing(from, f)
}

// inject makes a node receive a frame as if it came from another session.
func (t *tap) inject(to, from string, f link.Frame) {
	t.mu.Lock()
	e := t.endpoints[to]
	t.mu.Unlock()
	e.cfg.Receiver.Receive(from, f)
}

// breaks reports to a node that its connection to another session has broken.
func (t *tap) breaks(node, session string) {
	t.mu.Lock()
	e := t.endpoints[node]
	t.mu.Unlock()
	e.cfg.Receiver.PeerDown(session, io.ErrUnexpectedEOF)
}

type tappedEndpoint struct {
	link.Endpoint
	tap *tap
	cfg link.Config
}

// fixedNumber returns the same number for a frame each time.
type fixedNumber func() uint64

func (s fixedNumber) Number() uint64 { return s() }

func (e *tappedEndpoint) Send(ctx context.Context, to link.Peer, f link.Frame) error {
	if f.Number != nil {
		f.Number = fixedNumber(sync.OnceValue(f.Number.Number)) // the test may have read the number
	}
	if !e.tap.passes(e.cfg.Session, f) {
		f.AssignID()
		return nil
	}
	err := e.Endpoint.Send(ctx, to, f)
	e.tap.mu.Lock()
	defer e.tap.mu.Unlock()
	if e.tap.sent != nil && err == nil {
		e.tap.sent(e.cfg.Session, f)
	}
	return err
}

// fakeTime runs a test twice, each time in its own bubble with fake time. In the first run the actor is on the
// caller's node (owner 0), in the second one on another node (owner 1). See ownersOf.
func fakeTime(t *testing.T, nodes int, f func(t *testing.T, w *probes, owner int), opts ...cajun.Option) {
	t.Parallel()
	for owner, name := range ownersOf(t) {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) { f(t, startProbes(t, nodes, opts...), owner) })
		})
	}
}

// ownersOf returns the owners with which a test runs, and their names. Unless everything runs, half of the tests use
// one owner, and half the other one. With the race detector, it is so too, because that makes tests ten times as slow.
func ownersOf(t *testing.T) map[int]string {
	owners := map[int]string{0: "local", 1: "remote"}
	if !thorough.On() || bubble.RaceDetector {
		delete(owners, int(crc32.ChecksumIEEE([]byte(t.Name()))%2))
	}
	return owners
}

// hooksOf returns the hooks of an actor: + for each activation, - for each passivation. For counters, that needs followCounters.
func (s *stage) hooksOf(key string) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.noteEnds()
	signs := ""
	for _, h := range s.hooks {
		if h == "+"+key || h == "-"+key {
			signs += h[:1]
		}
	}
	return signs
}

func (s *stage) forgetHooks() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.noteEnds()
	s.hooks = nil
}

// key returns the key of a Pid.
func key(p fmt.Stringer) string {
	_, k, _ := strings.Cut(p.String(), "/")
	return k
}
