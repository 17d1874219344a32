package waitgraph

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file decides when the searches of a shard run.

const (
	// delay is the time from Plan to the search. Most waits have ended by then.
	delay = time.Second
	// requestTimeout bounds one request. It outlasts the failover of the actor's node.
	requestTimeout = 30 * time.Second
	// maxPlanned bounds the searches of a shard that have yet to run. Further ones are left to the next question of their Await.
	maxPlanned = 4096
)

// Config describes a shard to its Detector.
type Config struct {
	// Kind is the identity of the kind.
	Kind string
	// Context ends when the node loses the shard.
	Context context.Context
	// Go runs a goroutine that the node waits for.
	Go func(func())
	// Ask brings an encoded request to an actor, and returns the reply.
	Ask    func(ctx context.Context, to rpc.ActorID, task link.TaskKind, request []byte) (*statev1.DeadList, *rpc.Failure)
	Logger *slog.Logger
	// LogsKeys is true if log lines may contain the keys of actors.
	LogsKeys bool
}

// Detector runs the searches of a shard, one at a time. It has a goroutine only while searches are planned.
type Detector struct {
	config Config

	mu sync.Mutex
	// planned has the processes whose searches have yet to begin, in the order of their times in due.
	planned   []suspect
	due       map[suspect]time.Time
	isRunning bool
}

// suspect is a process of the shard.
type suspect struct {
	key    string
	number uint64
}

// NewDetector returns the Detector of a shard.
func NewDetector(c Config) *Detector { return &Detector{config: c} }

// Plan starts a search from a process soon, unless one is planned already. It does not block.
func (d *Detector) Plan(key string, number uint64) {
	d.mu.Lock()
	defer d.mu.Unlock()
	s := suspect{key, number}
	if _, isPlanned := d.due[s]; isPlanned || len(d.planned) == maxPlanned {
		return
	}

	if !d.isRunning {
		d.isRunning = true
		d.due = make(map[suspect]time.Time)
		d.config.Go(d.run)
	}
	d.planned = append(d.planned, s)
	d.due[s] = time.Now().Add(delay)
}

// run makes the planned searches, until none is left or the node has lost the shard.
func (d *Detector) run() {
	for {
		due, ok := d.nextTime()
		if !ok {
			return
		}
		select {
		case <-time.After(time.Until(due)):
		case <-d.config.Context.Done():
			return
		}
		d.report(d.searchFrom(d.take()))
	}
}

// nextTime returns the time of the next search. If there is none, the goroutine has to end.
func (d *Detector) nextTime() (_ time.Time, ok bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if len(d.planned) == 0 {
		d.planned = nil
		d.due = nil
		d.isRunning = false
		return time.Time{}, false
	}
	return d.due[d.planned[0]], true
}

// take removes the next search from the plan. So a change during that search plans another one.
func (d *Detector) take() suspect {
	d.mu.Lock()
	defer d.mu.Unlock()
	s := d.planned[0]
	d.planned = d.planned[1:]
	delete(d.due, s)
	return s
}

// searchFrom breaks the deadlock that a process waits for, if there is one.
func (d *Detector) searchFrom(s suspect) error {
	ctx := d.config.Context
	root, err := findDeadlock(ctx, d.read, &linkv1.ProcessWait{Kind: d.config.Kind, Key: s.key, Process: s.number})
	if root == nil {
		return err
	}

	victim, cycle := chooseVictim(root)
	if victim == nil {
		d.warn(`workflows are in a deadlock, and all of them have begun; end one with "cajun processes cancel", `+
			`which runs compensations only with --compensate`, cycle)
		return nil
	}

	wait := victim.GetWait()
	to := rpc.ActorID{Kind: wait.GetKind(), Key: wait.GetKey()}
	if wait.GetIsPostponed() {
		to = rpc.ActorID{Kind: wait.GetAwaiter().GetKind(), Key: wait.GetAwaiter().GetKey()}
	}
	reply, err := d.ask(ctx, to, link.TaskBreakDeadlock, victim)
	if reply.GetFound() {
		d.warn("processes were in a deadlock; the first one of the cycle had not begun, and was removed", cycle)
	}
	return err
}

// read implements readFunc.
func (d *Detector) read(ctx context.Context, wait *linkv1.ProcessWait) (*linkv1.BlockedProcess, error) {
	reply, err := d.ask(ctx, rpc.ActorID{Kind: wait.GetKind(), Key: wait.GetKey()}, link.TaskReadWaits, wait)
	if err != nil {
		return nil, err
	}
	answer := new(linkv1.BlockedProcess)
	return answer, proto.Unmarshal(reply.GetAnswer(), answer)
}

// ask sends a request to an actor.
func (d *Detector) ask(ctx context.Context, to rpc.ActorID, task link.TaskKind, request proto.Message) (*statev1.DeadList, error) {
	encoded, err := proto.Marshal(request)
	if err != nil {
		return nil, err
	}

	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	reply, fail := d.config.Ask(ctx, to, task, encoded)
	return reply, fail.Err()
}

// report logs why a search has not come to its end. An outage is no news.
func (d *Detector) report(err error) {
	switch {
	case errors.Is(err, errTooLarge):
		d.config.Logger.Warn(`too many processes wait for each other to check them for a deadlock; see "cajun processes"`, "kind", d.config.Kind)
	case err != nil:
		d.config.Logger.Debug("a search for a deadlock of processes has failed", "kind", d.config.Kind, "code", connect.CodeOf(err))
	}
}

// warn logs a deadlock.
func (d *Detector) warn(text string, cycle []*node) {
	nameOf := (*node).nameWithoutKey
	if d.config.LogsKeys {
		nameOf = (*node).name
	}
	d.config.Logger.Warn(text, "kind", d.config.Kind, "cycle", describeCycle(cycle, nameOf))
}
