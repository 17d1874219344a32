package allfeatures

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/sessionid"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/randomprocess"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/metadata/memmeta"
)

// A history is one random run of a cluster, with all that is known about it.
type history struct {
	trace
	parts
	*report
	seed uint64
	// has tells which features take part. weights is for addStep and addOperation.
	has     map[string]bool
	weights *rand.Rand

	nodes, clients, depth int
	cells, desks          []string
	// commit is the usual time of a commit, and delay the longest delay of a message. Clients rest for up to pause between operations.
	commit, delay, pause time.Duration
	provesBySQL          bool
	// ttl is that of the cells, or 0.
	ttl time.Duration
	// neutral has the options that must change nothing: first those of all nodes and clients, then further ones of each machine.
	neutral []neutral.Set

	cluster *cajuntest.Cluster
	stores  *faults.Stores
	store   *store
	// metadata has no faults.
	metadata *memmeta.Store
	// undeclared is nil without the feature Undeclared.
	undeclared *undeclaredDesk
	// ledger is nil without the feature Sagas. turns has the request for each turn of its programs, by the name of the step.
	ledger *randomprocess.Ledger
	turns  sync.Map
	// rooms is nil without the feature WriteBehind. Their keys are among the desks, because they run the same plans.
	rooms *rooms
	// versions is nil without the feature Versions. It has the version of new workflows, by the machine and the index in workflows.
	versions [][]int
	// onceRuns has the workflows of the feature Once, and onceCells the cells that it has sent a start. trace.mu guards both.
	onceRuns  []onceRun
	onceCells map[string]bool
	// holds has the times in which operators may have held each cell.
	holds map[string][]*hold
	// newFolder returns a folder that is removed after the history.
	newFolder func() string
	// disturb causes faults until its context ends. It is nil in a calm history.
	disturb func(context.Context)
	// crashes counts the faults that may have ended a node. mayBeStale is true if a node may have been declared dead wrongly.
	crashes    int
	mayBeStale bool
	// isLoaded is true while clients make operations.
	isLoaded atomic.Bool

	// latest is the latest run that may have effects. trace.mu guards it.
	latest *run
	// transactions is set before the checks.
	transactions []*transaction
}

// operationsPerHistory is small, because many short histories try more mixtures than few long ones, and are easier to read.
const operationsPerHistory = 80

// newHistory draws the settings and the features of a history. It takes a feature if choose returns true.
func newHistory(number uint64, choose func(name string, isDrawn bool) bool) *history {
	r := rand.New(rand.NewPCG(number, 0))
	w := &history{report: newReport(), seed: number, has: map[string]bool{}, stores: faults.NewStores(seed.New(number, 1)),
		nodes: faults.Pick(r, 1, 2, 2, 3, 3), clients: 2 + r.IntN(7), depth: faults.Pick(r, 2, 3, 3), provesBySQL: r.IntN(2) == 0,
		commit: faults.Pick(r, 400*time.Microsecond, 2*time.Millisecond, 8*time.Millisecond),
		delay:  faults.Pick(r, 0, 100*time.Microsecond, time.Millisecond)}
	w.start, w.pause = time.Now(), w.commit*faults.Pick[time.Duration](r, 1, 10, 50)
	w.store = &store{w: w, states: map[string]*promisesv1.CellState{}, changes: map[string][]*run{},
		emptied: map[*run]moment{}}
	for i := range 3 + r.IntN(5) {
		w.cells = append(w.cells, fmt.Sprintf("%c/cell%d", 'a'+r.IntN(4), i))
	}
	for name, f := range features() {
		w.weights = rand.New(rand.NewPCG(number, r.Uint64()))
		if choose(name, r.IntN(100) < f.percent) {
			w.has[name] = true
			f.join(w, w.weights)
		}
	}
	return w
}

func (w *history) String() string {
	return fmt.Sprintf("seed %d: %d nodes, %d clients, commits of %v, delays of %v, %v, neutral options %v", w.seed, w.nodes, w.clients,
		w.commit, w.delay, slices.Sorted(maps.Keys(w.has)), w.neutral)
}

// isCalm reports whether the history has no faults.
func (w *history) isCalm() bool { return w.disturb == nil }

// A client makes one operation after the other, through the node of one machine.
type client struct {
	draft
	// machine is -1 for the node that hosts no actors.
	number, machine int
}

func (w *history) newClient(number int) *client {
	r := rand.New(rand.NewPCG(w.seed, uint64(100+number)))
	machine := r.IntN(w.nodes+1) - 1
	if w.has["sessions"] && number%2 == 0 {
		machine = -1
	}
	return &client{draft{Rand: r, w: w, depth: w.depth}, number, machine}
}

func (c *client) node() *cajun.Node {
	if c.machine < 0 {
		return c.w.cluster.Client()
	}
	return c.w.cluster.Node(c.machine)
}

func (c *client) sign(q *request) (*history, cajun.Caller) {
	node := c.node()
	q.client, q.session = c, sessionid.First(node.ID()) // a client that joins again is the same sender
	return c.w, node
}

func (*client) mark(context.Context) error { return nil }

// play runs the history, and checks it.
func (w *history) play(t *testing.T) {
	w.newFolder = t.TempDir
	w.startNodes(t)
	ctx, stop := context.WithCancel(t.Context())
	limited, cancel := w.neutral[0].Context(ctx)
	defer cancel()
	var readers sync.WaitGroup
	defer readers.Wait()
	defer stop()
	for i, read := range w.readers {
		readers.Go(func() { read(limited, w.newClient(w.clients+i)) })
	}
	if w.isCalm() && !w.has["hangs"] {
		w.load(limited)
	} else {
		w.load(ctx) // only the default timeout ends a call that is lost, or whose handler hangs
	}
	for _, await := range w.endings {
		await(ctx)
	}
	hasEnded := w.settle()
	for i := 0; i < len(w.repairs) && hasEnded; i++ {
		w.repairs[i](ctx)
		hasEnded = w.settle()
	}
	if hasEnded { // the other checks need actors that rest
		for _, f := range slices.Concat(w.waits, w.inspections) {
			f(ctx)
		}
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if hasEnded {
		w.findTransactions()
		for _, check := range w.checks {
			check()
		}
	}
	w.numbers["runs of handlers"], w.numbers["failed requests of stores"] = len(w.runs), w.stores.Failed()
}

func (w *history) startNodes(t *testing.T) {
	metadata := memmeta.New()
	connection := w.stores.Connect()
	w.metadata = metadata
	t.Cleanup(func() { // This runs after the nodes have stopped. They do not wait for handlers that ignore their context.
		time.Sleep(time.Minute)
		w.stores.Wait()
		metadata.Close()
	})

	for _, setup := range w.setups {
		if err := setup(t.Context()); err != nil {
			t.Fatal(err)
		}
	}

	random := seed.New(w.seed, 2)
	w.drawNeutral(t, random)
	w.cluster = cajuntest.Start(t, 0, cajun.WithState(connection.State(w.store.open())), cajun.WithMetadata(connection.Metadata(metadata)),
		harness.Quiet(), w.neutral[0].Options(random))
	for i := range w.nodes {
		log := slog.New(slog.NewTextHandler(logWriter{w}, &slog.HandlerOptions{Level: slog.LevelWarn}))
		w.cluster.Add(w.hosts(i), cajun.Options(w.options...), cajun.WithLogger(log), cajun.WithLoggedKeys(), w.neutral[1+i].Options(random))
	}
	w.cluster.Client()
	w.cluster.Faults(link.Faults{Seed: w.seed, Delay: w.delay})
	w.stores.SetPace(w.commit, w.commit/8)
}

// drawNeutral draws the options that must change nothing. In half of the histories the machines differ, as during a deployment.
func (w *history) drawNeutral(t *testing.T, r seed.Random) {
	w.neutral = make([]neutral.Set, 1+w.nodes)
	w.neutral[0] = neutral.Draw(t, r)
	if r.IntN(2) == 0 {
		return
	}
	for i := range w.nodes {
		w.neutral[1+i] = neutral.Draw(t, r)
	}
}

// logWriter puts the warnings of nodes into the timeline.
type logWriter struct{ w *history }

func (l logWriter) Write(line []byte) (int, error) {
	_, text, _ := bytes.Cut(bytes.TrimSpace(line), []byte(" "))
	l.w.locked(func() { l.w.note("log:", fmt.Sprintf("%.500s", text)) })
	return len(line), nil
}

// load runs the clients and the faults, and waits for their end.
func (w *history) load(ctx context.Context) {
	w.isLoaded.Store(true)
	loaded, stop := context.WithCancel(ctx)
	var clients, all sync.WaitGroup
	for number := range w.clients {
		clients.Go(func() { w.newClient(number).operate(ctx, operationsPerHistory/w.clients) })
	}
	all.Go(func() {
		clients.Wait()
		w.isLoaded.Store(false)
		stop()
	})
	defer all.Wait()
	if !w.isCalm() {
		w.disturb(loaded)
	}
}

func (c *client) operate(ctx context.Context, operations int) {
	for i := range operations {
		if i == operations/2 {
			for _, rest := range c.w.breaks {
				rest(c)
			}
		}
		if c.IntN(2) == 0 {
			time.Sleep(faults.UpTo(c.Rand, c.w.pause))
		}
		if faults.HasStopped(c.node()) { // calls that fail at once would use up the operations
			time.Sleep(time.Second)
		}
		faults.Pick(c.Rand, c.w.operations...)(ctx, c)
		c.w.locked(func() { c.w.numbers["operations"]++ })
	}
}
