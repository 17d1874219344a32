package demo

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	assistantv1 "github.com/cajun-go/cajun/examples/gen/assistant/v1"
	"github.com/cajun-go/cajun/examples/gen/assistant/v1/assistantv1cajun"
	"github.com/cajun-go/cajun/internal/sleep"
)

const (
	// patience is how long a user waits for the end of a question.
	patience = 2 * time.Minute
	// stopWithin is about the time of an answer while nodes are killed, so that a Stop meets each step.
	stopWithin = 4 * time.Second
	// perUser is the number of questions that share a budget. All of them fit into it.
	perUser = 10
	// answered is the end of a question that has no error.
	answered = "answered"
)

// A script is one sort of question.
type script struct {
	text      string
	maxTokens uint32
	stop      bool
	// ends has the correct ends: answered, or codes of errors.
	ends []string
}

func scripts() []script {
	const text = "sun rain wind snow fog hail"
	return []script{
		{text, 50, false, []string{answered}},
		{text, 50, true, []string{answered, "canceled"}},
		{text, 10, false, []string{answered}},
		{"sun " + endless + " rain", 50, true, []string{"canceled"}},
		{endless + " " + forbidden + " rain", 50, false, []string{"permission_denied"}},
		{"sun rain " + broken, 50, false, []string{"unavailable"}},
		{text, 1_000_000, false, []string{"failed_precondition"}},
	}
}

// A question has a conversation of its own.
type question struct {
	script
	number int

	answer *assistantv1.Text
	// err is the error of Ask, and stopErr that of Stop.
	err, stopErr error
	// drafts has the texts that the user has seen.
	drafts []string
	// asked is the time of the question, and seen that of its first draft, or of its end.
	asked, seen time.Time
}

func (q *question) user() string { return fmt.Sprint("user-", q.number/perUser) }

func (q *question) conversation(node *cajun.Node) assistantv1cajun.ConversationPid {
	return assistantv1cajun.NewConversationPid(node, fmt.Sprint(q.number))
}

func (q *question) end() string {
	if q.err != nil {
		return connect.CodeOf(q.err).String()
	}
	return answered
}

// ask waits for the end of the question, and reads the draft meanwhile.
func (q *question) ask(ctx context.Context, node *cajun.Node) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	reading, stopReading := context.WithCancel(ctx)
	var user sync.WaitGroup
	see := sync.OnceFunc(func() { q.seen = time.Now() })
	press := sync.OnceFunc(func() {
		user.Go(func() {
			if q.stop && sleep.For(reading, rand.N(stopWithin)) {
				_, q.stopErr = q.conversation(node).Stop(ctx, &emptypb.Empty{})
			}
		})
	})
	user.Go(func() {
		for draft := range cajun.Watch(reading, q.conversation(node).Show, &emptypb.Empty{}) {
			if draft.GetQuestion() != "" { // a Stop before the question would cancel nothing
				q.drafts = append(q.drafts, draft.GetText())
				see()
				press()
			}
		}
	})
	once := cajun.WithIdempotencyKey(ctx, "question") // with this key, any program could wait for the same answer
	q.asked = time.Now()
	q.answer, q.err = q.conversation(node).Ask(once, &assistantv1.Question{User: q.user(), Text: q.text, MaxTokens: q.maxTokens})
	see()
	stopReading()
	user.Wait()
}

// restarts counts how often the user has seen the answer begin again.
func (q *question) restarts() (n int) {
	for i := 1; i < len(q.drafts); i++ {
		if !strings.HasPrefix(q.drafts[i], q.drafts[i-1]) {
			n++
		}
	}
	return n
}
