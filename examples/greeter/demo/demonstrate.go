package demo

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/examples/gen/greeter/v1/greeterv1cajun"
	"github.com/cajun-go/cajun/examples/internal/harness"
)

var errInterrupted = errors.New("interrupted")

// demonstrate runs the example: nodes, greetings and visits, a kill, and the check.
func demonstrate(ctx context.Context, s settings) error {
	// A cluster refuses a new state store, so one whose metadata outlives its temporary actors gets a new name in each run.
	hasTemporaryState := s.Store == harness.Store{}
	if hasTemporaryState && s.metadata != "" && s.Cluster == defaultCluster {
		s.Cluster += "-" + strings.ToLower(rand.Text()[:8])
	}

	stop, err := s.Store.Open(ctx, "")
	if err != nil {
		return err
	}
	defer stop()
	began := time.Now()
	if s.Nodes == 0 {
		harness.Say("Using the running nodes of cluster %s …", s.Cluster)
	} else {
		harness.Say("Starting %d node processes …", s.Nodes)
	}
	children, err := startChildren(ctx, s)
	defer harness.FinishAll(children, harness.Grace+5*time.Second)
	if err != nil {
		return err
	}

	// The node of this process hosts no actors.
	node, err := cajun.Start(ctx, s.clusterOptions(), cajun.WithName("caller"), cajun.WithClientOnly())
	if err != nil {
		return err
	}
	defer node.Close()
	if hosts(node, greeterv1cajun.GreeterKind) == 0 {
		return fmt.Errorf("no node of cluster %s hosts greeters: start one with -serve %s", s.Cluster, s.joinFlags())
	}

	load := newLoad(s, node)
	r := report{Run: load.id, Nodes: hosts(node, greeterv1cajun.GreeterKind), Actors: s.actors}
	visits := newVisits(node, load.id)
	harness.Say("Greeting %d actors, and visiting %d guestbooks …", s.actors, len(visits.books))
	stopVisits := visits.start(ctx, max(1, s.callers/callersPerVisitor))
	err = load.greetAll(ctx, children, &r)
	stopVisits()
	if err != nil {
		return err
	}

	harness.Say("Reading the counters of all actors …")
	if err := load.audit(ctx, &r); err != nil {
		return err
	}
	err = visits.audit(ctx, &r)
	if err != nil {
		return err
	}

	r.Leader = leaderName(node)
	r.PlacementAfter = load.placement()
	r.Elapsed = time.Since(began).Milliseconds()
	err = r.setVerdict()
	return errors.Join(r.print(os.Stdout, s.JSON), err)
}

// greetAll sends all greetings. It kills a child during the second half.
func (l *load) greetAll(ctx context.Context, children []*harness.Process, r *report) error {
	stopProgress := harness.ShowProgress(l.progress)
	defer stopProgress()
	half := l.settings.calls / 2
	l.run(ctx, half)
	if ctx.Err() != nil {
		return errInterrupted
	}
	r.PlacementBefore = l.placement()
	greetings, cancel := context.WithCancel(ctx)
	defer cancel()
	wait := l.start(greetings, l.settings.calls-half)
	var err error
	if len(children) > 0 {
		err = l.killOne(children, r)
		if err != nil {
			cancel()
		}
	}
	wait()
	if ctx.Err() != nil {
		return errInterrupted
	}
	return err
}

// killOne kills the node with the most actors, like kill -9.
func (l *load) killOne(children []*harness.Process, r *report) error {
	victim := slices.MaxFunc(children, func(a, b *harness.Process) int {
		return cmp.Compare(r.PlacementBefore[a.Name()], r.PlacementBefore[b.Name()])
	})
	l.expectMove(move{from: victim.Name(), actors: l.owned(victim.Name())})
	r.Killed = victim.Name()
	l.killed.Store(time.Now().UnixNano())
	return victim.Kill()
}

// startChildren starts the node processes and waits until all of them are ready. Nobody restarts them, so that the
// report shows where the actors of the killed node have gone. Finish them also after an error.
func startChildren(ctx context.Context, s settings) (children []*harness.Process, err error) {
	for i := range s.Nodes {
		name := fmt.Sprintf("node-%d", i+1)
		c, err := harness.Start(name, readyLine, nil, s.ChildArgs(name, "-serve", "-until-stdin-ends",
			"-link", s.link, "-metadata", s.metadata, "-lease", s.LeaseTTL.String())...)
		if err != nil {
			return children, err
		}
		children = append(children, c)
	}
	for _, c := range children {
		if _, err := c.AwaitReady(ctx); err != nil {
			return children, err
		}
	}
	return children, nil
}
