package importer

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"maps"
	"slices"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/bulk/spool"
)

// This file asks the cluster what steps would do, and writes those that it has to do into the plan.

const (
	// checksInFlight is the most requests of a check at once.
	checksInFlight = 4
	// maxWaits is the most actors that get a unique value from another actor of the same import, and about the most that are tried again.
	maxWaits = 100_000
)

// planner writes a plan.
type planner struct {
	*Import
	preview       *Preview
	actors, parts *spool.Writer
	// values has the unique values of the plan, with their lines.
	values *spool.Sorter
	// waits has the actors whose unique value another actor still has.
	waits map[actor]wait

	// next is the batch that is being filled, and sent has the earlier ones in their order.
	next *check
	sent []*check
}

type wait struct {
	line   int64
	holder actor
	reason string
}

// check is a batch of steps, with what is done with the answer of each.
type check struct {
	request     adminv1.CheckImportRequest
	then        []func(*adminv1.CheckedActor) error
	rows, bytes int

	cancel  context.CancelFunc
	ended   chan struct{}
	answers []*adminv1.CheckedActor
	err     error
}

func newPlanner(m *Import, root string) (p *planner, err error) {
	p = &planner{Import: m, preview: &m.head.Preview, values: spool.NewSorter(root), waits: make(map[actor]wait), next: new(check)}
	// An earlier import keeps its plan until this one begins, because this may be a mere preview.
	p.actors, err = spool.Create(m.folder.path(actorsFile + nextSuffix))
	if err != nil {
		return nil, err
	}
	p.parts, err = spool.Create(m.folder.path(partsFile + nextSuffix))
	if err != nil {
		return nil, errors.Join(err, p.actors.Close())
	}
	return p, nil
}

// close ends the requests, and closes the files after an error.
func (p *planner) close() {
	for _, c := range p.sent {
		c.cancel()
		<-c.ended
	}
	_, _, _ = p.values.Close(), p.actors.Close(), p.parts.Close()
}

// ask checks a step. It calls then later, in the order of the steps and in the goroutine of the planner.
func (p *planner) ask(ctx context.Context, a actor, step *statev1.ImportStep, size int, then func(*adminv1.CheckedActor) error) error {
	size += len(a.kind) + len(a.key) + rowOverhead
	if c := p.next; len(c.then) == batchActors || (len(c.then) > 0 && (c.rows+len(step.GetRows()) > 4*p.stepRows || c.bytes+size > p.stepBytes)) {
		if err := p.flush(ctx, checksInFlight); err != nil {
			return err
		}
	}
	c := p.next
	c.request.Actors = append(c.request.Actors, &adminv1.ActorSteps{Kind: a.kind, Key: a.key, Steps: []*statev1.ImportStep{step}})
	c.then, c.rows, c.bytes = append(c.then, then), c.rows+len(step.GetRows()), c.bytes+size
	return nil
}

// flush sends the next batch, and handles the earliest ones until at most some are left.
func (p *planner) flush(ctx context.Context, left int) error {
	if c := p.next; len(c.then) > 0 {
		own, cancel := context.WithCancel(ctx)
		c.cancel, c.ended, p.sent, p.next = cancel, make(chan struct{}), append(p.sent, c), new(check)
		go c.run(own, &p.client)
	}
	for len(p.sent) > left {
		c := p.sent[0]
		<-c.ended
		c.cancel()
		p.sent = slices.Delete(p.sent, 0, 1)
		if c.err != nil {
			return c.err
		}
		for i, then := range c.then {
			if err := then(c.answers[i]); err != nil {
				return err
			}
		}
	}
	return nil
}

func (c *check) run(ctx context.Context, through *client) {
	defer close(c.ended)
	for rest := c.request.GetActors(); len(rest) > 0; rest = c.request.GetActors()[len(c.answers):] {
		reply, err := ask(ctx, through, through.service.CheckImport, &adminv1.CheckImportRequest{Actors: rest})
		if n := len(reply.GetActors()); err == nil && (n == 0 || n > len(rest)) {
			err = errBadAnswer
		}
		c.err = err
		if err != nil {
			return
		}
		c.answers = append(c.answers, reply.GetActors()...)
	}
}

// addRow adds a row to the last step of an actor. If that is full, its rows become a part first.
func (p *planner) addRow(last *planned, row *statev1.ImportedRow, line int64) error {
	if len(last.step.GetRows()) > 0 && p.isFull(len(last.step.GetRows()), last.size, sizeOf(row)) {
		if err := p.addPart(last); err != nil {
			return err
		}
	}
	last.add(row, line)
	return nil
}

// addPart moves the rows of the last step of an actor into a part.
func (p *planner) addPart(last *planned) error {
	if last.step.GetStaged() == 0 {
		last.parts = p.parts.Offset()
	}
	part := planned{actor: last.actor, lines: last.lines, size: last.size, step: &statev1.ImportStep{Rows: last.step.GetRows()}}
	last.step.Staged++
	last.step.Rows = nil
	last.lines = nil
	last.size = 0
	return part.writeTo(p.parts)
}

func (p *planner) addActor(last *planned) error {
	p.head.Planned++
	return last.writeTo(p.actors)
}

// shows reports whether anybody sees the change that is the n-th of its sort.
func (p *planner) shows(n int64) bool { return n <= maxExamples || p.options.Changes != nil }

// show passes on the change that is the n-th of its sort.
func (p *planner) show(n int64, c Change) error {
	if n <= maxExamples {
		example := c
		example.Fields = shortened(c.Fields)
		p.preview.Examples = append(p.preview.Examples, example)
	}
	if p.options.Changes == nil {
		return nil
	}
	return p.options.Changes(c)
}

// judgeRefusal notes the refusal of a step. The import may take a unique value from its holder first, if it overwrites.
func (p *planner) judgeRefusal(a actor, line int64, checked *adminv1.CheckedActor) {
	switch holder := checked.GetTakenBy(); {
	case checked.GetRefusal() == "":
	case holder != "" && (p.options.Replace || p.options.Update) && len(p.waits) < maxWaits:
		p.waits[a] = wait{line, actor{a.kind, holder}, checked.GetRefusal()}
	default:
		p.preview.refuse(line, a, "%s", checked.GetRefusal())
	}
}

// addValues notes the unique values that an actor gets. knows may leave out indexes.
func (p *planner) addValues(k *kind, a actor, line int64, encoded []byte, knows func(index string) bool) error {
	if k.uniques == nil {
		return nil
	}
	for _, e := range k.uniques(a.key, encoded) {
		if knows != nil && !knows(e.Index) {
			continue
		}
		key := append(appendName(nil, a.kind, k.declared.Indexes[e.Index]), e.Value...)
		if err := p.values.Add(key, append(binary.AppendUvarint(nil, uint64(line)), a.key...)); err != nil {
			return err
		}
	}
	return nil
}

// finish handles the last answers, and checks the unique values of all actors together.
func (p *planner) finish(ctx context.Context) error {
	if err := p.flush(ctx, 0); err != nil {
		return err
	}
	if err := errors.Join(p.actors.Close(), p.parts.Close(), p.values.Sort(ctx)); err != nil {
		return err
	}
	var previous []byte
	var first int64
	err := eachSorted(p.values, func(key, value []byte) error {
		in := numbers{rest: value}
		if line := in.next(); !bytes.Equal(key, previous) {
			previous = append(previous[:0], key...)
			first = line
		} else {
			name, _ := splitName(key)
			index := actorOf(name)
			p.preview.refuse(line, actor{index.kind, string(in.rest)}, "line %d has the same value of %s, which is unique", first, index.key)
		}
		return nil
	})
	if err != nil {
		return err
	}
	return p.judgeWaits()
}

// judgeWaits refuses the actors whose unique values never become free.
func (p *planner) judgeWaits() error {
	plan, err := p.folder.openCursor(actorsFile + nextSuffix)
	if err != nil {
		return err
	}
	defer plan.Close()
	waiting := slices.SortedFunc(maps.Keys(p.waits), func(a, b actor) int {
		return bytes.Compare(append(p.waits[a].holder.name(), a.key...), append(p.waits[b].holder.name(), b.key...))
	})
	visited := make(map[actor]int)
	for i, a := range waiting {
		w := p.waits[a]
		if isPlanned, err := plan.has(w.holder.name()); err != nil {
			return err
		} else if !isPlanned {
			p.preview.refuse(w.line, a, "%s", w.reason)
		}
		for visited[a] == 0 && p.waits[a].reason != "" {
			visited[a], a = i+1, p.waits[a].holder
		}
		if w := p.waits[a]; visited[a] == i+1 {
			p.preview.refuse(w.line, a, "it exchanges a unique value with %s, so neither can be written first: give one of them another value "+
				"before this import, with --update", w.holder)
		}
	}
	return nil
}
