package exportfile

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// This file reads the lines of stored work and of idempotency keys.

const thatLack = " that would run wrongly without what the file lacks"

// valueOf decodes the value of a line whose type belongs to the engine.
func valueOf(l *line, into proto.Message) (err error) {
	switch {
	case (l.Value == nil) == (l.Encoded == nil):
		return errors.New(`it needs either "value" or "base64"`)
	case l.Value != nil:
		err = fromJSON(l.Value, into)
	default:
		err = decode(l.Encoded, into)
	}
	if err != nil {
		return fmt.Errorf("the value is no %s: %w", into.ProtoReflect().Descriptor().FullName(), err)
	}
	return nil
}

// task returns the value of a line.
func (r *Reader) task(l *line) (*statev1.StoredTask, error) {
	t := new(statev1.StoredTask)
	if err := valueOf(l, t); err != nil {
		return nil, err
	}
	journal.UpgradeTask(t)

	isStep := l.Type == stepLine || l.Type == resultLine
	isQueue := l.Type == "queue"
	to := t.GetMessage().GetAudience()
	switch {
	case isStep != (t.GetStep() != nil), isQueue != (t.GetQueue() != nil), (l.Type == "ended_process") != (t.GetPast() != nil),
		(l.Type == resultLine) != (t.GetResult().GetNumber() != 0), t.GetIsPaused() && l.Type != "timer",
		!isStep && !isQueue && t.GetMessage() == nil, t.GetHold() != nil, t.GetIsHeld(), to != nil && l.Type != "sent":
		return nil, fmt.Errorf("the value does not fit the type %q", l.Type)
	case to.GetCollection() != 0 || len(to.GetSpans()) > 0:
		return nil, errors.New("the receivers of a broadcast must be a list of keys")
	}
	return t, nil
}

// passBeside checks the place of a row beside the record.
func (r *Reader) passBeside(name string) error {
	if len(name) > state.MaxNameBytes {
		return fmt.Errorf("the name has more than %d bytes", state.MaxNameBytes)
	}
	if name <= r.actor.beside {
		return errOrder
	}
	r.actor.beside = name
	r.actor.step = ""
	r.actor.process = 0
	return nil
}

// giveBeside gives a row beside the record. It applies the checks of the owner, so that no import stops in the middle.
func (r *Reader) giveBeside(item Item, name string, value []byte) error {
	if _, err := journal.ReadImported(name, value); err != nil {
		return err
	}
	item.Row = &statev1.ImportedRow{Key: []byte(name), Value: value}
	r.give(item)
	return nil
}

func (r *Reader) readTask(l *line) error {
	of, found := findType(func(of taskType) bool { return of.name == l.Type })
	if !found {
		return fmt.Errorf("the type %q is unknown", cut(l.Type))
	}
	t, err := r.task(l)
	if err != nil {
		return err
	}
	if of.stored == journal.Timer {
		journal.UpgradeTimer(t)
	}
	if of.isNamed() != (l.Number == 0) || (!of.isNamed() && l.Name != "") {
		return errors.New("timers, queues and results have a name, and other work has a number above 0")
	}
	if err := r.passBeside(journal.RowOfTask(of.stored, l.Number, l.Name, nil)); err != nil {
		return err
	}
	if of.name == resultLine {
		return r.readResult(l, t)
	}
	isLeftOut := len(l.Lacks) > 0 && of.stored != journal.EndedProcess
	if of.stored == journal.Process || of.stored == journal.DeadLetter {
		r.actor.process = l.Number
		r.actor.skipsSteps = isLeftOut
	}
	if isLeftOut {
		r.leaveOut(of.plural + thatLack)
		return nil
	}
	if err := r.closeGaps(l.Name, t.GetQueue()); err != nil {
		return err
	}
	isGivenUp := of.stored == journal.DeadLetter && t.GetRetry().GetRetryNanos() == 0
	encoded, err := r.complete(l, t, !isGivenUp && t.GetPast() == nil)
	if errors.Is(err, errMisread) {
		r.actor.skipsSteps = true
		return r.omitMisread(of.plural, t.GetMessage().GetMethod(), err)
	} else if err != nil {
		return err
	}
	if of.stored == journal.Process && t.GetMessage().GetMethod() == noticeMethod {
		of.sort = Message
	}
	r.noteIDs(of.sort)
	return r.giveBeside(Item{Sort: of.sort, Task: t, Stored: of.stored}, journal.RowOfTask(of.stored, l.Number, l.Name, t.GetMessage()), encoded)
}

// readResult gives the result of a process. That keeps its method from running again, so only a reply that cannot be imported is left out.
func (r *Reader) readResult(l *line, t *statev1.StoredTask) (err error) {
	end := t.GetStep()
	part := declared.Replies(l.Name)
	isLost := len(l.Lacks) > 0 && end.GetFailure() == nil
	var to protoreflect.MessageDescriptor
	if method := r.actor.method(l.Name); method != nil && (l.Reply != nil || len(end.GetValue()) > 0) {
		to = method.Output()
		isLost = isLost || r.actor.compare(part, to) != nil
	}

	switch {
	case isLost:
		r.leaveOut("replies of ended processes that the file lacks, or that the program would misread")
		end.Value = nil
		t.Result.LacksReply = true
	case l.Reply != nil:
		end.Value, _, err = convert(l.Reply, end.GetValue(), r.actor.message(part), to)
		if err != nil {
			return err
		}
	}

	encoded, err := encode(t)
	if err != nil {
		return err
	}
	return r.giveBeside(Item{Sort: Other}, journal.RowOfTask(journal.Step, journal.ResultsNumber, l.Name, nil), encoded)
}

// closeGaps lets the row of a queue follow the elements that have moved up. q may be nil.
func (r *Reader) closeGaps(method string, q *statev1.Queue) error {
	gaps := r.actor.gaps[collection.BacklogOf(method)]
	switch {
	case q == nil:
	case q.GetTaken() > q.GetAdded() || gaps > q.GetAdded()-q.GetTaken():
		return errors.New("the positions of the queue do not fit its elements")
	case gaps > 0 && len(q.GetRemovedTimers()) > 0:
		return errors.New("the queue drops the calls of a timer by their positions, and the file lacks some elements: export with --hidden")
	case gaps > 0:
		q.Added = q.GetAdded() - gaps
		q.LastTick = 0
		q.TicksKnown = 0
		q.TickFilter = 0
	}
	return nil
}

func (r *Reader) readStep(l *line) error {
	a := &r.actor
	t, err := r.task(l)
	if err != nil {
		return err
	}
	name := journal.RowOfTask(journal.Step, l.Number, l.Name, nil)
	switch {
	case l.Number == 0 || l.Number != a.process:
		return errors.New("the step does not follow the line of its process")
	case l.Name == "" || len(name) > state.MaxNameBytes:
		return fmt.Errorf("the name of the step is empty, or has more than %d bytes", state.MaxNameBytes-(len(name)-len(l.Name)))
	case name <= a.step:
		return errOrder
	case len(l.Lacks) > 0 && !a.skipsSteps:
		return errors.New("the step lacks something, and the line of its process does not say so")
	}
	a.step = name
	if a.skipsSteps {
		return nil
	}
	encoded, err := r.complete(l, t, false)
	if err == nil {
		err = r.giveBeside(Item{Sort: Step}, name, encoded)
	}
	return err
}

// complete gives a task its request and the names of the target, and encodes it. runs is false if the task waits for nothing. The
// error wraps errMisread if the request does not fit the method.
func (r *Reader) complete(l *line, t *statev1.StoredTask, runs bool) ([]byte, error) {
	if m := t.GetMessage(); m != nil {
		receiver := r.actor.pair
		if m.GetKind() != "" {
			receiver = r.kinds.pair(m.GetKind())
		}
		if receiver.err != nil && runs && !r.isDropped(receiver) {
			return nil, fmt.Errorf("its receiver: %w", receiver.err)
		}
		if err := r.setRequest(l, m, receiver, runs); err != nil {
			return nil, err
		}
		if err := r.renameReceivers(m, receiver); err != nil {
			return nil, err
		}
		if m.GetKind() != "" && receiver.err == nil && !slices.Contains(receiver.Names, m.GetKind()) {
			m.Kind = receiver.Identity
		}
	} else if l.Request != nil {
		return nil, errors.New("it has a request and no message")
	}
	err := reference(func(kind, key *string) (err error) {
		p := r.kinds.pair(*kind)
		*key, err = r.renamed(p, *key)
		if p.err == nil {
			*kind = p.Identity
		}
		return err
	}).inTask(t)
	if err != nil {
		return nil, err
	}
	r.findOldKeysInTask(l.Name, t)
	return encode(journal.InFormatOf(protocol.V7, t)) // each owner reads that
}

func (r *Reader) setRequest(l *line, m *statev1.Message, receiver *pair, runs bool) error {
	part := declared.Requests(m.GetMethod())
	var to protoreflect.MessageDescriptor
	if receiver.err == nil && receiver.method(m.GetMethod()) != nil {
		to = receiver.method(m.GetMethod()).Input()
	}
	isEngines := m.GetMethod() == "" || strings.HasPrefix(m.GetMethod(), "(")
	name := receiver.name(m.GetKind()) + "." + cut(m.GetMethod())
	if to == nil && runs && !isEngines {
		if !r.isOwn() {
			return fmt.Errorf("%s has no method %s in the cluster: deploy a program that has it", receiver.Identity, cut(m.GetMethod()))
		}
		r.note(&r.summary.Unserved, "work for "+name+", until a program has this method or alias", "")
	}

	request := m.GetPayload()
	switch {
	case to == nil && l.Request != nil && receiver.message(part) == nil:
		return fmt.Errorf("the file and the cluster have no method %s", name)
	case l.Request != nil && len(m.GetPayload()) > 0:
		return errors.New("it has both a request and a payload")
	case l.Request == nil && len(request) == 0:
		return nil
	case to != nil:
		if err := receiver.compare(part, to); err != nil {
			return err
		}
	}
	if _, isApart := collection.ValueIn(m.GetPayload()); isApart {
		return nil
	}
	request, decoded, err := convert(l.Request, request, receiver.message(part), to)
	if r.as != nil && decoded == nil && !isEngines && r.as.isIn(request) {
		r.note(&r.summary.Unchanged, "old keys in requests for "+name, "")
	}
	if err != nil && l.Request == nil { // it was stored like this
		return nil
	}
	if err == nil && r.as != nil && decoded != nil {
		request, err = r.renameInRequest(request, decoded, receiver)
	}
	m.Payload = request
	return err
}

func (r *Reader) readKey(l *line) error {
	reply := new(statev1.Reply)
	name := journal.RowOfKey(l.Method, l.Name)
	if err := valueOf(l, reply); err != nil {
		return err
	}
	if l.Method == "" || l.Method == TaskMethod || strings.Contains(l.Method, "\x00") || l.Name == "" {
		return errors.New("an idempotency key needs a method and a name")
	}
	if err := r.passBeside(name); err != nil {
		return err
	}
	if len(l.Lacks) > 0 {
		r.leaveOut("idempotency keys that lack a part of their reply, or the hash of their request")
		return nil
	}
	part := declared.Replies(l.Method)
	var to protoreflect.MessageDescriptor
	if method := r.actor.method(l.Method); method != nil && (l.Reply != nil || len(reply.GetPayload()) > 0) {
		to = method.Output()
		if err := r.actor.compare(part, to); err != nil {
			return r.omitMisread("idempotency keys", l.Method, err)
		}
	}
	if l.Reply != nil {
		payload, decoded, err := convert(l.Reply, reply.GetPayload(), r.actor.message(part), to)
		if err != nil {
			return err
		}
		reply.Payload = payload
		r.findOldKeys(decoded)
	}
	encoded, err := encode(&statev1.KeyRow{Reply: reply})
	if err == nil {
		err = r.giveBeside(Item{Sort: Key}, name, encoded)
	}
	return err
}
