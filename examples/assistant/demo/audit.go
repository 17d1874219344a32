package demo

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	assistantv1 "github.com/cajun-go/cajun/examples/gen/assistant/v1"
	"github.com/cajun-go/cajun/examples/gen/assistant/v1/assistantv1cajun"
	"github.com/cajun-go/cajun/examples/internal/harness"
)

// evidence contains what the users have seen, and what the actors have stored.
type evidence struct {
	questions   []*question
	drafts      map[int]string
	budgets     map[string]*assistantv1.BudgetState
	deadLetters []string
	// hasTopics has the questions whose drafts show their topics. deployment is that of the version which shows them.
	hasTopics  map[int]bool
	deployment harness.Deployment
}

// collect reads the actors. It does not wait, because each compensation must have ended before its caller gets the error.
func collect(ctx context.Context, node *cajun.Node, questions []*question) (*evidence, error) {
	e := &evidence{questions: questions, drafts: map[int]string{}, hasTopics: map[int]bool{}, budgets: map[string]*assistantv1.BudgetState{}}
	for _, q := range questions {
		draft, err := q.conversation(node).Show(ctx, &emptypb.Empty{})
		if err != nil {
			return nil, err
		}
		e.drafts[q.number] = draft.GetText()
		e.hasTopics[q.number] = draft.GetTopics() != ""
		e.budgets[q.user()], err = assistantv1cajun.NewBudgetPid(node, q.user()).Show(ctx, &emptypb.Empty{})
		if err != nil {
			return nil, err
		}
	}
	for _, kind := range []string{assistantv1cajun.ConversationKind, assistantv1cajun.ResearcherKind} {
		for letter, err := range node.DeadLetters(ctx, kind) {
			if err != nil {
				return nil, err
			}
			e.deadLetters = append(e.deadLetters, fmt.Sprintf("%s has a dead letter: %s", kind, letter.Reason))
		}
	}
	return e, nil
}

// audit returns a description of each error that it finds.
func (e *evidence) audit() (found []string) {
	owed := make(map[string]uint32)
	for _, q := range e.questions {
		if fault := q.fault(e.drafts[q.number]); fault != "" {
			found = append(found, fmt.Sprintf("question %d %s", q.number, fault))
		}
		if q.err != nil {
			continue
		}
		owed[q.user()] += q.price()
		if fault := e.deployment.Fault(q.asked, q.seen, e.hasTopics[q.number]); fault != "" {
			found = append(found, fmt.Sprintf("question %d %s", q.number, fault))
		}
	}
	for user, b := range e.budgets {
		if b.GetSpent() != owed[user] || len(b.GetReserved()) > 0 {
			found = append(found, fmt.Sprintf("%s has answers for %d tokens, but the budget is {%v}", user, owed[user], b))
		}
	}
	return append(found, e.deadLetters...)
}

// price is that of the answer. The model repeats each word in the plan, in a finding and in the answer.
func (q *question) price() uint32 { return min(3*uint32(len(strings.Fields(q.text))), q.maxTokens) }

// fault tells what is wrong with a question, if anything is.
func (q *question) fault(lastDraft string) string {
	switch mixed := slices.IndexFunc(q.drafts, isMixed); {
	case !slices.Contains(q.ends, q.end()):
		return fmt.Sprintf("has ended with the error %v, want %v", q.err, q.ends)
	case q.stopErr != nil:
		return fmt.Sprint("could not be stopped: ", q.stopErr)
	case mixed >= 0:
		return fmt.Sprintf("has shown tokens of several attempts: %q", q.drafts[mixed])
	case q.err != nil:
		return ""
	case unmarked(q.answer.GetText()) != q.text || q.answer.GetTokens() != q.price():
		return fmt.Sprintf("has the wrong answer {%v}", q.answer)
	case lastDraft != q.answer.GetText():
		return fmt.Sprintf("shows %q, but its answer is %q", lastDraft, q.answer.GetText())
	}
	return ""
}
