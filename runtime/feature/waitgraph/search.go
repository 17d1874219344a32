package waitgraph

import (
	"context"
	"errors"

	"google.golang.org/protobuf/proto"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
)

// This file follows the waits of a process.

const (
	// maxQuestions bounds the requests of one pass of a search, and maxEdges the edges in their answers.
	maxQuestions = 4096
	maxEdges     = 1 << 18
)

// errTooLarge ends a search that has reached one of these bounds.
var errTooLarge = errors.New("too many processes wait for each other")

// readFunc asks the actor of a process what that waits for.
type readFunc func(context.Context, *linkv1.ProcessWait) (*linkv1.BlockedProcess, error)

// nodeID identifies a process. The postponed children of a method have the number 0, so they share a node.
type nodeID struct {
	kind, key, method string
	number            uint64
}

// node is a process that waits for others.
type node struct {
	id nodeID
	// seen is the answer of its actor.
	seen *linkv1.BlockedProcess
	// next has the node for each of the waits in seen.
	next []*node
}

// question is a request of the first pass, with its answer.
type question struct {
	wait   *linkv1.ProcessWait
	answer *linkv1.BlockedProcess
}

// search collects the part of the graph that one process can reach.
type search struct {
	read      readFunc
	nodes     map[nodeID]*node
	byNumber  map[nodeID]*node // without the method, which the edges to holders lack
	questions []question
	edges     int
}

// findDeadlock returns the node of a process if that is deadlocked, and otherwise nil.
func findDeadlock(ctx context.Context, read readFunc, start *linkv1.ProcessWait) (*node, error) {
	s := &search{read: read, nodes: make(map[nodeID]*node), byNumber: make(map[nodeID]*node)}
	root, err := s.visit(ctx, start)
	if root == nil {
		return nil, err
	}

	for _, q := range s.questions {
		answer, err := read(ctx, q.wait)
		if err != nil || !proto.Equal(answer, q.answer) {
			return nil, err
		}
	}
	return root, nil
}

// visit returns the node that a wait leads to, after it has visited all that this waits for. It returns nil if one of them can go on.
func (s *search) visit(ctx context.Context, wait *linkv1.ProcessWait) (*node, error) {
	if known := s.byNumber[nodeID{kind: wait.GetKind(), key: wait.GetKey(), number: wait.GetProcess()}]; known != nil {
		return known, nil
	}
	if len(s.questions) == maxQuestions || s.edges > maxEdges {
		return nil, errTooLarge
	}

	answer, err := s.read(ctx, wait)
	if err != nil || len(answer.GetWaits()) == 0 {
		return nil, err
	}
	s.questions = append(s.questions, question{wait, answer})
	s.edges += len(answer.GetWaits())

	id := nodeID{wait.GetKind(), wait.GetKey(), answer.GetMethod(), answer.GetProcess()}
	if known := s.nodes[id]; known != nil {
		return known, nil
	}
	n := &node{id: id, seen: answer}
	s.nodes[id] = n
	if id.number != 0 {
		s.byNumber[nodeID{kind: id.kind, key: id.key, number: id.number}] = n
	}

	for _, further := range answer.GetWaits() {
		next, err := s.visit(ctx, further)
		if next == nil {
			return nil, err
		}
		n.next = append(n.next, next)
	}
	return n, nil
}
