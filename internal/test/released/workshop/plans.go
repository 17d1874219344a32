package workshop

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/cajun-go/cajun"
	workshopv1 "github.com/cajun-go/cajun/internal/test/released/workshop/testdata/gen/workshop/v1"
)

// forAges is longer than any test will open the databases.
const forAges = 50 * 365 * 24 * time.Hour

// LargeText returns a text that does not fit into the row of a workflow.
func LargeText() string { return strings.Repeat("large ", 20_000) }

type (
	process = cajun.Process[*bench]
	// part is a piece of the code of a workflow.
	part = func(*process) error
)

// job is one run of a workflow.
type job struct {
	Workshop
	order *workshopv1.Order
}

func (w Workshop) run(p *process, order *workshopv1.Order) error {
	if notes := order.GetNotes(); notes != "" && notes != LargeText() {
		return damaged("the request")
	}
	return job{w, order}.plan()(p)
}

// plan returns the code of the workflow. In a broken workshop, a step whose name begins with "flaky" fails, one with "stuck" does not
// return, and one with "refused" has a final error. Nobody sends the signal "never".
func (j job) plan() part {
	step, turn := j.step, j.turn
	switch j.order.GetPlan() {
	case "quick":
		return inOrder(step("cut"), turn("close"))
	case "wait":
		return inOrder(step("cut"), turn("book"), wait("open"), step("ship"), turn("close"))
	case "panic at once":
		return inOrder(j.panics, step("cut"), turn("close"))
	case "panic later":
		return inOrder(step("cut"), turn("book"), j.panics, step("ship"), turn("close"))
	case "stuck at once":
		return inOrder(step("stuck"), turn("close"))
	case "stuck later":
		return inOrder(step("cut"), turn("book"), step("stuck"), step("ship"), turn("close"))
	case "flaky":
		return inOrder(step("cut"), turn("book"), step("flaky"), step("ship"), turn("close"))
	case "flaky turn":
		return inOrder(step("cut"), turn("flaky"), step("ship"))
	case "refused":
		return inOrder(step("cut"), turn("book"), step("refused"), step("ship"), turn("close"))
	case "sleep":
		return inOrder(step("cut"), sleep("rest", Soon), step("ship"))
	case "expiring":
		return inOrder(step("cut"), expire("never", Soon), step("ship"))
	case "expired":
		return inOrder(expire("half", time.Millisecond), step("cut"), wait("open"), step("ship"))
	case "large":
		return inOrder(j.largeStep, wait("open"), step("ship"))
	case "causes":
		return inOrder(j.causes, wait("open"), step("ship"))
	case "continue":
		return inOrder(step("cut"), turn("book"), j.continueAs("wait"))

	case "all":
		drill := inOrder(step("drill"), turn("book"), wait("open"), step("sand"))
		return inOrder(all("parts", 3, step("cut"), drill, step("flaky"), step("stuck"), step("paint")), step("ship"))
	case "all failed":
		drill := inOrder(undo(step("flaky undo")), step("drill"), turn("book"), wait("never"))
		return all("parts", 0, drill, inOrder(wait("half"), step("refused")))
	case "first":
		cut := inOrder(undo(step("undo cut")), step("cut"), wait("never"))
		return inOrder(first("race", 2, cut, sleep("ages", forAges), inOrder(step("drill"), wait("open"))), step("ship"))
	case "first decided":
		cut := inOrder(undo(step("flaky undo")), step("cut"), wait("never"))
		return inOrder(first("race", 1, cut, wait("half")), step("ship"))
	case "first over":
		return inOrder(first("race", 1, wait("open"), step("cut")), turn("book"), wait("half"), step("ship"))

	case "saga":
		undoCut := inOrder(wait("open"), step("undo cut"), turn("refund"))
		return inOrder(undo(undoCut), step("cut"), undo(step("undo drill")), step("drill"), wait("never"))
	case "saga refused":
		return inOrder(undo(step("flaky undo")), step("cut"), undo(step("undo drill")), step("drill"), step("refused"))
	case "parent":
		return inOrder(all("children", 0, await("done", "quick"), await("waiting", "wait")), step("ship"))
	case "saga parent":
		return inOrder(undo(step("undo cut")), step("cut"), await("child", "saga"))

	case "changed":
		fee := j.sinceChange("fee", step("fee"), inOrder())
		fax := j.sinceChange("no fax", inOrder(), step("fax"))
		return inOrder(step("cut"), wait("start"), fee, step("drill"), fax, step("sand"), wait("half"), step("paint"), wait("open"), step("ship"))

	// The upgrade steps of the changelog have rewritten these plans.
	case "goroutines":
		parts := []part{step("cut"), step("flaky"), inOrder(step("drill"), wait("open"), step("sand"))}
		if j.IsUnadapted {
			return inOrder(inGoroutines(parts...), step("ship"))
		}
		return inOrder(all("parts", 0, parts...), step("ship"))
	case "deferred":
		if j.IsUnadapted {
			return withDeferred(inOrder(step("cut"), wait("never")), step("flaky cleanup"))
		}
		return inOrder(undo(step("flaky cleanup")), step("cut"), wait("never"), step("flaky cleanup"))
	}
	return func(*process) error { return damaged("the name of the plan") }
}

// damaged returns the error of a workflow that has not got back what it has stored.
func damaged(what string) error { return cajun.Final(fmt.Errorf("%s is damaged", what)) }

var (
	errFailing = errors.New("failing on purpose")
	errRefused = errors.New("refused on purpose")
)

// attempt records an attempt of a step, and returns its fault.
func (j job) attempt(ctx context.Context, p *process, name, key string) error {
	a := Attempt{Bench: p.Key(), Step: j.order.GetPrefix() + name, Key: key, Outcome: Failed}
	fault, _, _ := strings.Cut(name, " ")
	switch {
	case j.IsBroken && fault == "flaky":
		j.Ledger.Add(a)
		return errFailing
	case j.IsBroken && fault == "refused":
		j.Ledger.Add(a)
		return cajun.Final(fmt.Errorf("%w: %w", errRefused, &net.AddrError{Err: "refusal", Addr: name}))
	case j.IsBroken && fault == "stuck":
		a.Outcome = Running
		j.Ledger.Add(a)
		<-ctx.Done()
		return ctx.Err()
	}

	a.Outcome = Done
	j.Ledger.Add(a)
	return nil
}

// step is a step whose result is a message.
func (j job) step(name string) part {
	return func(p *process) error {
		result, err := cajun.Step(p, name, func(ctx context.Context, key string) (*workshopv1.Text, error) {
			return &workshopv1.Text{Text: name}, j.attempt(ctx, p, name, key)
		})
		if err == nil && result.GetText() != name {
			return damaged("the result of " + name)
		}
		return err
	}
}

// turn adds its name to the log of the bench. Its result is a struct with an unexported field.
func (j job) turn(name string) part {
	type receipt struct{ name string }
	return func(p *process) error {
		result, err := cajun.Turn(p, name, func(_ context.Context, b *bench) (receipt, error) {
			b.note(j.order.GetPrefix() + name)
			if j.IsBroken && name == "flaky" {
				return receipt{}, errFailing
			}
			return receipt{name}, nil
		})
		if err == nil && result.name != name {
			return damaged("the result of " + name)
		}
		return err
	}
}

func (j job) largeStep(p *process) error {
	result, err := cajun.Step(p, "cut", func(ctx context.Context, key string) (string, error) {
		return LargeText(), j.attempt(ctx, p, "cut", key)
	})
	if err == nil && result != LargeText() {
		return damaged("the large result")
	}
	return err
}

// causes goes on after a final error, if that has its causes.
func (j job) causes(p *process) error {
	err := j.step("refused")(p)
	var cause *net.AddrError
	if !errors.Is(err, errRefused) || !errors.As(err, &cause) || cause.Addr != "refused" {
		return damaged("the error")
	}
	return nil
}

func (j job) panics(*process) error {
	if j.IsBroken {
		panic("panicking on purpose")
	}
	return nil
}

func (j job) continueAs(plan string) part {
	return func(p *process) error { return p.Continue(&workshopv1.Order{Plan: plan, Prefix: "next "}) }
}

// sinceChange chooses between the code after a deployment and that before it.
func (j job) sinceChange(name string, after, before part) part {
	return func(p *process) error {
		isNew := p.Version() >= 2
		if p.Version() == 0 && !j.IsOld {
			isNew = p.IsNew(name)
		}
		if isNew {
			return after(p)
		}
		return before(p)
	}
}

func inOrder(parts ...part) part {
	return func(p *process) error {
		for _, run := range parts {
			if err := run(p); err != nil {
				return err
			}
		}
		return nil
	}
}

func hasSignal(name string) func(*bench) (string, bool) {
	return func(b *bench) (string, bool) { return name, slices.Contains(b.state.GetSignals(), name) }
}

// wait waits for a signal.
func wait(signal string) part {
	return func(p *process) error {
		result, hasCome := cajun.Wait(p, signal, cajun.NoLimit, hasSignal(signal))
		if hasCome && result != signal {
			return damaged("the result of the wait")
		}
		return nil
	}
}

// expire is a wait that must time out.
func expire(signal string, after time.Duration) part {
	return func(p *process) error {
		if _, hasCome := cajun.Wait(p, signal, after, hasSignal(signal)); hasCome {
			return damaged("the timeout of the wait")
		}
		return nil
	}
}

func sleep(name string, d time.Duration) part {
	return func(p *process) error {
		p.Sleep(name, d)
		return nil
	}
}

func undo(compensation part) part {
	return func(p *process) error {
		p.Compensate(compensation)
		return nil
	}
}

func all(name string, limit int, branches ...part) part {
	return func(p *process) error { return cajun.All(p, name, limit, branches...) }
}

// first is a First that the branch with the index winner must win.
func first(name string, winner int, branches ...part) part {
	return func(p *process) error {
		index, err := cajun.First(p, name, branches...)
		if err == nil && index != winner {
			return damaged("the winner")
		}
		return err
	}
}

// await runs a plan in the bench whose key ends with the name.
func await(name, plan string) part {
	return func(p *process) error {
		reply, err := cajun.Await(p, name, WorkflowsOf(p, p.Key()+" "+name).Ask, &workshopv1.Order{Plan: plan})
		if err == nil && reply.GetText() == "" {
			return damaged("the reply of the child")
		}
		return err
	}
}

func inGoroutines(parts ...part) part {
	return func(p *process) error {
		var group errgroup.Group
		for _, run := range parts {
			group.Go(func() error { return run(p) })
		}
		return group.Wait()
	}
}

func withDeferred(body, deferred part) part {
	return func(p *process) (err error) {
		defer func() { err = errors.Join(err, deferred(p)) }()
		return body(p)
	}
}
