//go:build slow

package console_test

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/console"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun"
	labv1 "github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1/labv1cajun"
	"github.com/cajun-go/cajun/internal/testserver"
)

// watched is a site with accounts. Its console runs on a node that hosts none.
type watched struct {
	site
	t *testing.T
	// operator is the answer of the authorizer. With nil, it refuses.
	operator atomic.Pointer[console.Operator]
}

func openWatched(t *testing.T) *watched {
	addr := testserver.FreeAddress(t)
	s := &watched{site: site{Cluster: cajuntest.Start(t, 0), url: "http://" + addr, log: new(records)}, t: t}
	s.operator.Store(&console.Operator{Name: "Olga", Data: true, Changes: true})
	s.Add(new(dryrun.Lab).Host())
	s.Add(cajun.WithLogger(slog.New(slog.NewTextHandler(s.log, nil))), console.With(addr, console.WithAuthorize(
		func(*http.Request) (console.Operator, error) {
			if o := s.operator.Load(); o != nil {
				return *o, nil
			}
			return console.Operator{}, errors.New("revoked")
		})))
	return s
}

func (s *watched) put(state *labv1.State) {
	s.t.Helper()
	if _, err := labv1cajun.NewAccountPid(s.Node(0), "secret-key").Put(s.t.Context(), state); err != nil {
		s.t.Fatal(err)
	}
}

// watch opens a stream, and returns the function that receives its next result.
func (s *watched) watch(r *adminv1.WatchCallRequest) func() (*adminv1.WatchCallResponse, error) {
	ctx, cancel := context.WithTimeout(s.t.Context(), time.Minute)
	s.t.Cleanup(cancel)
	stream, err := adminv1connect.NewLiveServiceClient(s.connect("", "")).WatchCall(ctx, r)
	if err != nil {
		return func() (*adminv1.WatchCallResponse, error) { return nil, err }
	}
	s.t.Cleanup(func() { stream.Close() })
	return func() (*adminv1.WatchCallResponse, error) {
		for {
			if reply, err := stream.Receive(); err != nil || len(reply.GetPosition()) > 0 {
				return reply, err
			}
		}
	}
}

func getAccount() *adminv1.WatchCallRequest {
	return &adminv1.WatchCallRequest{Kind: "lab.v1.Account", Key: "secret-key", Method: "Get"}
}

func TestWatchHidesFieldsAndLeavesALine(t *testing.T) {
	s := openWatched(t)
	s.put(&labv1.State{Cents: 1, Pin: "4711", Inner: &labv1.State{Pin: "4711"}})
	first, err := s.watch(getAccount())()
	if first.GetReplyJson() != `{"cents":"1","inner":{}}` {
		t.Fatalf("the first result is %q, %v", first.GetReplyJson(), err)
	}
	if log := s.log.String(); !strings.Contains(log, `reads an actor"`) ||
		!strings.Contains(log, "operator=Olga method=WatchCall") || strings.Contains(log, "secret-key") {
		t.Errorf("the log is\n%s", log)
	}
	if events := operatorEvents(t, s.url); len(events) > 0 {
		t.Errorf("a watch has the events %q", events)
	}
	for want, change := range map[connect.Code]func(*adminv1.WatchCallRequest){
		connect.CodeInvalidArgument:  func(r *adminv1.WatchCallRequest) { r.Method = "Put" },
		connect.CodeNotFound:         func(r *adminv1.WatchCallRequest) { r.Method = "Steal" },
		connect.CodePermissionDenied: func(r *adminv1.WatchCallRequest) { r.Kind = "cajun.approval.v1.Approval" },
	} {
		r := getAccount()
		change(r)
		if _, err := s.watch(r)(); connect.CodeOf(err) != want {
			t.Errorf("the watch of %s/%s has the error %v", r.GetKind(), r.GetMethod(), err)
		}
	}
	other := getAccount()
	other.Key, other.Position = "bob", first.GetPosition()
	if _, err := s.watch(other)(); connect.CodeOf(err) != connect.CodeInvalidArgument {
		t.Errorf("the position of another actor has the error %v", err)
	}
}

func TestWatchNeedsTheRightsOfACall(t *testing.T) {
	s := openWatched(t)
	all := s.operator.Load()
	for i, less := range []*console.Operator{nil, {Name: "Olga", Data: true}, {Name: "Olga", Changes: true}} {
		s.operator.Store(all)
		next := s.watch(getAccount())
		if _, err := next(); err != nil {
			t.Fatal(err)
		}
		s.operator.Store(less)
		s.put(&labv1.State{Cents: int64(i + 1)})
		for when, next := range map[string]func() (*adminv1.WatchCallResponse, error){"an open": next, "a new": s.watch(getAccount())} {
			if reply, err := next(); connect.CodeOf(err) != connect.CodePermissionDenied {
				t.Errorf("%s watch of %v has the result %v, %v", when, less, reply, err)
			}
		}
	}
}

func TestWatchesOfAConsoleAreBounded(t *testing.T) {
	s := openWatched(t)
	for range 64 {
		if _, err := s.watch(getAccount())(); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := s.watch(getAccount())(); connect.CodeOf(err) != connect.CodeResourceExhausted {
		t.Errorf("a watch above the bound has the error %v", err)
	}
}
