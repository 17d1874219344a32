//go:build slow

package demo

import (
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	assistantv1 "github.com/cajun-go/cajun/examples/gen/assistant/v1"
)

// TestAudit checks that the audit finds each sort of error.
func TestAudit(t *testing.T) {
	const text = "sun/1/2/a rain/1/3/a "
	canceled := connect.NewError(connect.CodeCanceled, "stopped")
	for want, spoil := range map[string]func(*evidence, *question){
		"":                     func(*evidence, *question) {},
		"has ended with":       func(_ *evidence, q *question) { q.ends = []string{"canceled"} },
		"could not be stopped": func(_ *evidence, q *question) { q.stopErr = canceled },
		"several attempts":     func(_ *evidence, q *question) { q.drafts = []string{"sun/1/2/b sun/1/2/a "} },
		"wrong answer":         func(_ *evidence, q *question) { q.answer.Text = "sun/1/2/a " },
		"but its answer is":    func(e *evidence, _ *question) { e.drafts[0] = "sun/1/2/b rain/1/3/b " },
		"answers for 0 tokens": func(_ *evidence, q *question) { q.err = canceled },
		"reserved":             func(e *evidence, q *question) { e.budgets[q.user()].Reserved = map[string]uint32{"0": 50} },
		"lacks the step":       func(_ *evidence, q *question) { q.asked = time.Now() },
		"has the step":         func(e *evidence, _ *question) { e.hasTopics, e.deployment.From = map[int]bool{0: true}, time.Now() },
		"dead letter":          func(e *evidence, _ *question) { e.deadLetters = []string{"a dead letter"} },
	} {
		q := &question{script: script{"sun rain", 50, true, []string{answered, "canceled"}}, answer: &assistantv1.Text{Text: text, Tokens: 6}}
		e := &evidence{questions: []*question{q}, drafts: map[int]string{0: text}, budgets: map[string]*assistantv1.BudgetState{q.user(): {Spent: 6}}}
		spoil(e, q)
		if found := strings.Join(e.audit(), "\n"); !strings.Contains(found, want) || (want == "" && found != "") {
			t.Errorf("the audit finds %q, want %q", found, want)
		}
	}
}
