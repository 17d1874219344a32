package operate

import (
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/consent"
	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

// queueChange describes a command that changes one queue.
type queueChange struct {
	use, short, long string
	change           adminv1.QueueChange
	// In these sentences, %s stands for the queue.
	question, done, unchanged string
}

func queueChanges() []queueChange {
	return []queueChange{
		{
			use: "pause", short: "Pause a queue", change: adminv1.QueueChange_QUEUE_CHANGE_PAUSE,
			long: `Pause a queue: no new runs start until you resume it. Runs in progress continue, and the queue
still accepts elements.`,
			question: "Pause %s?", done: "Paused %s.", unchanged: "Nothing was changed, because %s is paused already.",
		},
		{
			use: "resume", short: "Resume a paused queue", change: adminv1.QueueChange_QUEUE_CHANGE_RESUME,
			long:     "Resume a paused queue. To unblock a blocked queue, use retry or skip instead.",
			question: "Resume %s?", done: "Resumed %s.", unchanged: "Nothing was changed, because %s is not paused.",
		},
		{
			use: "retry", short: "Retry a queue's first failing element now", change: adminv1.QueueChange_QUEUE_CHANGE_RETRY,
			long: `Retry a queue's first failing element as soon as the rate limit allows. This also works for a dead
letter that blocks the queue, and it ends a backoff set by cajun.RetryAllIn.`,
			question: "Retry %s now?", done: "Retried %s.", unchanged: "Nothing was changed, because %s does not fail.",
		},
		{
			use: "skip", short: "Skip a queue's first failing element", change: adminv1.QueueChange_QUEUE_CHANGE_SKIP,
			long: `Turn a queue's first failing element into a non-blocking dead letter, so that later elements
overtake it. Use "cajun dead" to list, resend or discard it.

Running the command again skips the next failing element, so pass --element in scripts.`,
			question: "Skip %s? Later elements pass it.", done: "Skipped %s. It is a dead letter: cajun dead lists it.",
			unchanged: "Nothing was changed, because %s does not fail.",
		},
		{
			use: "clear", short: "Delete all waiting elements from a queue", change: adminv1.QueueChange_QUEUE_CHANGE_CLEAR,
			long: `Delete the waiting elements from a queue. This cannot be undone. Started workflows and dead letters
are kept, including a dead letter that blocks the queue.

Elements that arrive after the confirmation prompt are kept, too. With --yes, the command deletes
whatever is waiting at that moment.`,
			question: "Delete %s? This cannot be undone.", done: "Deleted %s.",
			unchanged: "Nothing was changed, because no element waits in %s.",
		},
	}
}

func (c queueChange) isForElement() bool {
	return c.change == adminv1.QueueChange_QUEUE_CHANGE_RETRY || c.change == adminv1.QueueChange_QUEUE_CHANGE_SKIP
}

func (c queueChange) command(g *globals) *cobra.Command {
	r := &adminv1.ChangeQueueRequest{Change: c.change}
	cmd := &cobra.Command{
		Use:               c.use + " KIND/KEY METHOD",
		Short:             c.short,
		Long:              c.long,
		Example:           "  cajun queues " + c.use + " Endpoint/acme Deliver",
		Args:              actorAndPart("name one actor and the method of its queue, such as Endpoint/acme Deliver: cajun queues lists them"),
		ValidArgsFunction: g.complete(suggestActors, suggestQueues),
		RunE: g.runOnActor(func(s *session, kind, key string, args []string) error {
			r.Kind, r.Key, r.Method = kind, key, args[1]
			return c.run(s, r)
		}),
	}
	if c.isForElement() {
		cmd.Flags().Uint64Var(&r.Element, "element", 0, "act only if the first failing element has this `number`")
	} else if c.change == adminv1.QueueChange_QUEUE_CHANGE_PAUSE {
		cmd.Flags().BoolVar(&r.AllowNew, "new", false, "allow an actor that has never stored anything")
	}
	return consent.Require(cmd)
}

func (c queueChange) run(s *session, r *adminv1.ChangeQueueRequest) error {
	if r.GetElement() == 0 && s.cmd.Flags().Changed("element") {
		return errors.New("no element has the number 0: cajun queues shows the one that fails")
	}
	q, err := c.find(s, r)
	if err != nil {
		return err
	}
	what := human.Clean(fmt.Sprintf("the queue %s of %s", r.GetMethod(), actorName(r.GetKind(), r.GetKey())))
	if c.isForElement() && r.GetElement() == 0 {
		r.Element = q.GetFailingElement() // so that the change is for the element that the operator has seen
	}
	if r.GetElement() != 0 {
		what = fmt.Sprintf("element %d of %s", r.GetElement(), what)
	}
	if c.change == adminv1.QueueChange_QUEUE_CHANGE_CLEAR {
		return c.clear(s, r, q, what)
	}
	reply := &adminv1.ChangeQueueResponse{Queue: q}
	if r.GetElement() != 0 || c.change != adminv1.QueueChange_QUEUE_CHANGE_SKIP {
		reply, err = change(s, consent.Text("%s"+c.question, queueSentence(q), what), s.ChangeQueue, r)
		if err != nil {
			return err
		}
	}
	if !reply.GetChanged() && s.cmd.Flags().Changed("element") && !c.wasDone(s, r) {
		return s.printMiss(reply, fmt.Errorf("nothing was changed, because %s is not the first one that fails: cajun queues shows that", what))
	}
	return c.print(s, reply, what)
}

// clear deletes the waiting elements of the queue q, whose description is what. After a question, it deletes only those of the question.
func (c queueChange) clear(s *session, r *adminv1.ChangeQueueRequest, q *adminv1.Queue, what string) error {
	if holdOf(s, r.GetKind(), r.GetKey()) != "" {
		s.warn("warning: an import holds the actor, and it takes calls. So the queue may also have elements that are not from the file.")
	}
	waitingIn := func(n uint64) string { return plural(n, "waiting element", "waiting elements") + " of " + what }
	question := func() (string, error) {
		r.Shown = q.GetWaiting()
		return queueSentence(q) + fmt.Sprintf(c.question, waitingIn(r.GetShown().GetCount())), nil
	}

	reply, err := change(s, question, s.ChangeQueue, r)
	switch {
	case err != nil:
		return err
	case reply.GetDeleted() > 0:
		what = waitingIn(reply.GetDeleted())
	case reply.GetChanged():
		what = "all waiting elements of " + what
	case r.GetShown() != nil:
		c.unchanged = "Nothing was changed, because none of these elements waits in %s any more."
	}
	return c.print(s, reply, what)
}

// print prints the result of a change of what, and the queue after it.
func (c queueChange) print(s *session, reply *adminv1.ChangeQueueResponse, what string) error {
	result := c.unchanged
	if reply.GetChanged() {
		result = c.done
	}
	if err := s.print(reply, result+"\n", what); err != nil || s.output == asJSON || reply.GetQueue() == nil {
		return err
	}
	_, err := fmt.Fprintln(s.out, human.Clean(withError(fmt.Sprintf("Now: %s; %s", elements(reply.GetQueue()), queueState(reply.GetQueue())), reply.GetQueue())))
	return err
}

// wasDone reports whether an earlier command has skipped the element of a request.
func (c queueChange) wasDone(s *session, r *adminv1.ChangeQueueRequest) bool {
	if c.change != adminv1.QueueChange_QUEUE_CHANGE_SKIP {
		return false
	}
	list, _ := listDead(s, &adminv1.DeadLetterSelection{Kind: r.GetKind(), Key: r.GetKey(), Method: r.GetMethod()}, 10*maxPage)
	return slices.ContainsFunc(list.GetDeadLetters(), func(l *adminv1.DeadLetter) bool { return l.GetId() == r.GetElement() && !l.GetBlocksQueue() })
}

// find returns the queue of a request. It returns nil for an actor that has never stored anything, if the request allows that.
func (c queueChange) find(s *session, r *adminv1.ChangeQueueRequest) (*adminv1.Queue, error) {
	actor, err := s.actor(r.GetKind(), r.GetKey())
	switch {
	case err != nil:
		return nil, err
	case actor.GetVersion() > 0:
		return queueOf(s, actor, r.GetMethod())
	case r.GetAllowNew():
		return nil, nil
	}
	advice := "check its key with cajun queues"
	if c.change == adminv1.QueueChange_QUEUE_CHANGE_PAUSE {
		advice += ", or add --new to pause the queue before its first element"
	}
	return nil, fmt.Errorf("nothing was changed, because %s has never stored anything: %s", actorName(r.GetKind(), r.GetKey()), advice)
}

func elements(q *adminv1.Queue) string {
	if q.GetLength() == 1 {
		return "1 element"
	}
	return count(q.GetLength()) + " elements"
}

// queueSentence describes a queue before a question. q may be nil.
func queueSentence(q *adminv1.Queue) string {
	if q == nil {
		return ""
	}
	return fmt.Sprintf("The queue has %s (%s). ", elements(q), withError(queueState(q), q))
}
