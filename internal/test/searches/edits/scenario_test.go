package edits

import (
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/state/memstate"
)

// This file plays one scenario: orders start and are cancelled, while nodes crash, upgrade and roll back.

const ordersPerScenario = 12

// A scenario deploys one edit in one way. It implements faults.Cluster: a node that starts again has the release that is being deployed.
type scenario struct {
	*cajuntest.Cluster
	t        *testing.T
	random   *rand.Rand
	injector *faults.Injector
	way      way
	counts   counts

	programs [2]block
	release  edition
	// nodes has the numbers that the present nodes have in the cluster.
	nodes []int
	// orders does not change while nodes run. The first ones of them have started.
	orders  []*order
	started int

	mu       sync.Mutex
	began    time.Time
	timeline strings.Builder
}

func (s *scenario) note(format string, arguments ...any) {
	s.mu.Lock()
	defer s.mu.Unlock()
	fmt.Fprintln(&s.timeline, time.Since(s.began), fmt.Sprintf(format, arguments...))
}

// Write takes the warnings of the nodes.
func (s *scenario) Write(line []byte) (int, error) {
	s.note("%.500s", strings.TrimSpace(string(line)))
	return len(line), nil
}

func (s *scenario) must(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s *scenario) Node(i int) *cajun.Node { return s.Cluster.Node(s.nodes[i]) }
func (s *scenario) Kill(i int)             { s.Cluster.Kill(s.nodes[i]) }
func (s *scenario) Restart(i int)          { s.nodes[i] = s.Add(s.host(s.release)) }

// play plays the scenario of a seed, and adds to the counts.
func play(t *testing.T, number uint64, w way, c counts) {
	r := rand.New(rand.NewPCG(number, 0))
	s := &scenario{t: t, random: r, way: w, counts: c, began: time.Now(), nodes: make([]int, faults.Pick(r, 1, 1, 2))}
	s.programs[original], s.programs[edited] = drawPrograms(r)
	for i := range ordersPerScenario {
		s.orders = append(s.orders, &order{key: fmt.Sprint(i), isDeclined: r.IntN(5) == 0, note: s.note, calls: make(map[string]*call)})
	}
	defer s.explainFailure()
	s.startNodes(number)

	for s.started < len(s.orders) {
		time.Sleep(faults.UpTo(r, 20*time.Millisecond, time.Second, 2*time.Second))
		s.act()
	}

	// A workflow that has stopped fits the other release.
	open := s.settle()
	if len(open) > 0 {
		s.deploy(faults.Drain)
		open = s.settle()
	}
	s.judge(open)
}

func (s *scenario) startNodes(number uint64) {
	stores := faults.NewStores(seed.New(number, 1))
	s.t.Cleanup(stores.Wait)
	s.Cluster = cajuntest.Start(s.t, 0, cajun.WithState(stores.Connect().State(memstate.New())), cajun.WithProcessReplay(number%4 == 0),
		cajun.WithWaitSkipping(number%4 == 0), cajun.WithLoggedKeys(),
		cajun.WithLogger(slog.New(slog.NewTextHandler(s, &slog.HandlerOptions{Level: slog.LevelWarn}))))
	for i := range s.nodes {
		s.Restart(i)
	}
	s.Client()

	stores.SetPace(faults.Pick(s.random, 0, time.Millisecond, 20*time.Millisecond), 0)
	s.injector = &faults.Injector{Cluster: s, Nodes: len(s.nodes), Stores: stores}
}

// act does one random thing.
func (s *scenario) act() {
	switch choice := s.random.IntN(12); {
	case choice < 5 || s.started == 0:
		s.start()
	case choice == 5:
		o := s.orders[s.random.IntN(s.started)]
		o.isCancelled = true
		s.note("CANCEL of order %s", o.key)
		s.must(cajun.Cancel(s.t.Context(), s.pid(o).Fulfil))
	case choice == 6:
		s.signal(s.orders[s.random.IntN(s.started)])
	case choice < 9:
		s.cause(s.injector.Draw(s.random, faults.Kill, faults.Kill, faults.Store, faults.Store, faults.Link))
	default:
		s.deploy(faults.Kill, faults.Drain, faults.Close)
	}
}

func (s *scenario) pid(o *order) pid { return pid{cajun.NewPid(s.Client(), kind, o.key)} }

func (s *scenario) start() {
	o := s.orders[s.started]
	o.startedOn = s.release
	s.note("START of order %s", o.key)
	s.must(s.pid(o).Fulfil(s.t.Context(), wrapperspb.Int64(int64(s.started))))
	s.started++
}

// signal returns the counters of the actor.
func (s *scenario) signal(o *order) map[string]int {
	state, err := signal.Call(s.t.Context(), s.pid(o).Pid, new(number))
	s.must(err)
	counters := make(map[string]int)
	for name, value := range state.GetFields() {
		counters[name] = int(value.GetNumberValue())
	}
	return counters
}

func (s *scenario) cause(f faults.Fault) {
	s.note("FAULT %v", f)
	s.counts["faults"]++
	if f.Kind == faults.Kill {
		for _, o := range s.orders[:s.started] {
			o.kills++
		}
	}
	_ = s.injector.Cause(f) // a drain may be too short
}

// deploy replaces each node by one of the other release. It stops them with faults of these kinds.
func (s *scenario) deploy(kinds ...faults.Kind) {
	s.listOpen()
	for _, o := range s.orders[:s.started] {
		o.noteDeployment()
	}
	s.release = s.release.other()
	s.note("DEPLOYMENT of the %v release", s.release)
	s.counts["deployments"]++

	for i := range s.nodes {
		f := s.injector.Draw(s.random, kinds...)
		f.Node = i
		s.cause(f)
		time.Sleep(faults.UpTo(s.random, time.Millisecond, time.Second))
		if s.way == moved && s.random.IntN(4) > 0 {
			s.move()
		}
	}
}

// move makes the request of "cajun processes move".
func (s *scenario) move() {
	reply, err := extend.Engine(s.Client()).Versions().MoveProcesses(s.t.Context(), &adminv1.MoveProcessesRequest{Kind: kind.Name, Method: "Fulfil"})
	s.must(err)
	s.note("MOVE of %d orders, but not of %v", reply.GetMoved(), reply.GetUnmoved())
	s.counts[moves] += int(reply.GetMoved())
	for _, p := range reply.GetUnmoved() {
		if isDifference(p.GetReason()) {
			s.counts[refusedMoves]++
		}
	}
}

func isDifference(reason string) bool { return strings.Contains(reason, "it has stored") }

// listOpen returns the workflows that have not ended, by their keys, and notes those that have stopped.
func (s *scenario) listOpen() map[string]*adminv1.Process {
	open := make(map[string]*adminv1.Process)
	for _, o := range s.orders[:s.started] {
		reply, err := extend.Engine(s.Client()).Admin().GetActor(s.t.Context(), &adminv1.GetActorRequest{Kind: kind.Name, Key: o.key})
		s.must(err)
		i := slices.IndexFunc(reply.GetProcesses(), func(p *adminv1.Process) bool { return p.GetEnded() == nil })
		if i < 0 {
			continue
		}

		p := reply.GetProcesses()[i]
		open[o.key] = p
		o.hasStopped = o.hasStopped || p.GetStatus() == adminv1.Process_STATUS_STOPPED
		if s.way != forgotten && isDifference(p.GetError()) {
			s.t.Errorf("order %s has stopped, although the edit has a version: %s", o.key, p.GetError())
		}
	}
	return open
}

// poisonKills is the number of crashes in one step after which a node takes it for their cause.
const poisonKills = 6

// resendBlamed resends the workflows that have become dead letters because of so many kills, as an operator would.
func (s *scenario) resendBlamed() {
	for letter, err := range s.Client().DeadLetters(s.t.Context(), kind.Name) {
		s.must(err)
		o := s.orders[slices.IndexFunc(s.orders, func(o *order) bool { return o.key == letter.Key })]
		if o.kills < poisonKills || !strings.Contains(letter.Reason, "its node crashed while it ran") {
			continue
		}

		s.note("RESEND of order %s after %d kills", o.key, o.kills)
		s.counts["resends after repeated crashes"]++
		o.kills = 0
		s.must(s.Client().Resend(s.t.Context(), letter))
	}
}

// settle waits until each workflow has ended, or has stopped on the present release. It returns the open ones.
func (s *scenario) settle() map[string]*adminv1.Process {
	// A stop of the release before is compared again within a minute.
	const compared, limit = 65 * time.Second, 10 * time.Minute
	for began := time.Now(); ; time.Sleep(10 * time.Second) {
		s.resendBlamed()
		open := s.listOpen()
		haveStopped := time.Since(began) > compared || s.way != forgotten
		for _, p := range open {
			haveStopped = haveStopped && p.GetStatus() == adminv1.Process_STATUS_STOPPED
		}
		if len(open) == 0 || haveStopped || time.Since(began) > limit {
			return open
		}
	}
}

func (s *scenario) judge(open map[string]*adminv1.Process) {
	for _, o := range s.orders {
		o.turns = s.signal(o)
		o.mu.Lock()
		verdict := o.verdict(s.way, s.programs)
		s.counts.add(onBothReleases, o.releases[original] && o.releases[edited])
		s.counts.add(withBothPrograms, o.programs[original] && o.programs[edited])
		o.mu.Unlock()

		if p := open[o.key]; p != nil {
			verdict = fmt.Sprint("it ends on neither release: ", p)
		}
		if verdict != "" {
			s.t.Errorf("order %s is wrong, because %s\nIts stored turns are %v", o.key, verdict, o.turns)
		}
		s.counts["workflows"]++
		s.counts.add("wrong workflows", verdict != "")
		s.counts.add("undone workflows", o.turns[undone] > 0)
		s.counts.add(stopped, o.hasStopped)
	}
}

func (s *scenario) explainFailure() {
	if !s.t.Failed() {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.t.Logf("original: %v\nedited:   %v\n%s", s.programs[original], s.programs[edited], s.timeline.String())
}
