package process

import (
	"errors"
	"math"
	"testing"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// waitingActor has processes that all wait at one step. It counts the calls of Read, which return err.
type waitingActor struct {
	Actor
	reads int
	err   error
}

func (a *waitingActor) Process(uint64) *statev1.StoredTask { return new(statev1.StoredTask) }
func (a *waitingActor) Step(uint64, string) *statev1.Step {
	return &statev1.Step{Kind: statev1.Step_KIND_WAIT, DueNanos: math.MaxInt64}
}

func (a *waitingActor) Read(conditions []CodeID, f func(int, any)) error {
	a.reads++
	for i := range conditions {
		f(i, nil)
	}
	return a.err
}

func TestUnmetConditionsShareOneRead(t *testing.T) {
	s := New(Config{Context: t.Context(), Method: func(string) *Method { return nil }})
	var numbers []uint64
	add := func(check Check) *Condition {
		numbers = append(numbers, uint64(len(numbers)+1))
		p := s.add("key", uint64(len(numbers)), nil, nil)
		c := &Condition{name: "wait", check: check, step: &Step{Run: &Run{Process: p}, Name: "wait"}}
		c.Register()
		return c
	}
	others := []*Condition{
		add(func(any) ([]byte, bool, error) { return nil, true, nil }),
		add(func(any) ([]byte, bool, error) { return nil, false, errors.New("it fails") }),
		add(func(any) ([]byte, bool, error) { panic("it panics") }),
	}
	var last *Condition
	for range 100 {
		last = add(func(any) ([]byte, bool, error) { return nil, false, nil })
	}

	a := new(waitingActor)
	unmet := s.findUnmet("key", a, numbers, 1)
	if !unmet[last] || unmet[others[0]] || unmet[others[1]] || unmet[others[2]] {
		t.Error("exactly the conditions that hold, fail or panic need a check of their own")
	}
	last.step.Run.Process.endWaits(a, 1, new(Ends), unmet)
	if a.reads != 1 {
		t.Errorf("the conditions have needed %d reads, want 1", a.reads)
	}

	a.err = errors.New("one has changed the state")
	if unmet := s.findUnmet("key", a, numbers, 1); unmet != nil {
		t.Error("answers count although the state has changed between them")
	}
}
