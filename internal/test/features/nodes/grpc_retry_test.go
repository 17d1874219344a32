//go:build slow

package nodes

import (
	"context"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"connectrpc.com/connect/v2"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun"
	labv1 "github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1"
)

// retryAll is a policy that makes three attempts after each code in these tests.
const retryAll = `{"methodConfig": [{"name": [{}], "retryPolicy": {"maxAttempts": 3, "initialBackoff": "0.001s", "maxBackoff": "0.001s",
  "backoffMultiplier": 1, "retryableStatusCodes": ["UNAVAILABLE", "RESOURCE_EXHAUSTED", "INTERNAL", "INVALID_ARGUMENT", "UNIMPLEMENTED"]}}]}`

// retrying is a gRPC client with the policy retryAll, and its gateway.
type retrying struct {
	*grpc.ClientConn
	attempts atomic.Int32
}

func openRetrying(t *testing.T, scripts map[string]dryrun.Script, opts ...gateway.Option) *retrying {
	t.Helper()
	node := neutral.Start(t, 1, (&dryrun.Lab{Scripts: scripts}).Host(), harness.Quiet()).Node(0)
	c := new(retrying)
	handler := gateway.NewHandler(node, opts...)

	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		c.attempts.Add(1)
		handler.ServeHTTP(w, r)
	}))
	server.Config.Protocols = new(http.Protocols)
	server.Config.Protocols.SetUnencryptedHTTP2(true)
	server.Start()
	t.Cleanup(server.Close)

	var err error
	c.ClientConn, err = grpc.NewClient("passthrough:///"+server.Listener.Addr().String(),
		grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithDefaultServiceConfig(retryAll))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Close() })
	return c
}

// call calls a method of an account, and returns the trailers. It reads a stream up to its first message.
func (c *retrying) call(ctx context.Context, key, method string, script *labv1.Script) (metadata.MD, error) {
	ctx, cancel := context.WithTimeout(metadata.AppendToOutgoingContext(ctx, "cajun-key", key), patience)
	defer cancel()
	stream, err := c.NewStream(ctx, &grpc.StreamDesc{ServerStreams: method == "Watch"}, "/lab.v1.Account/"+method)
	if err != nil {
		return nil, err
	}

	_ = stream.SendMsg(script) // RecvMsg returns its error
	_ = stream.CloseSend()
	if err := stream.RecvMsg(new(emptypb.Empty)); err != nil {
		return stream.Trailer(), err
	}
	return nil, nil
}

// TestRetryPolicyFollowsOutcome checks that a policy retries the calls that had no effect, and no others, whatever their codes are.
func TestRetryPolicyFollowsOutcome(t *testing.T) {
	unavailable := connect.NewError(connect.CodeUnavailable, "not now")
	scripts := map[string]dryrun.Script{
		"answer": func(context.Context, *dryrun.Account, string) error { return unavailable },
		"pass on": func(ctx context.Context, a *dryrun.Account, _ string) error {
			_, err := a.Other("other").Run(ctx, &labv1.Script{Name: "invalid state"})
			return err
		},
		"invalid state": func(_ context.Context, a *dryrun.Account, _ string) error {
			a.State.Log = []string{"\xff"}
			return nil
		},
	}
	authorize := gateway.WithAuthorize(func(_ context.Context, r gateway.Request) (string, error) {
		if r.Key == "refused" {
			return "", unavailable
		}
		return "user", nil
	})
	loseReply := gateway.WithInterceptors(func(next connect.ServerFunc) connect.ServerFunc {
		return func(ctx context.Context, spec connect.Spec, stream connect.ServerStream) error {
			if strings.HasSuffix(spec.Procedure, "/Put") {
				_ = next(ctx, spec, lostReply{stream})
				return unavailable
			}
			return next(ctx, spec, stream)
		}
	})
	c := openRetrying(t, scripts, authorize, loseReply)

	for name, tt := range map[string]struct {
		key, method, script, text, outcome string
		attempts                           int32
	}{
		"refused call":      {key: "refused", method: "Run", outcome: "NOT_EXECUTED", attempts: 3},
		"refused stream":    {key: "refused", method: "Watch", outcome: "NOT_EXECUTED", attempts: 3},
		"unknown method":    {key: "a", method: "Nothing", outcome: "NOT_EXECUTED", attempts: 3},
		"unread large body": {key: "a", method: "Nothing", text: strings.Repeat("x", 200_000), outcome: "NOT_EXECUTED", attempts: 3},
		"not committed":     {key: "a", method: "Run", script: "invalid state", outcome: "NOT_COMMITTED", attempts: 3},
		"answered":          {key: "a", method: "Run", script: "answer", outcome: "ANSWERED", attempts: 1},
		"passed on":         {key: "a", method: "Run", script: "pass on", outcome: "ANSWERED", attempts: 1},
		"maybe executed":    {key: "a", method: "Put", outcome: "MAYBE_EXECUTED", attempts: 1},
	} {
		c.attempts.Store(0)
		trailers, err := c.call(neutral.Context(t), tt.key, tt.method, &labv1.Script{Name: tt.script, Text: tt.text})
		if got := c.attempts.Load(); got != tt.attempts || !slices.Equal(trailers["cajun-outcome"], []string{tt.outcome}) {
			t.Errorf("%s: %d attempts, want %d with the outcome %s: %v, trailers %v", name, got, tt.attempts, tt.outcome, err, trailers)
		}

		// A retry shows that the policy has the code. And grpc-go loses the code if the last attempt ends while it still sends the request.
		code := status.Code(err)
		isInPolicy := strings.Contains(strings.ReplaceAll(retryAll, "_", ""), strings.ToUpper(code.String()))
		if tt.attempts == 1 && !isInPolicy {
			t.Errorf("%s: the policy lacks the code %v", name, code)
		}
	}
}

// lostReply is a stream that sends nothing.
type lostReply struct{ connect.ServerStream }

func (lostReply) Send(any) error { return nil }

// TestRetryPolicyGetsPushback checks the refusal of a full gateway, which it encodes once and then sends from a cache.
func TestRetryPolicyGetsPushback(t *testing.T) {
	entered := make(chan struct{})
	c := openRetrying(t, map[string]dryrun.Script{"wait": func(ctx context.Context, _ *dryrun.Account, _ string) error {
		close(entered)
		<-ctx.Done()
		return nil
	}}, gateway.WithMaxRequests(1))

	ctx, cancel := context.WithCancel(neutral.Context(t))
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		_, _ = c.call(ctx, "a", "Run", &labv1.Script{Name: "wait"})
	}()
	defer func() {
		cancel()
		<-ended
	}()
	select {
	case <-entered:
	case <-ended:
		t.Fatal("the first call has not reached its handler")
	}

	c.attempts.Store(0)
	trailers, err := c.call(neutral.Context(t), "b", "Run", new(labv1.Script))
	isRefused := status.Code(err) == codes.ResourceExhausted && slices.Equal(trailers["grpc-retry-pushback-ms"], []string{"1000"})
	if got := c.attempts.Load(); got != 3 || !isRefused {
		t.Errorf("%d attempts, want 3: %v, trailers %v", got, err, trailers)
	}
}
