package recipes

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	recipesv1 "github.com/cajun-go/cajun/examples/gen/recipes/v1"
	"github.com/cajun-go/cajun/examples/gen/recipes/v1/recipesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

func verdictFor(token string, isSigned bool) *recipesv1.Callback {
	return &recipesv1.Callback{Token: token, Verdict: &recipesv1.Verdict{IsSigned: isSigned}}
}

// signing is a contract whose workflow has sent its token.
type signing struct {
	pid   cajun.Target
	run   cajun.ProcessCall[*emptypb.Empty, *recipesv1.Verdict]
	token string
}

func TestCallback(t *testing.T) {
	var tokens chan string
	ask := notary(func(_ context.Context, _, token string) error {
		tokens <- token
		return nil
	})
	inCluster(t, recipesv1cajun.HostContract(newContract, ask), func(t *testing.T, c *cajuntest.Cluster) {
		tokens = make(chan string, 10)
		ctx := t.Context()
		start := func(id string) signing {
			pid := recipesv1cajun.NewContractPid(c.Client(), id)
			run := cajun.ProcessOfCall(pid.Collect)
			check(t, run.Start(ctx, &emptypb.Empty{}))
			token := <-tokens
			c.Advance(time.Second)
			return signing{pid, run, token}
		}
		answer := func(token string, isSigned bool) error { return callBack(ctx, c.Client(), verdictFor(token, isSigned)) }

		signed := start("lease.1")
		wantCode(t, "a wrong token", answer("guess.lease.1", true), connect.CodeNotFound)
		wantCode(t, "a token without a key", answer("guess", true), connect.CodeInvalidArgument)
		wantCode(t, "no verdict", callBack(ctx, c.Client(), &recipesv1.Callback{Token: signed.token}), connect.CodeInvalidArgument)
		unused := recipesv1cajun.NewContractPid(c.Client(), "unused")
		wantCode(t, "no token yet", errorOf(unused.Answer(ctx, verdictFor("", true))), connect.CodeNotFound)
		crash(c, signed.pid)
		check(t, answer(signed.token, true))
		crash(c, signed.pid)
		wantEqual(t, "is signed", must(signed.run.Result(ctx))(t).GetIsSigned(), true)
		check(t, answer(signed.token, true))
		wantCode(t, "another answer", answer(signed.token, false), connect.CodeAlreadyExists)

		cancelled := start("cancelled")
		check(t, cajun.Cancel(ctx, recipesv1cajun.NewContractPid(c.Client(), "cancelled").Collect))
		wantCode(t, "after a cancellation", answer(cancelled.token, true), connect.CodeFailedPrecondition)

		late := start("late")
		c.Advance(signingTime)
		wantCode(t, "after the timeout", answer(late.token, true), connect.CodeFailedPrecondition)
		wantCode(t, "result without an answer", errorOf(late.run.Result(ctx)), connect.CodeDeadlineExceeded)
		check(t, answer(signed.token, true))
		wantNoDeadLetters(t, c, recipesv1cajun.ContractKind)
	})
}

// TestCallbackBeforeTheStepEnds lets the service answer at once, while its response to the step reports a failure.
func TestCallbackBeforeTheStepEnds(t *testing.T) {
	var client *cajun.Node
	ask := notary(func(ctx context.Context, key, token string) error {
		return cajun.Final(errors.Join(errors.New("bad gateway"), callBack(cajun.WithIdempotencyKey(ctx, key), client, verdictFor(token, true))))
	})
	inCluster(t, recipesv1cajun.HostContract(newContract, ask), func(t *testing.T, c *cajuntest.Cluster) {
		client = c.Client()
		verdict := must(recipesv1cajun.NewContractPid(client, "lease").Collect(t.Context(), &emptypb.Empty{}))(t)
		wantEqual(t, "is signed", verdict.GetIsSigned(), true)
	})
}

// TestSimulationOfCallback answers around the timeout. The workflow has the answer exactly if the service was told so.
func TestSimulationOfCallback(t *testing.T) {
	thorough.Only(t, "a search takes seconds")
	for _, early := range []time.Duration{time.Second, 0} {
		t.Run(fmt.Sprint(early), func(t *testing.T) {
			cajuntest.Simulate(t, func(s *cajuntest.Sim) {
				var first sync.Once
				var token string
				asked := make(chan struct{})
				ask := notary(func(ctx context.Context, _, sent string) error {
					return s.Outside(ctx, "ask", func() {
						first.Do(func() {
							token = sent
							close(asked)
						})
						if sent != token {
							s.Error("the service has got two tokens")
						}
					})
				})
				client := s.Start(3, recipesv1cajun.HostContract(newContract, ask))
				run := cajun.ProcessOfCall(recipesv1cajun.NewContractPid(client, "lease").Collect)

				var answered error
				s.Go("service", func(ctx context.Context) {
					succeed(s, run.Start(ctx, &emptypb.Empty{}))
					select {
					case <-asked:
					case <-ctx.Done():
						return
					}
					s.Sleep(ctx, signingTime-early)
					answered = callBack(ctx, client, verdictFor(token, true))
				})
				s.Settle(2 * signingTime)
				if verdict, err := run.Result(s.Context()); verdict.GetIsSigned() != (answered == nil) {
					s.Errorf("the callback has returned %v, and the workflow %v (error: %v)", answered, verdict, err)
				}
			})
		})
	}
}
