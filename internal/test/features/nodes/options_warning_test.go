package nodes

import (
	"context"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/gen/defaults/v1/defaultsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
)

// wantWarnings checks the number of lines that contain all the texts.
func wantWarnings(t *testing.T, log *harness.Log, count int, texts ...string) {
	t.Helper()
	synctest.Wait()

	found := 0
	for line := range strings.Lines(log.String()) {
		if !slices.ContainsFunc(texts, func(text string) bool { return !strings.Contains(line, text) }) {
			found++
		}
	}
	if found != count {
		t.Errorf("%d warnings have %q, want %d:\n%s", found, texts, count, log)
	}
}

// till is what the generator makes of a kind with a state, whose service declares a level or none.
type till struct {
	kind      *cajun.Kind
	add, read *cajun.Method[*number, *number]
	tell      *cajun.OneWay[*number]
}

func newTill(level guarantee.Level) *till {
	kind := &cajun.Kind{Name: "test.Till", Shards: 8, Delivery: level}
	return &till{
		kind: kind,
		add:  cajun.NewMethod[*number, *number](kind, "Add", cajun.MethodOptions{}),
		read: cajun.NewMethod[*number, *number](kind, "Read", cajun.MethodOptions{NoSideEffects: true}),
		tell: cajun.NewOneWay[*number](kind, "Tell", cajun.MethodOptions{}),
	}
}

func (k *till) host() cajun.Option {
	type actor struct{ state *number }
	reply := func(a *actor, _ context.Context, _ *number) (*number, error) { return a.state, nil }
	return cajun.HostWithState(k.kind, func(_ *cajun.Self, state *number) (*actor, error) { return &actor{state}, nil },
		cajun.Handle(k.add, reply), cajun.Handle(k.read, reply),
		cajun.HandleOneWay(k.tell, func(*actor, context.Context, *number) error { return nil }))
}

// call calls a method of two actors, so that a warning has the chance to repeat.
func (k *till) call(ctx context.Context, from cajun.Caller, method string) (err error) {
	for _, key := range []string{"a", "b"} {
		pid := cajun.NewPid(from, k.kind, key)
		request := wrapperspb.Int64(1)
		switch method {
		case "Add":
			_, err = k.add.Call(ctx, pid, request)
		case "Read":
			_, err = k.read.Call(ctx, pid, request)
		case "Tell":
			err = k.tell.Send(ctx, pid, request)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// TestWarnsOfCallerWithLowerGuarantee has a caller that lacks the host's WithDelivery, or that has older generated code.
func TestWarnsOfCallerWithLowerGuarantee(t *testing.T) {
	tests := map[string]struct {
		ofHost, ofHostsNode, ofCaller guarantee.Level
		warnings                      int
	}{
		"default of the host's node": {ofHostsNode: cajun.ExactlyOnce, warnings: 1},
		"caller without a level":     {ofHost: cajun.ExactlyOnce, warnings: 1},
		"caller with a lower level":  {ofHost: cajun.ExactlyOnce, ofCaller: cajun.AtLeastOnce, warnings: 1},
		"caller with the same level": {ofHost: cajun.ExactlyOnce, ofCaller: cajun.ExactlyOnce},
		"caller with a higher level": {ofHost: cajun.AtMostOnce, ofCaller: cajun.ExactlyOnce},
	}
	for name, test := range tests {
		for _, method := range []string{"Add", "Tell"} {
			t.Run(name+"/"+method, func(t *testing.T) {
				harness.FakeTime(t, func(t *testing.T) {
					log := new(harness.Log)
					older := newTill(test.ofCaller)
					ws := &wallets{run: func(ctx context.Context, w *wallet) error {
						if test.ofCaller == guarantee.Unspecified {
							ctx = w.self.Context() // the handler's own one-way call would be EXACTLY_ONCE
						}
						return older.call(ctx, w.self, method)
					}}
					c := neutral.Start(t, 1)
					c.Add(ws.host())
					c.Add(newTill(test.ofHost).host(), cajun.WithDelivery(test.ofHostsNode), log.Option())

					if _, err := defaultsv1cajun.NewWalletPid(c.Node(0), "w").Run(neutral.Context(t), new(emptypb.Empty)); err != nil {
						t.Fatal(err)
					}
					time.Sleep(time.Second) // for messages
					wantWarnings(t, log, test.warnings, "guarantee")
					wantWarnings(t, log, test.warnings, "lower delivery guarantee", "method=test.Till/"+method, "expected=EXACTLY_ONCE")
				})
			})
		}
	}
}
