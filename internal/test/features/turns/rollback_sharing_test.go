package turns

import (
	"context"
	"errors"
	"strings"
	"testing"

	"google.golang.org/protobuf/types/known/structpb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
)

// sharer runs the function that a request names on its state, and replies with the state.
type sharer struct {
	state *wordCounts
	// first is the value "first" of the state.
	first *structpb.Value
	hook  func(*wordCounts)
}

func (a *sharer) OnActivate(ctx context.Context) error {
	a.hook(a.state)
	return a.OnUndo(ctx)
}

func (a *sharer) OnUndo(context.Context) error {
	a.first = a.state.GetFields()["first"]
	return nil
}

func (a *sharer) do(_ context.Context, r *phrase) (*wordCounts, error) {
	fields := a.state.Fields
	switch r.GetValue() {
	case "share":
		shareValue(a.state)
	case "copy":
		a.state.Fields = map[string]*structpb.Value{"first": structpb.NewNumberValue(0), "second": structpb.NewNumberValue(0)}
		a.first = a.state.Fields["first"]
	case "share equal":
		fields["second"] = fields["first"]
	case "share and fail":
		fields["second"] = fields["first"]
		return nil, errors.New("refused")
	case "raise":
		a.first.Kind = &structpb.Value_NumberValue{NumberValue: a.first.GetNumberValue() + 1}
	case "cycle":
		fields["second"] = structpb.NewStructValue(a.state)
	case "quiet cycle":
		fields["second"] = structpb.NewStructValue(a.state)
		return new(wordCounts), nil
	case "cycle and fail":
		fields["second"] = structpb.NewStructValue(a.state)
		return nil, errors.New("refused")
	}
	return a.state, nil
}

func shareValue(state *wordCounts) {
	one := structpb.NewNumberValue(0)
	state.Fields = map[string]*structpb.Value{"first": one, "second": one}
}

// withSharer runs f for each value of the option undo. f gets a function that makes a call.
func withSharer(t *testing.T, name string, hook func(*wordCounts), f func(*testing.T, func(string) (*wordCounts, error))) {
	for _, undo := range []cajunv1.Undo{cajunv1.Undo_UNDO_RENEW, cajunv1.Undo_UNDO_KEEP} {
		t.Run(name+"/"+undo.String(), func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				k := kindWithUndo(t, undo)
				k.Name = "test.Tally"
				k.Delivery = guarantee.ExactlyOnce
				do := cajun.NewMethod[*phrase, *wordCounts](k, "Do", cajun.MethodOptions{})
				construct := func(_ *cajun.Self, state *wordCounts) (*sharer, error) { return &sharer{state: state, hook: hook}, nil }
				c := neutral.Start(t, 1, cajun.HostWithState(k, construct, cajun.Handle(do, (*sharer).do)))
				f(t, func(word string) (*wordCounts, error) {
					return do.Call(t.Context(), cajun.NewPid(c.Client(), k, "a"), wrapperspb.String(word))
				})
			})
		})
	}
}

// wantSeparate checks that a change of one value does not reach the other one, as after a move.
func wantSeparate(t *testing.T, call func(string) (*wordCounts, error)) {
	t.Helper()
	got, err := call("raise")
	if err != nil || got.Fields["first"].GetNumberValue() != 1 || got.Fields["second"].GetNumberValue() != 0 {
		t.Errorf("the state is %v, %v", got, err)
	}
}

func TestSharingEndsWithItsTurn(t *testing.T) {
	for _, words := range [][]string{{"share"}, {"copy", "share equal"}, {"copy", "share and fail"}} {
		withSharer(t, words[len(words)-1], func(*wordCounts) {}, func(t *testing.T, call func(string) (*wordCounts, error)) {
			for _, word := range words {
				if _, err := call(word); (err != nil) != strings.HasSuffix(word, "fail") {
					t.Fatalf("%s: %v", word, err)
				}
			}
			wantSeparate(t, call)
		})
	}

	shareOnce := func(state *wordCounts) {
		if len(state.Fields) == 0 {
			shareValue(state)
		}
	}
	withSharer(t, "OnActivate", shareOnce, wantSeparate)
}

func TestCycleFailsItsTurn(t *testing.T) {
	for word, reason := range map[string]string{"cycle": "contains itself", "quiet cycle": "contains itself", "cycle and fail": "refused"} {
		withSharer(t, word, func(*wordCounts) {}, func(t *testing.T, call func(string) (*wordCounts, error)) {
			if _, err := call("copy"); err != nil {
				t.Fatal(err)
			}
			if _, err := call(word); err == nil || !strings.Contains(err.Error(), reason) {
				t.Errorf("the error is %v", err)
			}
			wantSeparate(t, call)
		})
	}
}
