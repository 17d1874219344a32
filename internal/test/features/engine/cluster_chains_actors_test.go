package engine_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
)

// This file has the actors and callers that perform the deeds of TestChainStorm.

// hand does the tasks of a caller outside or of a handler.
type hand struct {
	c    *chains
	from cajun.Caller
	// sender is the name under which messages are numbered in marks. If it is empty, they are not numbered.
	sender string
	marks  map[string]int64
}

func (h *hand) isOutside() bool {
	_, ok := h.from.(*cajun.Node)
	return ok
}

func (h *hand) do(ctx context.Context, t task) error {
	switch {
	case t.Do == "wait":
		<-time.After(t.After)
		return nil
	case t.isCall():
		if t.Within > 0 {
			var cancel context.CancelFunc
			ctx, cancel = context.WithTimeout(ctx, t.Within)
			defer cancel()
		}
		err := h.call(ctx, t)
		h.note(t.Deed.ID, "ok/", err)
		if !t.Strict {
			return nil
		}
		return err
	}
	err := h.send(ctx, t)
	switch t.Do {
	case "send", "sendSure", "sendLate":
		h.note(t.Deed.ID, "sent/", err)
	case "stop":
		h.note("stop-"+t.Deed.ID, "ok/", err)
	default:
		h.note(t.Deed.ID, "set/", err)
	}
	return err
}

// note records the result of a task: done, certainly without effect, or unknown. A call of a handler has no effect if
// it returns an error.
func (h *hand) note(id, done string, err error) {
	if err == nil {
		h.marks[done+id]++
		return
	}
	// The call may have waited for an earlier message. Its attempts can fail while its node joins or leaves the cluster.
	own, _, _ := strings.Cut(err.Error(), "whose latest attempt has failed")
	for _, bad := range []string{"is deleted, because", "another request", "has not acknowledged", "not a member"} {
		if strings.Contains(own, bad) {
			h.c.suspect("%s: %v", id, err)
		}
	}
	switch o := cajun.OutcomeOf(err); {
	case !h.isOutside(), o == guarantee.Answered, o == guarantee.NotExecuted, o == guarantee.NotCommitted:
		h.marks["no/"+id]++
	default:
		h.marks["lost/"+id]++
	}
}

func (c *chains) suspect(format string, args ...any) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.odd = append(c.odd, fmt.Sprintf(format, args...))
}

func script(d deed) string {
	b, _ := json.Marshal(d) // a deed has only strings and numbers, so this cannot fail
	return string(b)
}

func (h *hand) call(ctx context.Context, t task) error {
	if strings.HasPrefix(t.To, "e") {
		r, err := probev1cajun.NewEchoPid(h.from, t.To).EchoOnce(ctx, &probev1.EchoRequest{Text: script(t.Deed)})
		if err != nil {
			return err
		}
		noted := make(map[string]int64)
		if err := json.Unmarshal(r.GetPayload(), &noted); err != nil {
			return err
		}
		h.add(noted)
		return nil
	}
	pid := counterFrom(h.from, t.To)
	r := &probev1.AddRequest{Script: script(t.Deed)}
	switch t.Do {
	case "sure":
		_, err := pid.AddSure(ctx, r)
		return err
	case "keyed":
		reply, err := pid.Add(cajun.WithIdempotencyKey(ctx, t.Deed.ID), r)
		if err == nil && h.isOutside() {
			h.c.mu.Lock()
			defer h.c.mu.Unlock()
			h.c.replies[t.Deed.ID] = reply
		}
		return err
	}
	_, err := pid.AddOnce(ctx, r)
	return err
}

// send sends a message, or sets or removes a timer. EXACTLY_ONCE messages are numbered for each receiver, except
// messages that become dead letters.
func (h *hand) send(ctx context.Context, t task) error {
	pid := counterFrom(h.from, t.To)
	r := &probev1.AddRequest{Script: script(t.Deed)}
	switch t.Do {
	case "stop":
		return cajun.Unschedule(ctx, pid, t.Deed.ID)
	case "timer", "every":
		return cajun.Schedule(ctx, pid.NoteOnce, r, cajun.Timer{Name: t.Deed.ID, After: t.After, Every: t.Every})
	case "sendLate": // the message arrives out of order, because it fails at first
		return pid.Note(cajun.WithLevel(ctx, guarantee.ExactlyOnce), r)
	case "sendSure":
		if !h.isOutside() {
			return pid.NoteSure(ctx, r)
		}
	}
	if h.sender != "" && t.Deed.End != "fail" {
		h.marks["to/"+t.To]++
		r.Labels = map[string]int64{h.sender: h.marks["to/"+t.To]}
	}
	if t.Do == "sendSure" {
		return pid.NoteSure(ctx, r)
	}
	return pid.NoteOnce(ctx, r)
}

// add adds the marks of another hand.
func (h *hand) add(marks map[string]int64) {
	for mark, n := range marks {
		h.marks[mark] += n
	}
}

// callTogether makes all calls among the tasks at the same time, and returns the other tasks.
func (h *hand) callTogether(ctx context.Context, tasks []task) (others []task, err error) {
	var calls sync.WaitGroup
	var mu sync.Mutex
	for _, t := range tasks {
		if !t.isCall() {
			others = append(others, t)
			continue
		}
		calls.Go(func() {
			own := &hand{c: h.c, from: h.from, marks: make(map[string]int64)}
			failed := own.do(ctx, t)
			mu.Lock()
			defer mu.Unlock()
			h.add(own.marks)
			err = errors.Join(err, failed)
		})
	}
	calls.Wait()
	return others, err
}

// perform does the tasks of a deed in a handler.
func (h *hand) perform(ctx context.Context, d deed) error {
	tasks := d.Tasks
	if d.Together {
		var err error
		if tasks, err = h.callTogether(ctx, tasks); err != nil {
			return err
		}
	}
	for _, t := range tasks {
		if err := h.do(ctx, t); err != nil {
			return err
		}
	}
	h.c.mu.Lock()
	mended := h.c.mended
	again := h.c.panicked[d.ID]
	h.c.panicked[d.ID] = true
	h.c.mu.Unlock()
	switch {
	case d.End == "fail" && !mended:
		return errRehearsed
	case d.End == "panic" && !again:
		panic(errRehearsed)
	}
	return nil
}

// begin decodes a deed. It returns false if this run has to fail at once.
func (c *chains) begin(script string) (d deed, ok bool) {
	if err := json.Unmarshal([]byte(script), &d); err != nil {
		c.suspect("the script %q: %v", script, err)
		return d, false
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.runs[d.ID]++
	return d, c.runs[d.ID] > d.Fails
}

// chainCounter is a counter that performs deeds and stores their marks.
type chainCounter struct {
	*counter
	c *chains
}

func (a *chainCounter) Add(ctx context.Context, r *probev1.AddRequest) (*probev1.AddReply, error) {
	d, ok := a.c.begin(r.GetScript())
	if !ok {
		return nil, errRehearsed
	}
	if a.state.ByLabel == nil {
		a.state.ByLabel = make(map[string]int64)
	}
	marks := a.state.ByLabel
	marks["did/"+d.ID]++
	call, _ := cajun.CallFrom(ctx)
	if _, tick, ok := strings.Cut(call.ID, "/timer/"); ok {
		marks["tick/"+tick]++
	}
	for sender, n := range r.GetLabels() {
		last := marks["from/"+sender]
		// Messages from outside may get lost, so their numbers may have gaps.
		if n <= last || (n > last+1 && !strings.HasPrefix(sender, "out")) {
			marks[fmt.Sprintf("disorder/%s: %d after %d", sender, n, last)]++
		}
		marks["from/"+sender] = n
	}
	h := &hand{c: a.c, from: a.self, sender: a.self.Key(), marks: marks}
	a.state.Runs++
	if err := h.perform(ctx, d); err != nil {
		return nil, err
	}
	return &probev1.AddReply{Runs: a.state.Runs}, nil
}

func (a *chainCounter) AddSure(ctx context.Context, r *probev1.AddRequest) (*probev1.AddReply, error) {
	return a.Add(ctx, r)
}

func (a *chainCounter) AddOnce(ctx context.Context, r *probev1.AddRequest) (*probev1.AddReply, error) {
	return a.Add(ctx, r)
}

func (a *chainCounter) Get(context.Context, *probev1.GetRequest) (*probev1.AddReply, error) {
	return &probev1.AddReply{ByLabel: a.state.ByLabel, Runs: a.state.Runs}, nil
}

func (a *chainCounter) Note(ctx context.Context, r *probev1.AddRequest) error {
	_, err := a.Add(ctx, r)
	return err
}

func (a *chainCounter) NoteSure(ctx context.Context, r *probev1.AddRequest) error {
	_, err := a.Add(ctx, r)
	return err
}

func (a *chainCounter) NoteOnce(ctx context.Context, r *probev1.AddRequest) error {
	_, err := a.Add(ctx, r)
	return err
}

// chainEcho performs deeds, but has no state. It returns the marks to its callers.
type chainEcho struct {
	*echo
	c *chains
}

func (a *chainEcho) EchoOnce(ctx context.Context, r *probev1.EchoRequest) (*probev1.EchoReply, error) {
	d, ok := a.c.begin(r.GetText())
	if !ok {
		return nil, errRehearsed
	}
	h := &hand{c: a.c, from: a.self, marks: make(map[string]int64)}
	if err := h.perform(ctx, d); err != nil {
		return nil, err
	}
	a.c.mu.Lock()
	a.c.echoed[d.ID] = append(a.c.echoed[d.ID], h.marks)
	a.c.mu.Unlock()
	payload, err := json.Marshal(h.marks)
	return &probev1.EchoReply{Payload: payload}, err
}
