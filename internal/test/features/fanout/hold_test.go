package fanout

import (
	"fmt"
	"sync"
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

// TestMessageBehindStoredSendAll keeps a receiver busy until it only stores the message of a SendAll. A later message follows that one,
// unless the receiver is held. See "A message overtakes a SendAll at a held actor" in docs/known-issues.md.
func TestMessageBehindStoredSendAll(t *testing.T) {
	for isHeld, order := range map[bool]int64{false: 12, true: 21} {
		onNodes(t, fmt.Sprint("held=", isHeld), func(t *testing.T, c *crowd) {
			if isHeld {
				c.holdForImport("bob")
			}

			var busy sync.WaitGroup
			busy.Go(func() { _ = c.try("bob", rest(30_800)) }) // it outlasts its own timeout, and the first attempt of the SendAll
			pass(100 * time.Millisecond)
			c.run("room", steps(join("bob"), post(note(1)), tell("bob", note(2))))
			pass(time.Minute)
			busy.Wait()

			if isHeld {
				c.run("bob", has(2))
				_, err := bulk.Release(t.Context(), c.Client(), bulk.Actor(crowdv1cajun.StageKind, "bob"))
				if err != nil {
					t.Fatal(err)
				}
			}
			c.run("bob", has(order))
		})
	}
}
