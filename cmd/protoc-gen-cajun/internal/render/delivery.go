package render

import (
	"strconv"

	"github.com/cajun-go/cajun/cmd/protoc-gen-cajun/internal/schema"
	"github.com/cajun-go/cajun/guarantee"
)

// deliveryComment returns the text about the delivery guarantee of m for the actor's interface.
func deliveryComment(a *schema.Actor, m *schema.Method) string {
	level := a.EffectiveDelivery(m)
	switch {
	case m.Process && !m.OneWay:
		return "The method starts a durable workflow, and returns its reply. If the call ends first, the workflow " +
			"continues, and a retry with the same idempotency key waits for it again. A parent workflow uses [cajun.Await]. A handler cannot call it."
	case m.Queue != nil:
		return queueComment(m)
	case m.Process:
		return "The method starts a durable workflow, which runs alongside the actor. The call returns once the start is persisted."
	case m.OneWay:
		return oneWayComment(a, m, level)
	case m.Streams:
		return "Delivery: at most once. Events arrive in order and without gaps. Range over them only once. " +
			"The stream ends with the code unavailable when the actor moves or is passivated; call the method again then." +
			sideEffects(m) +
			" The runtime reads the returned iterator while the actor handles other calls, so the iterator must not use the " +
			"actor's fields. " +
			"A [cajun.Topic] provides such iterators."
	}
	switch level {
	case guarantee.AtMostOnce:
		return "Delivery: at most once. The runtime never retries a call that may have been executed." + sideEffects(m) +
			outsideTransaction(a, m)
	case guarantee.AtLeastOnce:
		return "Delivery: at least once. " + retries(m) + " The handler may run several times." + sideEffects(m)
	case guarantee.ExactlyOnce:
		return "Delivery: exactly once. " + retries(m) + " " + onlyOneRun(a)
	}
	return "Delivery: at most once, unless the node sets another level with [cajun.WithDelivery]." + sideEffects(m)
}

// queueComment returns the text about a method with a queue.
func queueComment(m *schema.Method) string {
	text := "The call returns once its message is persisted. The message waits in a queue of the actor; see [cajun.QueueOf]. " +
		"The handler may run several times."
	if m.Process {
		text = "The call returns once the start of a workflow is persisted. The start waits in a queue of the actor; see [cajun.QueueOf]."
	}
	if m.Queue.StrictOrder {
		text += " A failing element blocks those behind it."
	}
	if m.Queue.Rate > 0 {
		text += " The rate limit is " + strconv.Itoa(m.Queue.Rate) + " per " + m.Queue.Per.String() + "."
	}
	return text
}

// outsideTransaction describes what an at-most-once call costs a handler that makes it.
func outsideTransaction(a *schema.Actor, m *schema.Method) string {
	if a.State == nil || m.NoSideEffects {
		return ""
	}
	return " A call from a handler does not belong to that handler's transaction."
}

func oneWayComment(a *schema.Actor, m *schema.Method, level guarantee.Level) string {
	const stored = "The call returns once the message is persisted. A message from a handler commits together with that " +
		"handler's changes. "
	switch level {
	case guarantee.AtMostOnce:
		return "Delivery: one-way, at most once. The call returns when the message is sent. The message may get lost."
	case guarantee.AtLeastOnce:
		return "Delivery: one-way, at least once. " + stored + "The handler may run several times. " + handlerFails(m)
	case guarantee.ExactlyOnce:
		return "Delivery: one-way, exactly once. " + stored + onlyOneRun(a) + " " + handlerFails(m)
	}
	return "Delivery: one-way, at most once, unless the node sets another level with [cajun.WithDelivery]. " +
		"At most once, the message may get lost. At the other levels, and from a handler that can be rolled back, it is a durable message."
}

// onlyOneRun describes the effects of an exactly-once call whose handler runs several times.
func onlyOneRun(a *schema.Actor) string {
	if a.State == nil {
		return "The handler may run several times. This actor has no persisted state, so its fields may change several times."
	}
	return "The handler may run several times, but only one run commits."
}

// handlerFails describes the retries of a stored message whose handler returns an error.
func handlerFails(m *schema.Method) string {
	const deadLetter = "the message becomes a dead letter; see [cajun.Node.DeadLetters]."
	switch n := m.Retry.MaxAttempts; {
	case n == 1:
		return "If the handler fails, " + deadLetter
	case n > 1:
		return "If the handler fails, the runtime retries it, with at most " + strconv.Itoa(n) + " attempts in total. " +
			"After that, " + deadLetter
	}
	return "If the handler fails, the runtime retries it for [cajun.RetryPeriod]. After that, " + deadLetter
}

// retries describes how long the runtime retries a call.
func retries(m *schema.Method) string {
	switch n := m.Retry.MaxAttempts; {
	case n == 1:
		return "The runtime makes one attempt."
	case n > 1:
		return "The runtime retries the call until it gets an answer or the deadline passes, with at most " +
			strconv.Itoa(n) + " attempts in total."
	}
	return "The runtime retries the call until it gets an answer or the deadline passes."
}

func sideEffects(m *schema.Method) string {
	if !m.NoSideEffects {
		return ""
	}
	return " The method has no side effects."
}

// deliverySummary returns the end of the sentence about a Pid's method.
func deliverySummary(m *schema.Method, level guarantee.Level) string {
	text := map[guarantee.Level]string{
		guarantee.AtMostOnce:  " with at-most-once delivery",
		guarantee.AtLeastOnce: " with at-least-once delivery",
		guarantee.ExactlyOnce: " with exactly-once delivery",
	}[level]
	switch {
	case m.OneWay:
		text += ", without waiting for the handler"
	case m.Streams:
		text = " and returns its stream of events"
	}
	return text + "."
}
