package recipes

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	"strings"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	recipesv1 "github.com/cajun-go/cajun/examples/gen/recipes/v1"
	"github.com/cajun-go/cajun/examples/gen/recipes/v1/recipesv1cajun"
)

const signingTime = 7 * 24 * time.Hour

type contract struct {
	self  *cajun.Self
	state *recipesv1.ContractState
}

func newContract(self *cajun.Self, state *recipesv1.ContractState) (*contract, error) {
	return &contract{self, state}, nil
}

// A notary asks the outside service for a signature. That service later calls back with the token.
type notary func(ctx context.Context, key, token string) error

func (ask notary) Collect(p *cajun.Process[*contract], _ *emptypb.Empty) (*recipesv1.Verdict, error) {
	// The token is stored before it is sent, so even an immediate answer finds it.
	token, err := cajun.Turn(p, "open", func(_ context.Context, c *contract) (string, error) {
		c.state.Token = rand.Text() + "." + p.Key()
		return c.state.Token, nil
	})
	if err != nil {
		return nil, err
	}

	failure := p.Step("ask", func(ctx context.Context, key string) error { return ask(ctx, key, token) })
	if failure == nil {
		cajun.Wait(p, "answer", signingTime, func(c *contract) (bool, bool) { return true, c.state.Verdict != nil })
		failure = connect.NewError(connect.CodeDeadlineExceeded, "nobody has answered")
	}

	// This turn decides, and not the wait. So each answer that was accepted counts.
	verdict, err := cajun.Turn(p, "close", func(_ context.Context, c *contract) (*recipesv1.Verdict, error) {
		c.state.IsClosed = true
		return c.state.Verdict, nil
	})
	if err == nil && verdict == nil {
		return nil, failure
	}
	return verdict, err
}

// Answer accepts the first answer with the token, and its repeats.
func (c *contract) Answer(ctx context.Context, r *recipesv1.Callback) (*emptypb.Empty, error) {
	isKnown := c.state.Token != "" && subtle.ConstantTimeCompare([]byte(r.GetToken()), []byte(c.state.Token)) == 1
	switch {
	case !isKnown:
		return nil, connect.NewError(connect.CodeNotFound, "the token is unknown")
	case r.GetVerdict() == nil:
		return nil, connect.NewError(connect.CodeInvalidArgument, "an answer needs a verdict")
	case proto.Equal(r.GetVerdict(), c.state.Verdict):
		return &emptypb.Empty{}, nil
	case c.state.Verdict != nil:
		return nil, connect.NewError(connect.CodeAlreadyExists, "the token has another answer")
	}

	// A cancelled workflow does not reach its last turn.
	run, err := cajun.ProcessOfCall(recipesv1cajun.NewContractPid(c.self, c.self.Key()).Collect).Status(ctx)
	if err != nil {
		return nil, err
	}
	if c.state.IsClosed || run.State == cajun.ProcessCancelling || run.State == cajun.ProcessCancelled {
		return nil, connect.NewError(connect.CodeFailedPrecondition, "the answer is too late")
	}
	c.state.Verdict = r.GetVerdict()
	return &emptypb.Empty{}, nil
}

// callBack passes an answer to the contract that its token names.
func callBack(ctx context.Context, from cajun.Caller, r *recipesv1.Callback) error {
	_, key, _ := strings.Cut(r.GetToken(), ".")
	_, err := recipesv1cajun.NewContractPid(from, key).Answer(ctx, r)
	return err
}
