package main

import (
	"context"
	"fmt"
	"strings"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	assistantv1 "github.com/cajun-go/cajun/examples/gen/assistant/v1"
	"github.com/cajun-go/cajun/examples/gen/assistant/v1/assistantv1cajun"
)

// assistant runs the processes. Its model passes each token to emit. For a prompt that it refuses, it returns a cajun.Final error.
type assistant struct {
	model func(ctx context.Context, prompt string, emit func(token string) error) error
}

// Ask finds the topics of a question, lets a child research each of them, and writes the answer. The user pays only for a
// whole answer: after a Stop or an error, the compensation gives all tokens back.
func (a assistant) Ask(p *cajun.Process[*conversation], q *assistantv1.Question) (*assistantv1.Text, error) {
	if q.GetUser() == "" || q.GetMaxTokens() == 0 {
		return nil, connect.NewError(connect.CodeInvalidArgument, "the question needs a user and max_tokens")
	}
	p.Compensate(func(p *cajun.Process[*conversation]) error { return p.Turn("give back", pay(q, 0)) })
	if err := p.Turn("begin", begin(q)); err != nil {
		return nil, err
	}
	plan, err := cajun.Step(p, "plan", func(ctx context.Context, key string) (*assistantv1.Text, error) {
		_ = key // the model knows no keys, and a second call only costs tokens
		return a.complete(ctx, "Name the topics:\n"+q.GetText(), unseen)
	})
	if err != nil {
		return nil, err
	}
	if p.Version() >= 2 { // Questions that have begun with version 1 keep their steps.
		if err := p.Turn("show topics", showTopics(plan.GetText())); err != nil {
			return nil, err
		}
	}
	findings, err := research(p, strings.Fields(plan.GetText()))
	if err != nil {
		return nil, err
	}
	prompt := "Answer with these findings:\n"
	tokens := plan.GetTokens()
	for _, f := range findings {
		prompt, tokens = prompt+f.GetText(), tokens+f.GetTokens()
	}
	answer, err := cajun.Step(p, "answer", func(ctx context.Context, key string) (*assistantv1.Text, error) {
		_ = key // the model knows no keys, and a second call only costs tokens
		return a.complete(ctx, prompt, func(token string) error {
			_, err := assistantv1cajun.NewConversationPid(p, p.Key()).Write(ctx, &assistantv1.Piece{Text: token, Attempt: cajun.AttemptID(ctx)})
			return err
		})
	})
	if err != nil {
		return nil, err
	}
	answer.Tokens = min(tokens+answer.GetTokens(), q.GetMaxTokens())
	return answer, p.Turn("pay", pay(q, answer.GetTokens()))
}

// research awaits a child for each topic, three at a time. The first error cancels the others, and so does a Stop.
func research(p *cajun.Process[*conversation], topics []string) ([]*assistantv1.Text, error) {
	findings := make([]*assistantv1.Text, len(topics))
	var branches []func(*cajun.Process[*conversation]) error
	for i, topic := range topics {
		branches = append(branches, func(p *cajun.Process[*conversation]) (err error) {
			child := assistantv1cajun.NewResearcherPid(p, fmt.Sprint(p.Key(), "/", i))
			findings[i], err = cajun.Await(p, fmt.Sprint("topic ", i), child.Research, &assistantv1.Topic{Name: topic})
			return err
		})
	}
	return findings, cajun.All(p, "research", 3, branches...)
}

// Research is the process of a child. It may run on another node.
func (a assistant) Research(p *cajun.Process[*researcher], t *assistantv1.Topic) (*assistantv1.Text, error) {
	return cajun.Step(p, "research", func(ctx context.Context, key string) (*assistantv1.Text, error) {
		_ = key // the model knows no keys, and a second call only costs tokens
		return a.complete(ctx, "Research:\n"+t.GetName(), unseen)
	})
}

// complete returns the reply of the model, and shows each token meanwhile.
func (a assistant) complete(ctx context.Context, prompt string, show func(token string) error) (*assistantv1.Text, error) {
	reply := &assistantv1.Text{}
	return reply, a.model(ctx, prompt, func(token string) error {
		reply.Text += token
		reply.Tokens++
		return show(token)
	})
}

func unseen(string) error { return nil }

// begin returns a turn that reserves the tokens of a question, and empties the draft.
func begin(q *assistantv1.Question) func(context.Context, *conversation) error {
	return func(ctx context.Context, c *conversation) error {
		c.draft.Question, c.draft.Topics, c.draft.Text, c.draft.Attempt = q.GetText(), "", "", cajun.AttemptID(ctx)
		_, err := assistantv1cajun.NewBudgetPid(c.self, q.GetUser()).Reserve(ctx, &assistantv1.Tokens{Conversation: c.self.Key(), Count: q.GetMaxTokens()})
		if connect.CodeOf(err) == connect.CodeFailedPrecondition {
			return cajun.Final(err) // after other errors, the turn runs again
		}
		return err
	}
}

func showTopics(topics string) func(context.Context, *conversation) error {
	return func(_ context.Context, c *conversation) error {
		c.draft.Topics = topics
		return nil
	}
}

// pay returns a turn that spends some of the reserved tokens, and gives the others back.
func pay(q *assistantv1.Question, tokens uint32) func(context.Context, *conversation) error {
	return func(ctx context.Context, c *conversation) error {
		_, err := assistantv1cajun.NewBudgetPid(c.self, q.GetUser()).Settle(ctx, &assistantv1.Tokens{Conversation: c.self.Key(), Count: tokens})
		return err
	}
}

type researcher struct{}

func newResearcher(*cajun.Self) (*researcher, error) { return &researcher{}, nil }
