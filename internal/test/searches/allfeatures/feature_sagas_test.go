package allfeatures

import (
	"context"
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/randomprocess"
)

const waySagaTurn way = "turn of a saga"

// Sagas adds the random programs of package randomprocess: processes with branches, compensations, replies and children. Their turns have plans.
// Clients and handlers cancel them, and handlers set the limits of their queue.
func (catalog) Sagas() feature {
	var promises []promise
	for _, p := range randomprocess.Promises() {
		promises = append(promises, promise(p))
	}
	return feature{40, promises, func(w *history, r *rand.Rand) {
		w.options = append(w.options, cajun.WithProcessReplay(r.IntN(2) == 0))
		w.ledger = randomprocess.New(randomprocess.Settings{Keys: w.cells, Unit: w.commit * faults.Pick[time.Duration](r, 1, 5), SeesFaults: !w.has["faults"],
			Note: func(line string) { w.locked(func() { w.note("saga:", line) }) }})
		var plays sync.WaitGroup
		playing, stop := context.WithCancel(context.Background())
		w.addOperation(1, func(_ context.Context, c *client) {
			g := w.ledger.Draw(c.Rand, faults.Pick(c.Rand, randomprocess.Saga, randomprocess.Tree, randomprocess.Tree))
			own := rand.New(rand.NewPCG(c.Uint64(), 0))
			plays.Go(func() { w.ledger.Play(playing, own, sagaClient{c}, g) })
		})
		w.addStep(1, drawSagaStep)
		w.endings = append(w.endings, func(ctx context.Context) {
			ctx, cancel := context.WithTimeout(ctx, 10*time.Minute)
			defer cancel()
			context.AfterFunc(ctx, stop)
			plays.Wait()
			left := w.ledger.AwaitEnds(ctx, w.cluster.Client(), promisesv1cajun.CellKind)
			w.locked(func() { w.expect(randomprocess.NothingStuck, left == "", "%s", left) })
		})
		w.checks = append(w.checks, func() {
			w.ledger.Check(randomprocess.Judge{IsDeleted: func(key string) bool { return w.store.isDeletedAfter(key, 0) },
				Expect: func(p string, holds bool, format string, arguments ...any) {
					w.expect(promise(p), holds, format, arguments...)
				}})
		})
	}}
}

// drawSagaStep draws a step that sets the limits of a queue, or cancels processes.
func drawSagaStep(d draft) *step {
	if !d.changesCell() || d.isPreview || d.IntN(2) == 0 {
		return nil
	}
	if d.IntN(2) == 0 {
		limits := cajun.QueueLimits{AtOnce: d.IntN(4), Rate: 5 + d.IntN(20), Per: time.Second}
		return &step{text: "limits", do: func(ctx context.Context, r *run) error {
			if err := r.mark(ctx); err != nil {
				return err
			}
			return passOn(cajun.QueueOfCall(promisesv1cajun.NewCellPid(r.caller, r.key).Twig).SetLimits(ctx, limits))
		}}
	}
	line := randomprocess.Line{Key: faults.Pick(d.Rand, d.actor, d.cell()), Method: randomprocess.Method(d.IntN(4))}
	return &step{text: fmt.Sprint("cancel ", line), do: func(ctx context.Context, r *run) error {
		if err := r.mark(ctx); err != nil {
			return err
		}
		r.w.ledger.MayCancel(line)
		return passOn(cancelLine(ctx, r.caller, line))
	}}
}

type replying = func(context.Context, *promisesv1.Request) (*promisesv1.Reply, error)

func methodOf(from cajun.Caller, line randomprocess.Line) replying {
	pid := promisesv1cajun.NewCellPid(from, line.Key)
	return []replying{pid.Tree, pid.Twig, pid.Leaf}[line.Method-randomprocess.Tree]
}

func cancelLine(ctx context.Context, from cajun.Caller, line randomprocess.Line) error {
	if line.Method == randomprocess.Saga {
		return cajun.Cancel(ctx, promisesv1cajun.NewCellPid(from, line.Key).Saga)
	}
	return cajun.Cancel(ctx, methodOf(from, line))
}

type sagaClient struct{ *client }

func (c sagaClient) Call(ctx context.Context, g *randomprocess.Program) (int64, error) {
	m := &promisesv1.Request{Plan: g.ID}
	if g.Method == randomprocess.Saga {
		return 0, promisesv1cajun.NewCellPid(c.node(), g.Key).Saga(ctx, m)
	}
	reply, err := methodOf(c.node(), g.Line)(ctx, m)
	return reply.GetRun(), err
}

func (c sagaClient) Cancel(ctx context.Context, line randomprocess.Line) error {
	return cancelLine(ctx, c.node(), line)
}

type sagaHost struct{ w *history }

// Turn runs a plan. All attempts of a step have the same request.
func (h sagaHost) Turn(ctx context.Context, a *actor, name string, undoesBranch bool) (isStored func() bool, _ error) {
	w := h.w
	key := a.self.Key()
	message, _ := w.turns.LoadOrStore(name, sync.OnceValue(func() *promisesv1.Request {
		c := w.newClient(1000 + int(crc32.ChecksumIEEE([]byte(name))>>2))
		d := c.sent(key)
		d.isSure = true
		d.depth = 1 // a refused statement would be the result of its turn
		q := &request{way: waySagaTurn, to: key, plan: d.plan(), isWork: true, client: c, session: name, mayLack: func() bool { return true }}
		q.undoesBranch = undoesBranch
		defer func() { _ = w.end(q, nil, nil) }()
		return w.begin(q)
	}))
	r, err := a.handle(ctx, message.(func() *promisesv1.Request)())
	return func() bool { return r.stored != 0 }, err
}

func (sagaHost) Signal(a *actor) int64 { return a.state.GetLast() }

func (sagaHost) Await(p *cajun.Process[*actor], name string, child *randomprocess.Program) (int64, error) {
	reply, err := cajun.Await(p, name, methodOf(p, child.Line), &promisesv1.Request{Plan: child.ID})
	return reply.GetRun(), err
}

func (sagaHost) Continue(p *cajun.Process[*actor], next *randomprocess.Program) error {
	return p.Continue(&promisesv1.Request{Plan: next.ID})
}

func (s processes) Tree(p *cajun.Process[*actor], m *promisesv1.Request) (*promisesv1.Reply, error) {
	end, err := randomprocess.Run(s.w.ledger, sagaHost(s), p, m.GetPlan())
	return &promisesv1.Reply{Run: end}, err
}

func (s processes) Twig(p *cajun.Process[*actor], m *promisesv1.Request) (*promisesv1.Reply, error) {
	return s.Tree(p, m)
}

func (s processes) Leaf(p *cajun.Process[*actor], m *promisesv1.Request) (*promisesv1.Reply, error) {
	return s.Tree(p, m)
}

func (s processes) Saga(p *cajun.Process[*actor], m *promisesv1.Request) error {
	_, err := s.Tree(p, m)
	return err
}
