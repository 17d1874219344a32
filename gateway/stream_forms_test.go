package gateway_test

import (
	"context"
	"fmt"
	"net/http"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connectgzip"
	"connectrpc.com/connect/v2/connecthttp"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

// withoutSum is the stream of a guest, whose events lose their sums.
type withoutSum struct{ connect.ServerStream }

func (s withoutSum) Send(m any) error {
	event := m.(proto.Message).ProtoReflect()
	event.Clear(event.Descriptor().Fields().ByName("sum"))
	return s.ServerStream.Send(m)
}

func hideSumFromGuests(next connect.ServerFunc) connect.ServerFunc {
	return func(ctx context.Context, spec connect.Spec, stream connect.ServerStream) error {
		if info, _ := connect.CallInfoForServerContext(ctx); info.RequestHeader().Has("Guest") {
			stream = withoutSum{stream}
		}
		return next(ctx, spec, stream)
	}
}

// eachDeskGateway runs a test in fake time, with a gateway on the node of the desks and with one on another node.
func eachDeskGateway(t *testing.T, opts []gateway.Option, f func(*testing.T, *office, http.Handler, *pipeServer)) {
	for _, isRemote := range []bool{false, true} {
		bubble.Test(t, func(t *testing.T) {
			o := &office{t: t, Cluster: cajuntest.Start(t, 0), runs: map[string]int{}}
			node := o.Add(o.host())
			if isRemote {
				node = o.Add()
			}
			h := socketHandler(o.Node(node), opts...)
			f(t, o, h, servePipes(t, h))
		})
	}
}

// TestEqualEventsAreConvertedOnce opens streams one after the other. Each begins with the same event, whose JSON is large enough for compression.
func TestEqualEventsAreConvertedOnce(t *testing.T) {
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	key := strings.Repeat(`"`, cajun.MaxKey)
	test := func(t *testing.T, o *office, h http.Handler, p *pipeServer) {
		o.add(t, key, 7)
		read := func() {
			p.open(t).greet().desk("stream", 1, "Watch", key, "").want(fmt.Sprintf(`1 {"desk":%q,"sum":"7"}`, key))
			for _, opts := range [][]connecthttp.Option{nil, {connecthttp.WithProtoJSON()}} {
				opts = append(opts, connecthttp.WithCompressors(connectgzip.New()))
				client := connect.NewClient(connecthttp.NewTransport(p.client(), "http://localhost", opts...))
				wantSum(t, follow(t.Context(), t, client, key), 7)
			}
		}

		read()
		first := gateway.EventForms(h)
		read()
		if again := gateway.EventForms(h); len(first) != 2 || !slices.Equal(again, first) {
			t.Errorf("got %d forms and then %d, want the same ones for JSON and for compressed JSON", len(first), len(again))
		}

		clear(first)
		synctest.Wait()
		runtime.GC()
		if kept := gateway.EventForms(h); len(kept) > 0 {
			t.Errorf("idle streams keep %d forms in memory", len(kept))
		}
	}
	eachDeskGateway(t, nil, test)
	eachDeskGateway(t, []gateway.Option{gateway.WithInterceptors(hideSumFromGuests)}, test)
}

func TestInterceptorChangesOnlyItsOwnEvent(t *testing.T) {
	opts := []gateway.Option{gateway.WithInterceptors(hideSumFromGuests)}
	eachDeskGateway(t, opts, func(t *testing.T, o *office, _ http.Handler, p *pipeServer) {
		var members, guests []*socket
		for range 3 {
			members = append(members, p.open(t).greet().desk("stream", 1, "Watch", "k", ""))
			guests = append(guests, p.open(t, "Guest", "yes").greet().desk("stream", 1, "Watch", "k", ""))
		}
		for _, s := range slices.Concat(members, guests) {
			s.want(`1 {"desk":"k"}`)
		}

		o.add(t, "k", 7)
		for i := range members {
			members[i].want(`1 {"desk":"k","sum":"7"}`)
			guests[i].want(`1 {"desk":"k"}`)
		}
	})
}
