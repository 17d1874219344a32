package effect

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"google.golang.org/protobuf/proto"

	effectv1 "github.com/cajun-go/cajun/gen/cajun/effect/v1"
)

// Text returns an effect for people. No value can look like a line of its own.
func Text(e *effectv1.Effect) string {
	var b strings.Builder
	switch {
	case e.GetIsUnknown():
		return "The actor has no stored state, so nobody can tell what the call changes.\n"
	case len(e.GetActors()) == 0:
		return "Nothing changes.\n"
	}
	for _, a := range e.GetActors() {
		b.WriteString(ActorName(a.GetKind(), a.GetKey()) + "\n")
		for _, line := range actorLines(a) {
			b.WriteString("  " + line + "\n")
		}
	}
	if e.GetRefusal() != "" {
		b.WriteString("Nobody can approve these changes, because " + e.GetRefusal() + ".\n")
	}
	return b.String()
}

// ActorName returns the name of an actor in an effect.
func ActorName(kind, key string) string {
	if kind == "" {
		return "an internal actor"
	}
	return kind + "/" + quoteUnlessWord(key)
}

// quoteUnlessWord quotes a text unless it is one visible word.
func quoteUnlessWord(text string) string {
	if quoted := strconv.Quote(text); len(quoted) != len(text)+2 || strings.Contains(text, " ") {
		return quoted
	}
	return text
}

func actorLines(a *effectv1.Actor) (all []string) {
	if a.GetIsHidden() {
		return []string{"changes, but you may not see how"}
	}
	if a.GetIsDeleted() {
		all = append(all, "is deleted, with its timers and processes")
	}
	for _, c := range a.GetChanges() {
		switch {
		case c.GetBefore() == "":
			all = append(all, c.GetField()+": + "+c.GetAfter())
		case c.GetAfter() == "":
			all = append(all, c.GetField()+": - "+c.GetBefore())
		default:
			all = append(all, c.GetField()+": "+c.GetBefore()+" → "+c.GetAfter())
		}
	}
	if n := a.GetOmittedChanges(); n > 0 {
		all = append(all, fmt.Sprintf("and %d more changes of rows", n))
	}
	for _, t := range a.GetTasks() {
		all = append(all, taskLine(t))
	}
	if a.GetPublishes() {
		all = append(all, "publishes events")
	}
	return all
}

func taskLine(t *effectv1.Task) string {
	call := strings.TrimSpace(ActorName(t.GetKind(), t.GetKey()) + " " + t.GetMethod() + " " + t.GetRequest())
	if t.GetReceivers() != "" {
		call = t.GetKind() + " " + strings.TrimSpace(t.GetMethod()+" "+t.GetRequest()) + " to " + t.GetReceivers()
	}
	switch t.GetType() {
	case effectv1.Task_TYPE_MESSAGE:
		return "sends " + call
	case effectv1.Task_TYPE_PROCESS:
		return "starts the process " + call
	case effectv1.Task_TYPE_SET_TIMER:
		return "sets the timer " + quoteUnlessWord(t.GetTimer()) + " " + t.GetDue() + ": " + call
	case effectv1.Task_TYPE_REMOVE_TIMER:
		return "removes the timer " + quoteUnlessWord(t.GetTimer()) + " of " + call
	case effectv1.Task_TYPE_PAUSE_TIMER:
		return "pauses its timer " + quoteUnlessWord(t.GetTimer())
	case effectv1.Task_TYPE_RESUME_TIMER:
		return "resumes its timer " + quoteUnlessWord(t.GetTimer())
	case effectv1.Task_TYPE_SKIP_TIMER:
		return "skips a call of its timer " + quoteUnlessWord(t.GetTimer())
	case effectv1.Task_TYPE_TRIGGER_TIMER:
		return "triggers its timer " + quoteUnlessWord(t.GetTimer())
	case effectv1.Task_TYPE_SET_QUEUE_LIMITS:
		return "sets the limits of its queue " + t.GetMethod() + ": " + t.GetLimits()
	case effectv1.Task_TYPE_CANCEL_PROCESSES:
		text := "cancels the processes of " + cmp.Or(t.GetMethod(), "a method") + " in " + ActorName(t.GetKind(), t.GetKey())
		if t.GetRequest() != "" {
			text += " with the idempotency key " + t.GetRequest()
		}
		return text
	case effectv1.Task_TYPE_STATEMENT:
		return "runs " + strconv.Quote(strings.Join(strings.Fields(t.GetSql()), " ")) + " with [" + strings.Join(t.GetArguments(), ", ") + "]"
	}
	return ""
}

// Refuse removes the ID of an effect unless the reason is empty, and writes its text anew.
func Refuse(e *effectv1.Effect, reason string) {
	if reason != "" {
		e.Id, e.Refusal = "", cmp.Or(e.GetRefusal(), reason)
	}
	e.Text = Text(e)
}

// MaxChanges is the number of changes and tasks that a client sees.
const MaxChanges = 100

// Access is what a client may know about an actor.
type Access int

const (
	// Nothing is for internal kinds. With Name, the client knows that the actor changes.
	Nothing Access = iota
	Name
	Everything
)

// ForClient returns what a client may see of an effect. If that has more than MaxChanges, it has only the first ones and no ID.
func ForClient(e *effectv1.Effect, access func(kind, key string) Access) *effectv1.Effect {
	e, left := proto.CloneOf(e), MaxChanges
	for i, a := range e.GetActors() {
		switch access(a.GetKind(), a.GetKey()) {
		case Nothing:
			a = &effectv1.Actor{IsHidden: true}
		case Name:
			a = &effectv1.Actor{Kind: a.GetKind(), Key: a.GetKey(), IsHidden: true}
		}
		a.Changes, left = a.Changes[:min(len(a.Changes), max(left, 0))], left-len(a.Changes)
		a.Tasks, left = a.Tasks[:min(len(a.Tasks), max(left, 0))], left-len(a.Tasks)
		for _, t := range a.Tasks {
			if t.GetKind() == "" {
				continue
			}
			switch access(t.GetKind(), t.GetKey()) {
			case Nothing:
				t.Kind = ""
				t.Key = ""
				t.Method = ""
				t.Request = ""
				t.Receivers = ""
			case Name:
				t.Request = ""
			}
		}
		e.Actors[i] = a
	}
	reason := ""
	if left < 0 {
		reason = fmt.Sprintf("there are more than these %d: an operator has to make the call", MaxChanges)
	}
	Refuse(e, reason)
	return e
}
