package turns

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

const (
	undoUnset = cajunv1.Undo_UNDO_UNSPECIFIED
	undoRenew = cajunv1.Undo_UNDO_RENEW
	undoKeep  = cajunv1.Undo_UNDO_KEEP
)

// kindWithUndo returns a kind whose proto file has the option undo.
func kindWithUndo(t testing.TB, undo cajunv1.Undo) *cajun.Kind {
	options := new(descriptorpb.ServiceOptions)
	proto.SetExtension(options, cajunv1.E_Actor, &cajunv1.Actor{Undo: undo})
	file, err := protodesc.NewFile(&descriptorpb.FileDescriptorProto{Name: new("tally.proto"), Package: new("test"),
		Service: []*descriptorpb.ServiceDescriptorProto{{Name: new("Tally"), Options: options}}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	return &cajun.Kind{Schema: &file}
}

// TestDefaultLosesNoWrite keeps a map of the state outside of the instance.
func TestDefaultLosesNoWrite(t *testing.T) {
	for name, undo := range undos() {
		t.Run(name, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				var hidden tally
				w := startTalliesOf(t, kindWithUndo(t, undoUnset), 2, func(a *tally) {
					if a.self.Key() == "a" {
						hidden.field = a.state.Fields
					}
				})
				stream := w.subscribe("a", "topic")
				undo(t.Context(), w)
				w.block = func(context.Context) { hidden.add("after") }
				w.expect("a", "block publish:later", "map[after:1]")
				w.expect("a", "runs", "2")
				for event, err := range stream {
					if err != nil || event.GetValue() != "later" {
						t.Errorf("the reader gets %v, %v", event, err)
					}
					break
				}
			})
		})
	}
}

// mending sets its alias again after an undo.
type mending struct{ tally }

func (a *mending) OnUndo(context.Context) error { aliasing(&a.tally); return nil }

func TestKeepKeepsAnInstanceWithAliases(t *testing.T) {
	for name, undo := range undos() {
		for _, first := range []string{"alias runs", "alias pad:100 runs"} {
			t.Run(name+"/"+first, func(t *testing.T) {
				bubble.Test(t, func(t *testing.T) {
					w := startTalliesOf(t, kindWithUndo(t, undoKeep), 2, func(*mending) {})
					w.expect("a", first, "1")
					undo(t.Context(), w)
					w.expect("a", "after count:after", "1")
					w.expect("a", "runs", "4")
				})
			})
		}
	}
}

func TestOnlyKeepKeepsTheContextOfAnInstance(t *testing.T) {
	for undo, wantsEnd := range map[cajunv1.Undo]bool{undoUnset: true, undoKeep: false} {
		bubble.Test(t, func(t *testing.T) {
			contexts := make(chan context.Context, 4)
			w := startTalliesOf(t, kindWithUndo(t, undo), 1, func(a *mending) { contexts <- a.self.Context() })
			w.expect("a", "", "map[]")
			<-contexts // the constructor has made a map, so it has run twice
			w.expect("a", "undone fail", "refused")
			w.expect("a", "", "map[]")
			if err := (<-contexts).Err(); (err != nil) != wantsEnd {
				t.Errorf("with %v, the first context has %v after a rollback", undo, err)
			}
		})
	}
}

func TestKeepNeedsOnUndo(t *testing.T) {
	kind := kindWithUndo(t, undoKeep)
	kind.Name = "test.Tally"
	host := cajun.HostWithState(kind, func(*cajun.Self, *wordCounts) (*tally, error) { return new(tally), nil })
	node, err := cajun.Start(t.Context(), host)
	if err == nil {
		_ = node.Close()
	}
	if err == nil || !strings.Contains(err.Error(), "has no method OnUndo") {
		t.Errorf("the start returns %v", err)
	}
}

// BenchmarkBusyUndo has 32 callers of one actor, a share of whose calls fail after a change. The values of the option take turns, so
// that other work on the machine slows them alike.
//
// The constructor does almost nothing, so a program adds the time of its own constructor and hooks to each rollback with UNDO_RENEW.
func BenchmarkBusyUndo(b *testing.B) {
	harness.UseDefaultCollector(b)
	const callers, calls = 32, 20
	for _, entries := range []int{1, 100} {
		for _, percent := range []int{0, 10, 100} {
			b.Run(fmt.Sprintf("bytes=%d/undone=%d%%", entries*100, percent), func(b *testing.B) {
				var clusters [2]*tallies
				var took [2]time.Duration
				for i, undo := range []cajunv1.Undo{undoRenew, undoKeep} {
					clusters[i] = startTalliesOf(b, kindWithUndo(b, undo), 1, func(*mending) {})
					clusters[i].expect("a", fmt.Sprintf("pad:%d runs", entries), "1")
				}
				for b.Loop() {
					for i, w := range clusters {
						began := time.Now()
						w.crowd(callers, calls, percent)
						took[i] += time.Since(began)
					}
				}
				b.ReportMetric(0, "ns/op")
				for i, name := range []string{"renew", "keep"} {
					b.ReportMetric(float64(took[i].Microseconds())/float64(b.N*callers*calls), name+"-µs/call")
				}
			})
		}
	}
}

// crowd lets several callers make calls of the actor "a", of which a share fails.
func (w *tallies) crowd(callers, calls, percent int) {
	var all sync.WaitGroup
	pid := cajun.NewPid(w.Node(0), w.kind, "a")
	for caller := range callers {
		all.Go(func() {
			for i := range calls {
				words := "x runs"
				fails := (caller+i)*percent%100 < percent
				if fails {
					words = "x fail"
				}
				if _, err := w.do.Call(w.TB.Context(), pid, wrapperspb.String(words)); fails != (err != nil) {
					w.Errorf("%q returns %v", words, err)
				}
			}
		})
	}
	all.Wait()
}
