//go:build slow && unix

package update

import (
	"context"
	"iter"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connecthttp"
	"google.golang.org/protobuf/encoding/protojson"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/gateway"
	watchv1 "github.com/cajun-go/cajun/gen/cajun/watch/v1"
	bankv1 "github.com/cajun-go/cajun/internal/test/released/update/testdata/gen/bank/v1"
	"github.com/cajun-go/cajun/internal/test/released/update/testdata/gen/bank/v1/bankv1cajun"
	livev1 "github.com/cajun-go/cajun/internal/test/support/gen/live/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/live/v1/livev1cajun"
)

// teller is an actor of a new node that reads two accounts.
type teller struct {
	livev1cajun.UnimplementedDraft
	self *cajun.Self
}

// Get returns the sum of both accounts, and the number of the orders that they have seen.
func (t *teller) Get(ctx context.Context, _ *livev1.Text) (*livev1.Text, error) {
	var cents, orders int64
	for _, key := range []string{"a", "b"} {
		s, err := bankv1cajun.NewAccountPid(t.self, key).Statement(ctx, new(bankv1.StatementRequest))
		if err != nil {
			return nil, err
		}
		cents, orders = cents+s.GetAccount().GetCents(), orders+int64(len(s.GetAccount().GetDeposited()))
	}
	if cents != 0 {
		return &livev1.Text{Text: "a part of a transfer"}, nil
	}
	return &livev1.Text{Number: orders}, nil
}

// TestWatchesDuringUpdate keeps watches open while the node of their actors is updated, and goes back. One calls that node itself,
// and two with different principals reach it through a handler.
func TestWatchesDuringUpdate(t *testing.T) { besideNewest(t, watchesDuringUpdate) }

func watchesDuringUpdate(t *testing.T, released string) {
	s := newEtcd(t).keepVersion()
	current := compile(t, present, program)
	host := s.launch(released, "old")
	node := s.node(livev1cajun.HostDraft(func(self *cajun.Self) (*teller, error) { return &teller{self: self}, nil }))
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	direct, stop := iter.Pull2(cajun.Watch(ctx, bankv1cajun.NewAccountPid(node, "b").Statement, new(bankv1.StatementRequest)))
	defer stop()
	var sums []func() (*livev1.Text, error, bool)
	for _, who := range []string{"ann", "bob"} {
		next, stop := iter.Pull2(cajun.Watch(cajun.WithPrincipal(ctx, who), livev1cajun.NewDraftPid(node, "t").Get, new(livev1.Text)))
		defer stop()
		sums = append(sums, next)
	}
	var orders int64
	transfer := func() {
		t.Helper()
		orders++
		if _, err := bankv1cajun.NewAccountPid(node, "a").Transfer(ctx, &bankv1.TransferRequest{Order: uint64(orders), To: "b", Cents: 1}); err != nil {
			t.Fatal(err)
		}
		if s, err, _ := direct(); err != nil || s.GetAccount().GetCents() != orders {
			t.Fatalf("after transfer %d, the account has %v, %v", orders, s, err)
		}
		for _, next := range sums {
			if sum, err, _ := next(); err != nil || sum.GetNumber() != orders {
				t.Fatalf("after transfer %d, the teller has %v, %v", orders, sum, err)
			}
		}
	}
	for _, next := range []string{current, released, ""} {
		transfer()
		polls := metricOf(t, node, "cajun_watch_polls_total")
		transfer()
		if metricOf(t, node, "cajun_watch_polls_total") != polls {
			t.Errorf("with %s, a result has waited for a poll", host.name)
		}
		if feeds := metricOf(t, node, "cajun_watch_feeds"); feeds != "2" {
			t.Errorf("with %s, there are %s feeds, although both principals can share one", host.name, feeds)
		}
		if before := host; next != "" {
			host = s.launch(next, "after "+before.name)
			before.terminate()
		}
	}
}

// TestGatewayWatchesDuringUpdate watches an actor of the released node through a new gateway, while that node is updated.
func TestGatewayWatchesDuringUpdate(t *testing.T) { besideNewest(t, gatewayWatchesDuringUpdate) }

func gatewayWatchesDuringUpdate(t *testing.T, released string) {
	s := newEtcd(t)
	current := compile(t, present, program)
	old := s.launch(released, "old")
	node := s.node()
	server := httptest.NewServer(gateway.NewHandler(node))
	defer server.Close()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	stream, err := connect.NewClient(connecthttp.NewTransport(http.DefaultClient, server.URL, connecthttp.WithProtoJSON())).CallServerStream(ctx,
		connect.Spec{Procedure: "/cajun.watch.v1.WatchService/Watch", StreamType: connect.StreamTypeServer},
		&watchv1.WatchRequest{Watches: []*watchv1.Watch{{Method: bankv1cajun.AccountKind + "/Statement", Key: "b"}}})
	if err != nil {
		t.Fatal(err)
	}
	defer stream.Close()
	for order := range int64(4) {
		if order == 2 {
			s.launch(current, "new")
			old.terminate()
		}
		if _, err := bankv1cajun.NewAccountPid(node, "a").Transfer(ctx, &bankv1.TransferRequest{Order: uint64(order + 1), To: "b", Cents: 1}); err != nil {
			t.Fatal(err)
		}
		for got := new(bankv1.StatementResponse); got.GetAccount().GetCents() != order+1; {
			m := new(watchv1.WatchResponse)
			if err := stream.Receive(m); err != nil {
				t.Fatal(err)
			}
			for _, u := range m.GetUpdates() {
				if err := protojson.Unmarshal([]byte(u.GetJson()), got); err != nil {
					t.Fatalf("after transfer %d, the watch has %v", order+1, u)
				}
			}
		}
	}
}

// metricOf returns the value of a metric with one series.
func metricOf(t *testing.T, node *cajun.Node, name string) string {
	t.Helper()
	var all strings.Builder
	err := node.WriteMetrics(&all)
	found := regexp.MustCompile(`(?m)^` + name + `\S* (\S+)$`).FindStringSubmatch(all.String())
	if err != nil || found == nil {
		t.Fatalf("the metric %s is missing: %v", name, err)
	}
	return found[1]
}
