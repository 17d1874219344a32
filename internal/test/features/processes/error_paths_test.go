package processes

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"iter"
	"net"
	"strings"
	"syscall"
	"testing"

	connectv1 "connectrpc.com/connect"
	"connectrpc.com/connect/v2"
	grpcstatus "google.golang.org/grpc/status"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// Each method of a failer returns the error with the number in its request, in another way.
var (
	failers        = &cajun.Kind{Name: "shop.v1.Failer", Delivery: guarantee.ExactlyOnce, Shards: 8}
	failPlainly    = cajun.NewMethod[*wrappedInt, *wrappedInt](failers, "Plainly", cajun.MethodOptions{})
	failKeeping    = cajun.NewMethod[*wrappedInt, *wrappedInt](failers, "Keeping", cajun.MethodOptions{})
	failNested     = cajun.NewMethod[*wrappedInt, *wrappedInt](failers, "Nested", cajun.MethodOptions{})
	failInStream   = cajun.NewStream[*wrappedInt, *wrappedInt](failers, "InStream", cajun.MethodOptions{})
	failInWorkflow = cajun.NewMethod[*wrappedInt, *wrappedInt](failers, "InWorkflow", cajun.MethodOptions{Process: true, Once: cajun.OnceEver})
	failInOthers   = cajun.NewMethod[*wrappedInt, *wrappedInt](failers, "InOthers", cajun.MethodOptions{Process: true})
)

type failerPid struct{ cajun.Pid }

func failer(from cajun.Caller, key string) failerPid {
	return failerPid{cajun.NewPid(from, failers, key)}
}

func (p failerPid) InWorkflow(ctx context.Context, n *wrappedInt) (*wrappedInt, error) {
	return failInWorkflow.Call(ctx, p.Pid, n)
}

// StatusError stands for a sentinel of another type.
type StatusError struct{ Status int }

func (e StatusError) Error() string        { return fmt.Sprint("status ", e.Status) }
func (e StatusError) Is(target error) bool { return target == errExpired && e.Status == 410 }

// foundIn names what errors.Is and errors.As find in an error.
func foundIn(err error) string {
	var found []string
	for _, target := range []error{errDeclined, errExpired, io.EOF, fs.ErrNotExist, context.DeadlineExceeded, cajun.ErrOverloaded,
		cajun.ErrInvalidKey, cajun.ErrClosed} {
		if errors.Is(err, target) {
			found = append(found, target.Error())
		}
	}
	if card, ok := errors.AsType[*CardError](err); ok {
		found = append(found, fmt.Sprint(*card))
	}
	if network, ok := errors.AsType[net.Error](err); ok {
		found = append(found, fmt.Sprintf("%T", network))
	}
	return strings.Join(found, ", ")
}

// codedAs describes the code, the text and the program's details of an error.
func codedAs(err error) string {
	e, _ := errors.AsType[*connect.Error](err)
	if e == nil {
		return fmt.Sprint("no code: ", err)
	}
	text := e.Error()
	for _, d := range e.Details() {
		if !strings.HasPrefix(d.Type, "cajun.") {
			text += " +" + d.Type
		}
	}
	return text
}

// servedAs returns what the servers of gRPC and connect-go v1 send, if that is the same.
func servedAs(err error) string {
	status := grpcstatus.Convert(err)
	ofGRPC := connect.NewError(connect.Code(status.Code()), status.Message()).Error()
	if v1, _ := errors.AsType[*connectv1.Error](err); v1 == nil || v1.Error() != ofGRPC {
		return fmt.Sprintf("%s, but in v1 %v", ofGRPC, v1)
	}
	return ofGRPC
}

func TestErrorIsTheSameOnEveryPath(t *testing.T) {
	const hidden = "internal: the actor failed"
	v1 := connectv1.NewError(connectv1.CodeNotFound, errDeclined)
	detail, _ := connectv1.NewErrorDetail(number(1))
	v1.AddDetail(detail)
	sorts := []struct {
		err                  error
		found, coded, served string
		// inStep is what a step's own error has besides.
		inStep string
	}{
		{err: errDeclined, found: "declined", coded: "unknown: declined", served: hidden},
		{err: fmt.Errorf("a: %w", errors.Join(io.EOF, errExpired)), found: "expired, EOF", coded: "unknown: a: EOF\nexpired", served: hidden},
		{err: &CardError{7, "stolen"}, found: "{7 stolen}", coded: "unknown: card: stolen", served: hidden},
		{err: StatusError{410}, found: "expired", coded: "unknown: status 410", served: hidden},
		{err: StatusError{500}, coded: "unknown: status 500", served: hidden},
		{err: syscall.ENOENT, found: "file does not exist, syscall.Errno", coded: "unknown: " + syscall.ENOENT.Error(), served: hidden},
		{err: cajun.Final(errDeclined), found: "declined", coded: "unknown: declined", served: hidden},
		{err: fmt.Errorf("secret: %w", connect.NewError(connect.CodeAborted, "no").WithCause(errExpired).WithDetail(&connect.ErrorDetail{Type: "a.B"})),
			found: "expired", coded: "aborted: no +a.B", served: "aborted: no"},
		{err: connect.NewError(connect.CodeNotFound, "secret").WithRemote(), coded: "unknown: not_found: secret", served: hidden},
		{err: v1, found: "declined", coded: "not_found: declined +google.protobuf.Int64Value", served: "not_found: declined"},
		{err: connectv1.NewWireError(connectv1.CodeNotFound, errDeclined), found: "declined", coded: "unknown: not_found: declined", served: hidden},
		{err: fmt.Errorf("%w", cajun.ErrOverloaded), coded: "unknown: " + cajun.ErrOverloaded.Error(), served: hidden, inStep: cajun.ErrOverloaded.Error()},
	}

	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		errorOf := func(n *wrappedInt) error { return sorts[n.GetValue()].err }
		want := func(path string, n *wrappedInt, what, got, want string) {
			if got != want {
				t.Errorf("%s, error %d: %s is %q, want %q", path, n.GetValue(), what, got, want)
			}
		}
		inOthers := func(p *process, n *wrappedInt) (*wrappedInt, error) {
			sort := sorts[n.GetValue()]
			_, err := cajun.Await(p, "child", failer(p, fmt.Sprint("child ", p.Key(), n.GetValue())).InWorkflow, n)
			want("Await", n, "the cause", foundIn(err), sort.found)
			want("Await", n, "the error", codedAs(err), sort.coded)
			want("step", n, "the cause", foundIn(failWith(p, "own", sort.err)), sort.found+sort.inStep)

			err = p.Turn("call", func(ctx context.Context, o *order) error {
				_, err := failPlainly.Call(ctx, failer(o.self, "called").Pid, n)
				return cajun.Final(err)
			})
			want("call of a turn", n, "the cause", foundIn(err), sort.found)
			want("call of a turn", n, "the error", codedAs(err), sort.coded)
			return nil, err
		}
		c := harness.Start(t, 2, mode, cajun.HostWithState(failers, newOrder,
			cajun.Handle(failPlainly, func(_ *order, _ context.Context, n *wrappedInt) (*wrappedInt, error) { return nil, errorOf(n) }),
			cajun.Handle(failKeeping, func(_ *order, _ context.Context, n *wrappedInt) (*wrappedInt, error) {
				return nil, cajun.Keep(errorOf(n))
			}),
			cajun.Handle(failNested, func(o *order, ctx context.Context, n *wrappedInt) (*wrappedInt, error) {
				_, err := failKeeping.Call(ctx, failer(o.self, "called").Pid, n)
				want("in a handler", n, "the cause", foundIn(err), sorts[n.GetValue()].found)
				return nil, err
			}),
			cajun.HandleStream(failInStream, func(_ *order, _ context.Context, n *wrappedInt) (iter.Seq2[*wrappedInt, error], error) {
				return func(yield func(*wrappedInt, error) bool) { yield(nil, errorOf(n)) }, nil
			}),
			cajun.HandleProcessWithReply(failInWorkflow, func(_ *process, n *wrappedInt) (*wrappedInt, error) { return nil, errorOf(n) }),
			cajun.HandleProcessWithReply(failInOthers, inOthers)))

		// One of these keys is on the node of the actor "called", and the other one is not.
		var keys [2]string
		for i := 0; keys[0] == "" || keys[1] == ""; i++ {
			pid := failer(c.Client(), fmt.Sprint(i)).Pid
			_, _ = failPlainly.Call(t.Context(), pid, number(0)) // so that it has an owner
			keys[c.Owner(pid)] = fmt.Sprint(i)
		}

		for i, sort := range sorts {
			n := number(int64(i))
			check := func(path string, outcome guarantee.Outcome) func(*wrappedInt, error) {
				return func(_ *wrappedInt, err error) {
					want(path, n, "the cause", foundIn(err), sort.found)
					want(path, n, "the error", codedAs(err), sort.coded)
					want(path, n, "a server's error", servedAs(err), sort.served)
					want(path, n, "the outcome", cajun.OutcomeOf(err).String(), outcome.String())
				}
			}
			ctx := t.Context()
			for node, key := range keys {
				path := fmt.Sprintf("from node 0 to node %d, ", node)
				pid := failer(c.Node(0), key).Pid
				check(path+"plain", guarantee.Answered)(failPlainly.Call(ctx, pid, n))
				check(path+"nested", guarantee.Answered)(failNested.Call(ctx, pid, n))
				check(path+"call of a step of a workflow", guarantee.Answered)(failInOthers.Call(ctx, pid, n))
				for range 2 {
					check(path+"key", guarantee.Answered)(failPlainly.Call(cajun.WithIdempotencyKey(ctx, fmt.Sprint("a", i)), pid, n))
					check(path+"Keep", guarantee.Kept)(failKeeping.Call(cajun.WithIdempotencyKey(ctx, fmt.Sprint("b", i)), pid, n))
				}
				events, err := failInStream.Open(ctx, pid, n)
				if err != nil {
					t.Fatal(err)
				}
				for event, err := range events {
					check(path+"stream", guarantee.Answered)(event, err)
				}
			}

			pid := failer(c.Client(), fmt.Sprint("workflow ", i))
			check("workflow", guarantee.Answered)(pid.InWorkflow(ctx, n))
			check("Result", guarantee.Answered)(cajun.ProcessOfCall(pid.InWorkflow).Result(ctx))
		}
	})
}

// TestFateOfNestedCallStaysThere has a handler that returns Cajun's error about its own call.
func TestFateOfNestedCallStaysThere(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		c := harness.Start(t, 1, cajun.HostWithState(failers, newOrder,
			cajun.Handle(failNested, func(o *order, ctx context.Context, n *wrappedInt) (*wrappedInt, error) {
				_, err := failPlainly.Call(ctx, failer(o.self, "").Pid, n)
				if !errors.Is(err, cajun.ErrInvalidKey) {
					t.Errorf("the handler gets %v", err)
				}
				return nil, errors.Join(err, errDeclined)
			})))
		if _, err := failNested.Call(t.Context(), failer(c.Node(0), "a").Pid, number(0)); foundIn(err) != "declined" {
			t.Errorf("the caller finds %s", foundIn(err))
		}
	})
}
