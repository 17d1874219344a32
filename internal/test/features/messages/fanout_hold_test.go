package messages

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun/bulk"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/bulk/bulkapi"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/gen/crowd/v1/crowdv1cajun"
	"github.com/cajun-go/cajun/runtime/engine"
)

// holdForImport holds a stage, as an import does first.
func (w *stages) holdForImport(key string) {
	step := &statev1.ImportStep{Action: statev1.ImportStep_ACTION_HOLD, Run: 1}
	request := &adminv1.ImportRequest{Actors: []*adminv1.ActorSteps{{Kind: crowdv1cajun.StageKind, Key: key, Steps: []*statev1.ImportStep{step}}}}
	reply, err := bulkapi.New(engine.InspectorOf(extend.Engine(w.Client()))).Import(w.TB.Context(), request)
	if err != nil || !reply.GetActors()[0].GetResult().GetIsHeld() {
		w.Fatalf("%s is not held: %v, %v", key, reply, err)
	}
}

func (w *stages) release(key string) {
	_, err := bulk.Release(w.TB.Context(), w.Client(), bulk.Actor(crowdv1cajun.StageKind, key))
	w.Must(err)
}

// postToBusyBob keeps bob busy until it only stores the message of a SendAll, which notes 1. The sender then tells it something.
func (w *stages) postToBusyBob(later stageHandler) {
	var busy sync.WaitGroup
	busy.Go(func() { _ = w.try("bob", rest(30_800)) }) // it outlasts its own timeout, and the first attempt of the SendAll
	<-time.After(100 * time.Millisecond)
	w.run("room", steps(join("bob"), post(note(1)), tell("bob", later)))
	<-time.After(time.Minute)
	busy.Wait()
}

func TestMessageBehindStoredSendAll(t *testing.T) {
	for _, isHeld := range []bool{false, true} {
		withStages(t, fmt.Sprint("held=", isHeld), func(t *testing.T, w *stages) {
			if isHeld {
				w.holdForImport("bob")
			}
			w.postToBusyBob(note(2))

			if isHeld {
				w.run("bob", has(0))
				w.release("bob")
			}
			w.run("bob", has(12))
		})
	}
}

// TestMessageThatHoldHasStoredKeepsItsPlace lets that message fail after the release. Only the later messages of its sender wait for it.
func TestMessageThatHoldHasStoredKeepsItsPlace(t *testing.T) {
	withStages(t, "nodes", func(t *testing.T, w *stages) {
		var isMended atomic.Bool
		w.holdForImport("bob")
		w.postToBusyBob(steps(note(2), func(context.Context, *stage) error {
			if !isMended.Load() {
				return errors.New("not yet")
			}
			return nil
		}))
		w.release("bob")

		w.run("room", tell("bob", note(4)))
		w.run("ann", tell("bob", note(3)))
		<-time.After(time.Second)
		w.run("bob", has(13))

		isMended.Store(true)
		<-time.After(time.Minute)
		w.run("bob", has(1324))
	})
}
