package effect

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	effectv1 "github.com/cajun-go/cajun/gen/cajun/effect/v1"
	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/cluster/clustertime"
	"github.com/cajun-go/cajun/internal/schema"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/difference"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
	"github.com/cajun-go/cajun/runtime/task/outbox"
)

// maxBytes bounds an effect that can be approved, because an approval for operators is stored.
const maxBytes = 200 << 10

// description has the decoded changes of an attempt.
type description struct {
	actors []changedActor
	clock  *clock
	// numbers wraps the clock.
	numbers *numbers
	// request may be nil.
	request proto.Message
}

type changedActor struct {
	*linkv1.ShownPart
	kind *schema.Kind
	key  string
	// before and after are nil without a state.
	before, after protoreflect.Message
	// receivers has an element for each task.
	receivers []receiver
	// collections may lack one that this node does not know. Then isComplete is false.
	collections []*changedCollection
	isComplete  bool
}

// receiver is the target of a message, a timer or a process. method and request are nil if the node does not know them.
type receiver struct {
	kind    *schema.Kind
	method  *schema.Method
	request protoreflect.Message
	// cancel is set if the message cancels processes of the method.
	cancel *statev1.ChildRequest
}

func newDescription(ctx context.Context, kinds *schema.Registry, parts []transaction.Part, request proto.Message, began time.Time) (*description, error) {
	now := clustertime.Now(ctx)
	ended := time.Now()
	d := &description{request: request, clock: &clock{began: began, ended: ended, ahead: now.Sub(ended), given: make(map[int64]bool)}}
	for _, p := range parts {
		if !p.Writes() {
			continue
		}
		a, err := decodePart(ctx, kinds, p)
		if err != nil {
			return nil, rpc.Unavailable("nothing was stored, because the changes of %s cannot be shown now: %v", p.Commit.Actor.Shard.Kind, err).Err()
		}
		d.actors = append(d.actors, a)
		d.clock.began = time.Unix(0, min(d.clock.began.UnixNano(), a.GetBeganNanos()))
		d.clock.ended = time.Unix(0, max(d.clock.ended.UnixNano(), a.GetEndedNanos()))
	}
	slices.SortFunc(d.actors, func(a, b changedActor) int {
		return cmp.Or(cmp.Compare(nameOf(a.kind), nameOf(b.kind)), cmp.Compare(a.key, b.key))
	})
	d.numbers = newNumbers(d.clock, d.actors)
	return d, nil
}

func nameOf(k *schema.Kind) string { return string(k.Descriptor().FullName()) }

func decodePart(ctx context.Context, kinds *schema.Registry, p transaction.Part) (a changedActor, err error) {
	a = changedActor{ShownPart: p.Preview, key: p.Commit.Actor.Key}
	a.kind, err = kinds.Kind(ctx, p.Commit.Actor.Shard.Kind)
	if err != nil {
		return a, err
	}
	if a.kind.HasState() {
		t, err := a.kind.State()
		if err != nil {
			return a, err
		}
		a.before, a.after = t.New(), t.New()
		if err := errors.Join(difference.Decode(a.GetBefore(), a.before), difference.Decode(a.GetAfter(), a.after)); err != nil {
			return a, err
		}
	}
	a.collections, a.isComplete, err = a.decodeCollections()
	if err != nil {
		return a, err
	}
	a.receivers = make([]receiver, len(a.GetTasks()))
	for i, task := range a.GetTasks() {
		m := task.GetMessage()
		to := &a.receivers[i]
		if m == nil {
			continue
		}
		to.kind, err = kinds.Kind(ctx, m.GetKind())
		if err != nil {
			return a, err
		}
		if err := to.decode(task); err != nil {
			return a, err
		}
	}
	return a, nil
}

// decode sets the method and the request of a receiver with a kind.
func (to *receiver) decode(task *linkv1.ShownTask) error {
	m := task.GetMessage()
	if link.TaskKind(m.GetTask()) == link.TaskChildRequest {
		outer := new(statev1.Message)
		to.cancel = new(statev1.ChildRequest)
		err := errors.Join(proto.Unmarshal(m.GetPayload(), outer), proto.Unmarshal(outer.GetPayload(), to.cancel))
		to.method, _ = to.kind.Method(to.cancel.GetMethod())
		return err
	}
	to.method, _ = to.kind.Method(cmp.Or(task.GetQueue(), m.GetMethod()))
	if to.method == nil {
		return nil
	}
	to.request = to.method.NewRequest(false).ProtoReflect()
	return difference.Decode(m.GetPayload(), to.request)
}

// learn reads what the attempt has begun with.
func (d *description) learn() {
	d.clock.isLearning = true
	defer func() { d.clock.isLearning = false }()
	for _, a := range d.actors {
		w := &difference.Writer{Types: a.kind.Types(), Clock: d.numbers}
		if d.request != nil {
			w.Message(d.request.ProtoReflect())
		}
		if a.before != nil {
			w.Message(a.before)
		}
		for _, c := range a.collections {
			for _, row := range c.rows {
				if row.before != nil {
					w.Message(row.before)
				}
			}
		}
	}
}

// secrets returns the hidden values of the request, the states, the rows and the messages.
func (d *description) secrets() secrets {
	s := secrets{}
	for _, a := range d.actors {
		if d.request != nil {
			s.addMessage(d.request.ProtoReflect(), a.kind.Types(), false)
		}
		s.addMessage(a.before, a.kind.Types(), false)
		s.addMessage(a.after, a.kind.Types(), false)
		for _, c := range a.collections {
			c.addSecrets(s, a.kind.Types())
		}
		for _, to := range a.receivers {
			s.addMessage(to.request, a.kind.Types(), false)
		}
	}
	return s
}

// effects returns the effect with all values, and the one without hidden values.
func (d *description) effects() (whole, visible *effectv1.Effect) {
	d.learn()
	whole, _ = d.effect(false, nil)
	visible, ofStates := d.effect(true, d.secrets())
	if proto.Size(visible) > maxBytes {
		whole.Refusal = fmt.Sprintf("they have more than %d KiB: change less in one call", maxBytes>>10)
		omitRows(visible, ofStates)
	}
	Refuse(visible, whole.GetRefusal())
	return whole, visible
}

// omitRows keeps only the first changes of rows in an effect that nobody can approve.
func omitRows(e *effectv1.Effect, ofStates []int) {
	left := MaxChanges
	bytes := maxBytes
	for i, a := range e.GetActors() {
		kept := ofStates[i]
		for ; kept < len(a.Changes) && left > 0 && proto.Size(a.Changes[kept]) <= bytes; kept++ {
			left, bytes = left-1, bytes-proto.Size(a.Changes[kept])
		}
		a.Changes, a.OmittedChanges = slices.Clone(a.Changes[:kept]), uint32(len(a.Changes)-kept)
	}
}

// effect also returns for each of its actors how many changes are those of the state. Those of rows follow them.
func (d *description) effect(hides bool, secrets secrets) (e *effectv1.Effect, ofStates []int) {
	e = new(effectv1.Effect)
	for _, a := range d.actors {
		numbers := d.numbers.of(&a, hides)
		w := &difference.Writer{Types: a.kind.Types(), Clock: numbers, Hides: hides, IsIncomplete: !a.isComplete}
		c := &difference.Comparison{Writer: w, IsDeleted: a.GetIsDeleted()}
		if a.before != nil {
			c.Messages("", a.before, a.after)
		}
		ofState := len(c.Changes)
		for _, rows := range a.collections {
			c.Changes = append(c.Changes, rows.changes(w, numbers)...)
		}
		if !hides {
			d.numbers.forgetReplaced(c.Changes)
		}
		out := &effectv1.Actor{Kind: nameOf(a.kind), Key: a.key, IsDeleted: a.GetIsDeleted(), Publishes: a.GetPublishes(), Changes: c.Changes}
		for i, task := range a.GetTasks() {
			out.Tasks = append(out.Tasks, describeTask(c.Writer, task, a.receivers[i], secrets))
		}
		if c.IsIncomplete {
			e.Refusal = "those of " + out.Kind + " have fields that this node does not know: try again when all nodes run one version"
		}
		if c.IsIncomplete || out.IsDeleted || out.Publishes || len(out.Changes)+len(out.Tasks) > 0 {
			e.Actors, ofStates = append(e.Actors, out), append(ofStates, ofState)
		}
	}
	return e, ofStates
}

// typeOfTimerChange returns the type of a task that changes a timer which is set. For other tasks, it is unspecified.
func typeOfTimerChange(task link.TaskKind) effectv1.Task_Type {
	switch task {
	case link.TaskUnschedule:
		return effectv1.Task_TYPE_REMOVE_TIMER
	case link.TaskPauseTimer:
		return effectv1.Task_TYPE_PAUSE_TIMER
	case link.TaskResumeTimer:
		return effectv1.Task_TYPE_RESUME_TIMER
	case link.TaskSkipTimer:
		return effectv1.Task_TYPE_SKIP_TIMER
	case link.TaskRunTimer:
		return effectv1.Task_TYPE_TRIGGER_TIMER
	}
	return effectv1.Task_TYPE_UNSPECIFIED
}

func describeTask(w *difference.Writer, previewed *linkv1.ShownTask, to receiver, secrets secrets) *effectv1.Task {
	m := previewed.GetMessage()
	if m == nil {
		return describeStatement(w, previewed.GetStatement(), secrets)
	}
	t := &effectv1.Task{Kind: nameOf(to.kind), Key: m.GetKey(), Timer: m.GetTimer()}
	t.Receivers = outbox.DescribeAudience(m.GetAudience())
	if len(m.GetAudience().GetKeys()) > 0 {
		keys := slices.Clone(m.GetAudience().GetKeys())
		for i, key := range keys {
			keys[i] = strconv.Quote(key)
		}
		t.Receivers = "the keys " + strings.Join(keys, ", ")
	}
	t.Type = typeOfTimerChange(link.TaskKind(m.GetTask()))
	if t.Type != effectv1.Task_TYPE_UNSPECIFIED {
		return t
	}
	t.Type = effectv1.Task_TYPE_MESSAGE
	t.Method = m.GetMethod()
	if to.method == nil {
		w.IsIncomplete = true
		return t
	}
	t.Method = string(to.method.Descriptor().Name())
	if to.cancel != nil {
		if keys := to.cancel.GetCallKeys(); len(keys) > 0 { // the others are derived from the first
			t.Request = secrets.show(w, keys[0])
		}
		t.Type = effectv1.Task_TYPE_CANCEL_PROCESSES
		return t
	}
	t.Request = w.Message(to.request)
	if rules := previewed.GetQueueRules(); rules != nil {
		t.Type, t.Request, t.Limits = effectv1.Task_TYPE_SET_QUEUE_LIMITS, "", describeLimits(rules)
		return t
	}
	if options, _ := proto.GetExtension(to.method.Descriptor().Options(), cajunv1.E_Method).(*cajunv1.Method); options.GetProcess() {
		t.Type = effectv1.Task_TYPE_PROCESS
	}
	if t.Timer == "" {
		return t
	}
	t.Type = effectv1.Task_TYPE_SET_TIMER
	switch {
	case m.GetCalendar() != "":
		t.Due = "on " + strconv.Quote(m.GetCalendar())
		return t
	case m.GetDueNanos() != 0:
		t.Due = "at " + strings.Trim(w.String(time.Unix(0, m.GetDueNanos()).UTC().Format(time.RFC3339Nano)), `"`)
	default:
		t.Due = "in " + difference.ShortDuration(time.Duration(previewed.GetAfterNanos()))
	}
	if m.GetEveryNanos() != 0 {
		t.Due += ", every " + difference.ShortDuration(time.Duration(m.GetEveryNanos()))
	}
	return t
}

// describeLimits returns the limits of a queue, such as "4 at once, rate 10/1s".
func describeLimits(rules *statev1.QueueRules) string {
	text := "no rate"
	if count := rules.GetRateCount(); count > 0 {
		text = fmt.Sprintf("rate %d/%s", count, difference.ShortDuration(time.Duration(rules.GetRatePerNanos())))
	}
	if rules.GetIsProcess() {
		text = fmt.Sprintf("%d at once, %s", rules.GetAtOnce(), text)
	}
	return text
}

// describeStatement hides the arguments that contain a secret.
func describeStatement(w *difference.Writer, s *linkv1.Statement, secrets secrets) *effectv1.Task {
	t := &effectv1.Task{Type: effectv1.Task_TYPE_STATEMENT, Sql: strings.ToValidUTF8(s.GetSql(), "?")}
	for _, arg := range s.GetArgs() {
		text := secrets.show(w, string(arg.GetValue()))
		if arg.GetIsNull() {
			text = "null"
		}
		t.Arguments = append(t.Arguments, text)
	}
	return t
}

// show writes a text, and hides it if it contains a secret.
func (s secrets) show(w *difference.Writer, text string) string {
	shown := w.String(text)
	if s.areIn(text) {
		return difference.Hidden
	}
	return shown
}

// Show returns a message as people see it in an effect.
func Show(m proto.Message, types column.Types) string {
	return (&difference.Writer{Types: types, Hides: true}).Message(m.ProtoReflect())
}
