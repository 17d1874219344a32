package data

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/bulk"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/released/workshop"
	workshopv1 "github.com/cajun-go/cajun/internal/test/released/workshop/testdata/gen/workshop/v1"
	"github.com/cajun-go/cajun/internal/test/released/workshop/testdata/gen/workshop/v1/workshopv1cajun"
)

// These are the names of the programs that write the benches, and that finish their workflows.
const releaseProgram, laterProgram = "the release", "this version"

// BrokenWorkshop returns the program that writes the benches. PrepareWorkshop needs it with IsOld.
func BrokenWorkshop() workshop.Workshop {
	return workshop.Workshop{Name: releaseProgram, Ledger: new(workshop.Ledger), IsBroken: true}
}

// PrepareWorkshop starts the workflows that are older than the deployment.
func PrepareWorkshop(ctx context.Context, node *cajun.Node, w workshop.Workshop) error {
	return eachBench(ctx, node, w, func(s scene) action { return s.prepare })
}

// FillWorkshop starts the other workflows, and returns when all have come as far as they can.
func FillWorkshop(ctx context.Context, node *cajun.Node, w workshop.Workshop) error {
	if err := eachBench(ctx, node, w, func(s scene) action { return s.start }); err != nil {
		return err
	}
	return eachBench(ctx, node, w, func(s scene) action { return reach(s.left) })
}

// ExportWorkshop returns an export of the benches. It waits for the write-behind turns, which an export has only after their commit.
func ExportWorkshop(ctx context.Context, node *cajun.Node) ([]byte, error) {
	var export bytes.Buffer
	err := await(ctx, func() error {
		export.Reset()
		err := bulk.Export(ctx, node, bulk.Kind(workshopv1cajun.BenchKind), &export, bulk.ExportOptions{Hidden: true})
		hasLastTurn := bytes.Contains(export.Bytes(), []byte(`{"count":"3"}`))
		if err == nil && !hasLastTurn {
			return errors.New("the export lacks the write-behind turns")
		}
		return err
	})
	return export.Bytes(), err
}

// bench calls the actor of a scene.
type bench struct {
	ctx     context.Context
	node    *cajun.Node
	program workshop.Workshop
	key     string
}

type action func(bench) error

// eachBench runs an action of each scene at its benches, and returns the first error.
func eachBench(ctx context.Context, node *cajun.Node, w workshop.Workshop, actionOf func(scene) action) error {
	for _, s := range scenes() {
		act := actionOf(s)
		if act == nil {
			continue
		}
		for _, key := range s.keys(w) {
			if err := act(bench{ctx, node, w, key}); err != nil {
				return fmt.Errorf("%s: %w", key, err)
			}
		}
	}
	return nil
}

func (s scene) keys(w workshop.Workshop) []string {
	if s.isPlain {
		return []string{workshop.Plain + s.name}
	}
	if s.needsIsNew && !w.HasUnloggedData {
		return []string{workshop.Strict + s.name}
	}
	return []string{workshop.Plain + s.name, workshop.Strict + s.name}
}

func (b bench) pid() workshopv1cajun.BenchPid { return workshopv1cajun.NewBenchPid(b.node, b.key) }

func (b bench) workflows() workshop.Workflows { return workshop.WorkflowsOf(b.node, b.key) }

// progress returns what the program has done at the bench.
func (b bench) progress() (progress, error) {
	marks := map[workshop.Outcome]string{workshop.Failed: "!", workshop.Running: "?"}
	var steps []string
	for _, a := range b.program.Ledger.Attempts() {
		if a.Bench == b.key {
			steps = append(steps, a.Step+marks[a.Outcome])
		}
	}
	slices.Sort(steps)
	steps = slices.CompactFunc(steps, func(a, b string) bool { return a == b && strings.HasSuffix(a, "!") }) // a step may fail again

	turns, err := b.turnsOf(b.program.Name)
	if err != nil {
		return progress{}, err
	}

	shown, err := extend.Engine(b.node).Admin().GetActor(b.ctx, &adminv1.GetActorRequest{Kind: workshopv1cajun.BenchKind, Key: b.key})
	if err != nil {
		return progress{}, err
	}
	var statuses []string
	for _, p := range shown.GetProcesses() {
		statuses = append(statuses, strings.TrimPrefix(p.GetStatus().String(), "STATUS_"))
	}
	slices.Sort(statuses)

	return progress{strings.Join(steps, ", "), turns, strings.Join(statuses, ", ")}, nil
}

// turnsOf returns the turns that a program has committed.
func (b bench) turnsOf(program string) (string, error) {
	state, err := b.pid().Get(b.ctx, new(emptypb.Empty))
	var turns []string
	for _, line := range state.GetLog() {
		if turn, isOwn := strings.CutSuffix(line, " by "+program); isOwn {
			turns = append(turns, turn)
		}
	}
	return strings.Join(turns, ", "), err
}

// reach waits for exactly this progress.
func reach(want progress) action {
	return func(b bench) error {
		return await(b.ctx, func() error {
			got, err := b.progress()
			if err == nil && got != want {
				return fmt.Errorf("the steps, turns and statuses are %q, want %q", got, want)
			}
			return err
		})
	}
}

func inOrder(actions ...action) action {
	return func(b bench) error {
		for _, act := range actions {
			if err := act(b); err != nil {
				return err
			}
		}
		return nil
	}
}

// at runs an action at the bench of a child.
func at(child string, act action) action {
	return func(b bench) error {
		b.key += " " + child
		return act(b)
	}
}

type orderOption func(*workshopv1.Order)

func prefixed(text string) orderOption { return func(o *workshopv1.Order) { o.Prefix = text } }

func large(o *workshopv1.Order) { o.Notes = workshop.LargeText() }

func orderOf(plan string, options ...orderOption) *workshopv1.Order {
	order := &workshopv1.Order{Plan: plan}
	for _, set := range options {
		set(order)
	}
	return order
}

func run(plan string, options ...orderOption) action {
	return func(b bench) error { return b.workflows().Run(b.ctx, orderOf(plan, options...)) }
}

func enqueue(plan string, options ...orderOption) action {
	return func(b bench) error { return b.workflows().Job(b.ctx, orderOf(plan, options...)) }
}

func runOnce(plan string) action {
	return func(b bench) error { return b.workflows().Once(b.ctx, orderOf(plan)) }
}

func schedule(plan string) action {
	return func(b bench) error {
		return cajun.Schedule(b.ctx, b.workflows().Run, orderOf(plan), cajun.Timer{Name: "start", After: workshop.Soon})
	}
}

func (b bench) ask(ctx context.Context, plan string) (*workshopv1.Text, error) {
	return b.workflows().Ask(cajun.WithIdempotencyKey(ctx, "ask-1"), orderOf(plan))
}

// ask makes a call with a fixed idempotency key. Its reply or its error must contain a text.
func ask(plan, want string) action {
	return func(b bench) error {
		ctx, giveUp := context.WithTimeout(b.ctx, patience)
		defer giveUp()
		reply, err := b.ask(ctx, plan)
		if got := fmt.Sprint(reply.GetText(), " ", err); !strings.Contains(got, want) {
			return fmt.Errorf("the call returns %q, want %q", got, want)
		}
		return nil
	}
}

// askAndLeave makes the same call, and leaves when the workflow has come this far.
func askAndLeave(plan string, until progress) action {
	return func(b bench) error {
		ctx, leave := context.WithCancel(b.ctx)
		called := make(chan error)
		go func() { called <- errorOf(b.ask(ctx, plan)) }()
		err := reach(until)(b)
		leave()
		if result := <-called; !errors.Is(result, context.Canceled) {
			return errors.Join(err, fmt.Errorf("the call has ended before its caller has left: %v", result))
		}
		return err
	}
}

func signal(name string) action {
	return func(b bench) error { return errorOf(b.pid().Signal(b.ctx, &workshopv1.Text{Text: name})) }
}

func cancel(b bench) error { return cajun.Cancel(b.ctx, b.workflows().Run) }

// stop cancels from a handler, so it does not wait behind earlier messages.
func stop(b bench) error { return errorOf(b.pid().Stop(b.ctx, new(emptypb.Empty))) }

func jam(b bench) error { return b.pid().Jam(b.ctx, new(emptypb.Empty)) }

func resend(b bench) error {
	for letter, err := range b.node.DeadLetters(b.ctx, workshopv1cajun.BenchKind) {
		if err != nil {
			return err
		}
		if letter.Key == b.key {
			return b.node.Resend(b.ctx, letter)
		}
	}
	return errors.New("the dead letter is missing")
}

// count makes a write-behind turn, which must return a number.
func count(want int64) action {
	return func(b bench) error {
		state, err := b.pid().Count(b.ctx, new(emptypb.Empty))
		if err == nil && state.GetCount() != want {
			return fmt.Errorf("the count is %d, want %d", state.GetCount(), want)
		}
		return err
	}
}

// describeBench describes the workflows of a bench with all their fields, also those that have not started or are dead letters.
func describeBench(b *strings.Builder, a wholeActor) {
	describeProcesses(b, a)
	for n, t := range a.Received {
		fmt.Fprintf(b, "  start %x: %s\n", n, compact(t))
	}
	for _, method := range []string{"JobPlain", "JobStrict"} {
		if q := a.Queue(method); q != nil {
			fmt.Fprintf(b, "  queue %s: %d in the front, %d in the backlog\n", method, len(q.First()), q.Backlog())
		}
	}
	for _, t := range a.dead {
		fmt.Fprintf(b, "  failed process: %s\n", compact(t))
	}
}
