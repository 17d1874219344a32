//go:build slow

package restore

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	keepv1 "github.com/cajun-go/cajun/internal/test/searches/crashtest/gen/keep/v1"
	"github.com/cajun-go/cajun/internal/test/searches/crashtest/gen/keep/v1/keepv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
)

// outside is another system, such as a payment provider. It recognizes events by the IDs of calls, and ignores repeats.
// It also remembers the highest fencing token of each actor.
type outside struct {
	t  *testing.T
	mu sync.Mutex
	// ids has the ID of each event, and events the reverse.
	ids, events map[string]string
	tokens      map[string]uint64
	// down makes all requests about these events fail.
	down map[int64]bool
	// repeats counts the events that arrived again.
	repeats map[string]int
}

func newOutside(t *testing.T) *outside {
	return &outside{t: t, ids: make(map[string]string), events: make(map[string]string), tokens: make(map[string]uint64),
		down: make(map[int64]bool), repeats: make(map[string]int)}
}

// insert stores an event, like "insert ... on conflict do nothing".
func (o *outside) insert(id, event string, n int64) error {
	o.mu.Lock()
	defer o.mu.Unlock()
	if earlier, ok := o.events[id]; ok && earlier != event {
		o.t.Errorf("the event %q is lost, because %q has its ID %s", event, earlier, id)
	}
	if earlier, ok := o.ids[event]; ok && earlier != id {
		o.t.Errorf("the event %q has arrived with the IDs %s and %s", event, earlier, id)
	} else if ok {
		o.repeats[event]++
	}
	o.ids[event], o.events[id] = id, event
	if o.down[n] {
		return errors.New("the provider is down")
	}
	return nil
}

// setDown makes all requests about events with a number fail, or succeed again.
func (o *outside) setDown(n int64, down bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.down[n] = down
}

// has reports whether all events have arrived.
func (o *outside) has(events []string) bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	return !slices.ContainsFunc(events, func(e string) bool { return o.ids[e] == "" })
}

// life is a cluster of one node, from its start to its end.
type life struct {
	*testing.T
	node    *cajun.Node
	outside *outside
	shut    []func()
}

// keeper is an actor with effects on another system.
type keeper struct {
	keepv1cajun.UnimplementedKeeper
	self    *cajun.Self
	state   *keepv1.KeeperState
	outside *outside
}

// Tell sends a message to another actor and one to itself, and sets a timer.
func (k *keeper) Tell(ctx context.Context, r *keepv1.AddRequest) (*keepv1.AddResponse, error) {
	other := keepv1cajun.NewKeeperPid(k.self, "friend of "+k.self.Key())
	own := keepv1cajun.NewKeeperPid(k.self, k.self.Key())
	n := r.GetN()
	return &keepv1.AddResponse{}, errors.Join(
		other.Later(ctx, &keepv1.AddRequest{N: n}),
		own.Later(ctx, &keepv1.AddRequest{N: n}),
		cajun.Schedule(ctx, own.Later, &keepv1.AddRequest{N: -n}, cajun.Timer{Name: fmt.Sprint(n), After: time.Millisecond}))
}

func (k *keeper) Later(ctx context.Context, r *keepv1.AddRequest) error {
	call, _ := cajun.CallFrom(ctx)
	n := r.GetN()
	return k.outside.insert(call.ID, fmt.Sprintf("%s: %d", k.self.Key(), n), max(n, -n))
}

// Add returns the fencing token of the actor.
func (k *keeper) Add(context.Context, *keepv1.AddRequest) (*keepv1.AddResponse, error) {
	k.state.Sum++
	return &keepv1.AddResponse{Sum: int64(k.self.Epoch())}, nil
}

// begin starts the node of a cluster.
func begin(t *testing.T, s stores, o *outside, metadata, state string, options ...cajun.Option) *life {
	t.Helper()
	meta, shutMeta := s.open(t, metadata, true)
	records, shutState := s.open(t, state, false)
	l := &life{T: t, outside: o, shut: []func(){shutMeta, shutState}}
	spawn := func(self *cajun.Self, state *keepv1.KeeperState) (*keeper, error) {
		return &keeper{self: self, state: state, outside: o}, nil
	}
	var err error
	l.node, err = cajun.Start(t.Context(), append(options, meta, records, cajun.WithLogger(slog.New(slog.DiscardHandler)),
		keepv1cajun.HostKeeper(spawn))...)
	if err != nil {
		t.Fatal(err)
	}
	return l
}

func (l *life) end() {
	l.Helper()
	if err := errors.Join(l.node.Drain(l.Context()), l.node.Close()); err != nil {
		l.Error(err)
	}
	for _, shut := range l.shut {
		shut()
	}
}

var keys = []string{"a", "b", "c", "d", "e", "f", "g", "h"}

// tell makes all actors send messages and set timers, and returns the names of the events.
func (l *life) tell(n int64) (events []string) {
	l.Helper()
	for _, key := range keys {
		if _, err := keepv1cajun.NewKeeperPid(l.node, key).Tell(l.Context(), &keepv1.AddRequest{N: n}); err != nil {
			l.Fatal(err)
		}
		events = append(events, fmt.Sprintf("friend of %s: %d", key, n), fmt.Sprintf("%s: %d", key, n), fmt.Sprintf("%s: %d", key, -n))
	}
	return events
}

// arrive waits until the other system has got all events.
func (l *life) arrive(events []string) {
	l.Helper()
	pgtest.Until(l, "all events have arrived: "+strings.Join(events, ", "), func() bool { return l.outside.has(events) })
}

// checkTokens checks that the fencing token of each actor is above all earlier ones.
func (l *life) checkTokens() {
	l.Helper()
	for _, key := range keys {
		r, err := keepv1cajun.NewKeeperPid(l.node, key).Add(l.Context(), &keepv1.AddRequest{})
		if err != nil {
			l.Fatal(err)
		}
		l.outside.mu.Lock()
		if before := l.outside.tokens[key]; uint64(r.GetSum()) <= before {
			l.Errorf("the fencing token of %s is %d after %d", key, r.GetSum(), before)
		}
		l.outside.tokens[key] = uint64(r.GetSum())
		l.outside.mu.Unlock()
	}
}

// repeat waits until all these events have arrived again. The argument before is an earlier result of repeated.
func (l *life) repeat(events []string, before map[string]int) {
	l.Helper()
	pgtest.Until(l, "the messages and timers of the backup have arrived again", func() bool {
		now := l.outside.repeated()
		return !slices.ContainsFunc(events, func(e string) bool { return now[e] <= before[e] })
	})
}

// repeated returns how often each event has arrived again.
func (o *outside) repeated() map[string]int {
	o.mu.Lock()
	defer o.mu.Unlock()
	return maps.Clone(o.repeats)
}
