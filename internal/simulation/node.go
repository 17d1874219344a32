package simulation

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"strconv"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/seam"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/engine"
)

const (
	// linkLag is the longest way of a frame without a fault. It is far shorter than the other lags, because it also depends on the
	// frames that nodes send at random times.
	linkLag = 10 * time.Microsecond
	// warmTime is how long the first nodes run before any fault, so that each has learned the cluster's time.
	warmTime = 1500 * time.Millisecond
	// launchAttempts is how often a node tries to start, because a fault of the stores can end a start.
	launchAttempts = 10
	// maxNodes bounds the nodes of Start.
	maxNodes = 16
)

// machines is what a run knows about its nodes.
type machines struct {
	// client is nil until Start has returned. nodes are the others that run, and neither start nor drain.
	client *node
	nodes  []*node
	// first and next are the programs of Start and Next. mode has the options of a fault of the whole run.
	first, next, mode cajun.Option
	// version counts the deployments. New nodes run next if it is odd.
	version int
	// launched counts the starts of nodes.
	launched int
	// paused is the sum of their pauses.
	paused time.Duration
}

// A node is a node of the cluster, or the client.
type node struct {
	origin
	number, version int
	lease           time.Duration
	// The lock of the run guards these. selves has the actors that have entered memory.
	selves  map[actorID]engine.Self
	resumes time.Time
	// writeBehind has the actors that may have write-behind turns.
	writeBehind map[actorID]seam.WriteBehind
	// lacking has the lines of the timeline about the processes whose versions the node lacks.
	lacking map[string]bool
}

// Start starts the nodes and the client.
func (r *Run) Start(nodes int, program []cajun.Option) *cajun.Node {
	r.mu.Lock()
	isRepeat := r.first != nil
	if !isRepeat {
		r.first = cajun.Options(program...)
		r.hasFaults = r.result.failure == nil
	}
	r.mu.Unlock()
	if isRepeat || nodes < 1 || nodes > maxNodes {
		r.Fatalf("cajuntest: call Start once in a scenario, with 1 to %d nodes", maxNodes)
	}
	fault := r.main.reach(point{name: "start", shape: "start"}, offer{main: []faults.Kind{undo, rerun}}, true)
	var mode []cajun.Option
	switch fault {
	case undo:
		mode = append(mode, extend.WithHandlerReplay())
	case rerun:
		mode = append(mode, cajun.WithProcessReplay(true))
	}
	r.mu.Lock()
	r.mode = cajun.Options(mode...)
	r.hasFaults = false
	r.mu.Unlock()
	for range nodes {
		r.addNode()
	}
	client := r.launch(true)
	time.Sleep(warmTime)
	r.cluster.Faults(link.Faults{Seed: r.plan.seed, Delay: linkLag})
	r.mu.Lock()
	defer r.mu.Unlock()
	r.client, r.began, r.main.active = client, time.Now(), time.Now()
	r.resumeFaults()
	r.tasks.Go(r.keepTime)
	return r.cluster.Node(client.number)
}

// Next names the program of a deployment.
func (r *Run) Next(program []cajun.Option) {
	r.mu.Lock()
	isRepeat := r.next != nil
	if !isRepeat {
		r.next = cajun.Options(program...)
	}
	r.mu.Unlock()
	if isRepeat {
		r.Fatal("cajuntest: call Next once in a scenario: test each deployment with a scenario of its own")
	}
}

// addNode starts a node with the present program. If it stops by itself, as after a lost lease, another one follows.
func (r *Run) addNode() {
	r.launching <- struct{}{}
	defer func() { <-r.launching }()
	if r.ctx.Err() != nil {
		return
	}
	n := r.launch(false)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.nodes = append(r.nodes, n)
	r.tasks.Go(func() {
		select {
		case <-r.ctx.Done():
		case <-r.cluster.Node(n.number).Done():
			r.mu.Lock()
			defer r.mu.Unlock()
			n.isDead.Store(true)
			if r.remove(n) {
				r.note(line{who: n.name, text: "has stopped"})
				r.goFault(r.addNode)
			}
		}
	})
}

// remove takes a node from those that run, and reports whether it was one. The caller holds r.mu.
func (r *Run) remove(n *node) bool {
	invariant.Held(&r.mu)

	before := len(r.nodes)
	r.nodes = slices.DeleteFunc(r.nodes, func(other *node) bool { return other == n })
	return len(r.nodes) < before
}

// launch starts a node. It ends its goroutine if that fails.
func (r *Run) launch(isClient bool) *node {
	for attempt := 1; ; attempt++ {
		n, program := r.newNode(isClient)
		logger := slog.New(&warnings{origin: &n.origin})
		last := extend.WithConfig(func(c *engine.Config) error { n.configure(c, logger); return nil })
		if isClient {
			last = cajun.Options(last, cajun.WithOutbound(r.interceptUsers))
		}
		defaults := cajun.Options(cajun.WithLogger(logger), cajun.WithLoggedKeys(), cajun.WithoutMetrics(), cajun.WithProcessReplay(false))
		var err error
		n.number, err = r.cluster.Launch(isClient, cajun.Options(defaults, program, r.mode), last)
		if err == nil {
			r.checkLease(n)
			return n
		}
		if attempt == launchAttempts || !r.hasStarted() || !sleep.For(r.ctx, time.Second) {
			r.Fatalf("%s does not start: %v", n.name, err)
		}
	}
}

// checkLease refuses a node that cannot have the fault pause, because correct calls would miss their deadlines meanwhile.
func (r *Run) checkLease(n *node) {
	r.mu.Lock()
	isLeftOut := slices.Contains(r.leftOut, faults.Pause)
	r.mu.Unlock()
	if longest := maxPaused - pauseMargin; n.lease > longest && !isLeftOut {
		r.Fatalf("cajuntest: with a lease of %v, the search cannot try the fault pause, because calls would miss their deadlines: leave out "+
			"WithLeaseTTL, or give it at most %v. To accept the risk of late requests, call LeaveOut(%q)", n.lease, longest, faults.Pause)
	}
}

func (r *Run) hasStarted() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.client != nil
}

// newNode returns a node that has yet to start, and its program.
func (r *Run) newNode(isClient bool) (*node, cajun.Option) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.launched++
	n := &node{origin: origin{run: r, name: "client"}, version: r.version, selves: make(map[actorID]engine.Self)}
	n.node = n
	n.writeBehind = make(map[actorID]seam.WriteBehind)
	n.lacking = make(map[string]bool)
	if !isClient {
		number := r.launched
		if r.client != nil {
			number--
		}
		n.name = "node-" + strconv.Itoa(number)
	}
	r.result.sessions = append(r.result.sessions, n.Session(), n.name)
	if r.next != nil && r.version%2 == 1 {
		return n, r.next
	}
	return n, cajun.Options(r.first, extend.WithConfig(dropNewerVersions))
}

// dropNewerVersions turns a program with WithProcessVersion into the earlier one, which lacks the versions that it does not start.
func dropNewerVersions(c *engine.Config) error {
	for method, older := range c.OlderVersions {
		older.LacksNewer = true
		c.OlderVersions[method] = older
	}
	return nil
}

// configure leads a node through the points.
func (n *node) configure(c *engine.Config, logger *slog.Logger) {
	r := n.run
	c.Name = n.name
	c.Seam = n
	n.lease = c.LeaseTTL
	if c.Logger != logger { // the program has one
		c.Logger = slog.New(slog.NewMultiHandler(logger.Handler(), c.Logger.Handler()))
	}
	if c.ClientOnly {
		return
	}
	connection := r.stores.Connect()
	c.Metadata, c.State = slowMetadata{connection.Metadata(c.Metadata), n}, newStore(n, connection.State(c.State))
	c.Hosts = slices.Clone(c.Hosts)
	for i, h := range c.Hosts {
		c.Hosts[i] = n.watchSpawns(h)
		r.learnKind(h)
	}
}

func (o *origin) hasPaused() bool {
	o.run.mu.Lock()
	defer o.run.mu.Unlock()
	return !o.node.resumes.IsZero()
}

// hasExpiredInPause reports whether the node of o goes on at this very moment, after a pause in which the deadline of ctx has passed.
func (o *origin) hasExpiredInPause(ctx context.Context) bool {
	deadline, _ := ctx.Deadline()
	if o.node == nil || !errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return false
	}
	o.run.mu.Lock()
	defer o.run.mu.Unlock()
	return time.Now().Equal(o.node.resumes) && time.Since(deadline) < o.node.pauseTime()
}

func (n *node) pauseTime() time.Duration { return n.lease + pauseMargin }

// awaitResume waits while the node of o is paused. cajuntest can only cut such a node off.
func (o *origin) awaitResume() {
	if o.node != nil {
		o.run.mu.Lock()
		resumes := o.node.resumes
		o.run.mu.Unlock()
		time.Sleep(time.Until(resumes))
	}
}
