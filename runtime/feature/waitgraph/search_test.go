package waitgraph

import (
	"context"
	"errors"
	"testing"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
)

// graph has the processes that each one waits for. Those with even numbers wait for their turn.
type graph map[uint64][]uint64

func waitFor(number uint64) *linkv1.ProcessWait {
	return &linkv1.ProcessWait{Kind: "k", Key: "a", Process: number, BeganNanos: int64(number)}
}

func (g graph) read(_ context.Context, wait *linkv1.ProcessWait) (*linkv1.BlockedProcess, error) {
	answer := &linkv1.BlockedProcess{Process: wait.GetProcess(), Method: "M", IsQueued: wait.GetProcess()%2 == 0}
	for _, next := range g[wait.GetProcess()] {
		answer.Waits = append(answer.Waits, waitFor(next))
	}
	return answer, nil
}

func TestEachSearchChoosesTheSameVictim(t *testing.T) {
	// The cycle of 7 and 8 only waits for the knot from 1 to 4.
	g := graph{1: {2}, 2: {3}, 3: {4, 2}, 4: {1}, 7: {8, 1}, 8: {7}}
	for start := range g {
		root, err := findDeadlock(t.Context(), g.read, waitFor(start))
		if root == nil {
			t.Fatalf("the search from %d has found nothing: %v", start, err)
		}
		victim, _ := chooseVictim(root)
		if got := victim.GetSeen().GetProcess(); got != 4 {
			t.Errorf("the search from %d has chosen %d", start, got)
		}
	}
}

func TestEdgesOfDifferentMomentsAreNoDeadlock(t *testing.T) {
	g := graph{1: {2}}
	read := func(ctx context.Context, wait *linkv1.ProcessWait) (*linkv1.BlockedProcess, error) {
		answer, err := g.read(ctx, wait)
		g = graph{1: {3}, 2: {1}}
		return answer, err
	}
	if root, err := findDeadlock(t.Context(), read, waitFor(1)); root != nil || err != nil {
		t.Errorf("the search has found %v, %v", root, err)
	}
}

func TestActorWithoutAnswerIsNoDeadlock(t *testing.T) {
	g := graph{1: {2, 3}, 2: {1}, 3: {1}}
	refusal := errors.New("the node does not know this task")
	read := func(ctx context.Context, wait *linkv1.ProcessWait) (*linkv1.BlockedProcess, error) {
		if wait.GetProcess() == 3 {
			return nil, refusal
		}
		return g.read(ctx, wait)
	}
	if root, err := findDeadlock(t.Context(), read, waitFor(1)); root != nil || err != refusal {
		t.Errorf("the search has found %v, %v", root, err)
	}
}

func TestSearchIsBounded(t *testing.T) {
	requests := 0
	endless := func(ctx context.Context, wait *linkv1.ProcessWait) (*linkv1.BlockedProcess, error) {
		requests++
		return graph{wait.GetProcess(): {wait.GetProcess() + 1}}.read(ctx, wait)
	}
	if _, err := findDeadlock(t.Context(), endless, waitFor(1)); err != errTooLarge || requests != maxQuestions {
		t.Errorf("after %d requests, the error is %v", requests, err)
	}
}
