package fanout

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
func (c *crowd) holdForImport(key string) {
	step := &statev1.ImportStep{Action: statev1.ImportStep_ACTION_HOLD, Run: 1}
	request := &adminv1.ImportRequest{Actors: []*adminv1.ActorSteps{{Kind: crowdv1cajun.StageKind, Key: key, Steps: []*statev1.ImportStep{step}}}}
	reply, err := bulkapi.New(engine.InspectorOf(extend.Engine(c.Client()))).Import(c.t.Context(), request)
	if err != nil || !reply.GetActors()[0].GetResult().GetIsHeld() {
		c.t.Fatalf("%s is not held: %v, %v", key, reply, err)
	}
}

func (c *crowd) release(key string) {
	_, err := bulk.Release(c.t.Context(), c.Client(), bulk.Actor(crowdv1cajun.StageKind, key))
	if err != nil {
		c.t.Fatal(err)
	}
}

// postToBusyBob keeps bob busy until it only stores the message of a SendAll, which notes 1. The sender then tells it something.
func (c *crowd) postToBusyBob(later function) {
	var busy sync.WaitGroup
	busy.Go(func() { _ = c.try("bob", rest(30_800)) }) // it outlasts its own timeout, and the first attempt of the SendAll
	pass(100 * time.Millisecond)
	c.run("room", steps(join("bob"), post(note(1)), tell("bob", later)))
	pass(time.Minute)
	busy.Wait()
}

func TestMessageBehindStoredSendAll(t *testing.T) {
	for _, isHeld := range []bool{false, true} {
		onNodes(t, fmt.Sprint("held=", isHeld), func(t *testing.T, c *crowd) {
			if isHeld {
				c.holdForImport("bob")
			}
			c.postToBusyBob(note(2))

			if isHeld {
				c.run("bob", has(0))
				c.release("bob")
			}
			c.run("bob", has(12))
		})
	}
}

// TestMessageThatHoldHasStoredKeepsItsPlace lets that message fail after the release. Only the later messages of its sender wait for it.
func TestMessageThatHoldHasStoredKeepsItsPlace(t *testing.T) {
	onNodes(t, "nodes", func(t *testing.T, c *crowd) {
		var isMended atomic.Bool
		c.holdForImport("bob")
		c.postToBusyBob(steps(note(2), func(context.Context, *stage) error {
			if !isMended.Load() {
				return errors.New("not yet")
			}
			return nil
		}))
		c.release("bob")

		c.run("room", tell("bob", note(4)))
		c.run("ann", tell("bob", note(3)))
		pass(time.Second)
		c.run("bob", has(13))

		isMended.Store(true)
		pass(time.Minute)
		c.run("bob", has(1324))
	})
}
