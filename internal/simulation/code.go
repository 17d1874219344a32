package simulation

import (
	"context"
	"encoding/base32"
	"encoding/binary"
	"errors"
	"fmt"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/seam"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/engine"
)

// This file makes a node a seam.Seam. It has the points around the code of the program.

// failsEssence is that of the event for an error of the code.
const failsEssence = "fails"

var errDead = errors.New("the node was killed")

// Session implements seam.Seam. The same seed gives the same actors to the same nodes.
func (n *node) Session() string {
	random := n.run.random("session of " + n.name)
	id := binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(nil, random.Uint64()), random.Uint64())
	return strings.ToLower(base32.StdEncoding.WithPadding(base32.NoPadding).EncodeToString(id))
}

// Jitter implements seam.Seam.
func (n *node) Jitter(kind, key string) float64 {
	return float64(n.run.lag("retry of "+n.name+" at "+actorName(kind, key), 2*time.Second)-time.Second) / float64(time.Second)
}

// Run implements seam.Seam.
func (n *node) Run(ctx context.Context, c seam.Code, run func(context.Context) error) error {
	if isOwnKind(c.Kind) {
		return run(ctx)
	}
	defer n.run.work()()
	before := ""
	after := "." + c.Name
	text := actorName(c.Kind, c.Key) + "." + c.Name + show(c.Request)
	if call, _ := cajun.CallFrom(ctx); call.Ticks > 1 {
		text += fmt.Sprintf(" for %d due times of its timer", call.Ticks)
	} else if call.Repeat && c.Sort == seam.Handler {
		text += ", retried by its caller"
	}
	begins := offer{main: []faults.Kind{delay}, others: []faults.Kind{faults.Partition, faults.Pause}}
	ends := offer{main: []faults.Kind{evict, faults.Kill}, others: []faults.Kind{faults.Partition, faults.Lose}}
	end := " returns"
	switch c.Sort {
	case seam.Turn:
		before, after, text = "turn ", " "+escape(c.Name), "turn "+actorName(c.Kind, c.Key)+" "+c.Name
	case seam.Step:
		before, after, text = "step ", " "+escape(c.Name), "step "+actorName(c.Kind, c.Key)+" "+c.Name
		begins = offer{main: []faults.Kind{delay, faults.Pause}, others: []faults.Kind{faults.Kill, faults.Close}}
		ends = offer{main: []faults.Kind{faults.Kill}}
		end = " ends"
	}
	p := actorPoint(before, c.Kind, c.Key, after)
	if c.Sort != seam.Handler {
		p.outline = actorPoint(before, c.Kind, c.Key, " *").shape
	}
	n.awaitResume()
	if c.WriteBehind != nil {
		n.noteWriteBehind(c)
		n.mayLoseUnstored(c.Kind, c.Key, c.Name)
	}
	n.reach(p.followedBy(" begins"), begins, true)
	n.awaitResume()
	if n.isDead.Load() {
		return errDead
	}
	n.log(text, p.shape)
	err := n.watch(ctx, before+actorName(c.Kind, c.Key)+after, c.Sort == seam.Step, run)
	switch {
	case c.Sort == seam.Handler && rpc.Keeps(err):
		n.log(actorName(c.Kind, c.Key)+after+" fails, and keeps its changes: "+err.Error(), failsEssence)
	case err != nil:
		n.log(before+actorName(c.Kind, c.Key)+after+" fails: "+err.Error(), failsEssence)
	}
	if n.reach(p.followedBy(end), ends, true) == evict {
		n.passivate(c.Kind, c.Key)
	}
	if c.Sort != seam.Handler { // a final error is a result, too
		n.run.noteStep(actorName(c.Kind, c.Key), p.followedBy(end))
	}
	return err
}

// noteStep notes that the next commit of an actor has the result of the step or turn that has ended at a point.
func (r *Run) noteStep(actor string, end point) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.unstored[actor] = r.counts[end.shape]
}

// running is code of the program that runs with a deadline.
type running struct {
	node     *node
	name     string
	deadline time.Time
	// mayBeSilent is true for a step, which may take until its deadline without any event.
	mayBeSilent bool
}

// watch runs code where watchSilence sees it.
func (n *node) watch(ctx context.Context, name string, isStep bool, run func(context.Context) error) error {
	if deadline, ok := ctx.Deadline(); ok {
		r := n.run
		code := &running{n, name, deadline, isStep}
		r.mu.Lock()
		r.running[code] = true
		r.mu.Unlock()
		defer func() {
			r.mu.Lock()
			defer r.mu.Unlock()
			delete(r.running, code)
			if isStep {
				r.latest = time.Now()
				r.noteNews()
			}
		}()
	}
	return run(withOrigin(ctx, &n.origin))
}

// Send implements seam.Seam. A delay lets the messages of other senders, and those to other receivers, overtake this one.
func (n *node) Send(kind, key, method string) {
	if isOwnKind(kind) || method == "" {
		return
	}
	p := actorPoint("message to ", kind, key, "."+escape(method))
	defer n.run.work()()
	time.Sleep(n.run.lag(p.name, time.Millisecond))
	n.reach(p, offer{main: []faults.Kind{delay}}, true)
}

// Transacted implements seam.Seam.
func (n *node) Transacted(ctx context.Context) {
	if o := n.run.originOf(ctx); !actor.IsInside(ctx) {
		name := escape(o.name) + " has called Atomically"
		o.mayCrash(point{name: name, shape: name})
	}
}

// Undo implements seam.Seam.
func (n *node) Undo(kind, key string) {
	if !isOwnKind(kind) {
		n.log(actorName(kind, key)+" is rolled back", "undone")
	}
}

// LacksVersion implements seam.Seam.
func (n *node) LacksVersion(kind, key, method string, version uint32) {
	r := n.run
	text := fmt.Sprintf("%s.%s waits, because the node lacks its version %d", actorName(r.nameOfKind(kind), key), method, version)

	r.mu.Lock()
	defer r.mu.Unlock()
	if n.isDead.Load() || n.lacking[text] {
		return
	}
	n.lacking[text] = true
	r.note(line{who: n.name, text: text, essence: "lacks a version"})
	r.rollForward()
}

// Remember implements seam.Seam.
func (n *node) Remember(key any, compute func() ([]byte, error)) ([]byte, error) {
	if known, ok := n.run.memory.Load(key); ok {
		return known.([]byte), nil
	}
	value, err := compute()
	if err == nil {
		n.run.memory.Store(key, value)
	}
	return value, err
}

type actorID struct{ kind, key string }

// watchSpawns returns a host that notes the actors that enter memory.
func (n *node) watchSpawns(h engine.Host) engine.Host {
	spawn := h.Spawn
	if spawn == nil || isOwnKind(h.Kind.Name) {
		return h
	}
	h.Spawn = func(self engine.Self, stored proto.Message) (any, error) {
		n.run.mu.Lock()
		n.selves[actorID{self.Kind(), self.Key()}] = self
		n.run.mu.Unlock()
		text := actorName(self.Kind(), self.Key()) + " is activated"
		if stored != nil {
			text += " with " + show(stored)
		}
		n.log(text, "enters "+self.Kind())
		return spawn(self, stored)
	}
	return h
}

// passivate lets an actor leave memory after its turn.
func (n *node) passivate(kind, key string) {
	n.run.mu.Lock()
	self, ok := n.selves[actorID{kind, key}]
	n.run.mu.Unlock()
	if ok {
		self.Passivate()
	}
}

// passivateAll lets the actors of all nodes leave memory, so that they end their goroutines.
func (r *Run) passivateAll() {
	var all []engine.Self
	r.mu.Lock()
	for _, n := range r.nodes {
		for _, self := range n.selves {
			all = append(all, self)
		}
	}
	r.mu.Unlock()
	for _, self := range all {
		self.Passivate()
	}
	time.Sleep(restTime)
}
