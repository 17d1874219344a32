package cajun_test

import (
	"runtime"
	"testing"
	"weak"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
)

// TestSubscriberReleasesEvents: an event that was read does not stay in memory because of a
// subscription.
func TestSubscriberReleasesEvents(t *testing.T) {
	var topic cajun.Topic[*wrapperspb.BytesValue]
	subscription := topic.Subscribe(t.Context())
	for range 10 {
		if err := topic.Publish(t.Context(), wrapperspb.Bytes(make([]byte, 100))); err != nil {
			t.Fatal(err)
		}
	}
	var events []weak.Pointer[wrapperspb.BytesValue]
	for event, err := range subscription {
		if err != nil {
			t.Fatalf("event %d: %v", len(events), err)
		}
		runtime.GC()
		for i, e := range events {
			if e.Value() != nil {
				t.Errorf("event %d is still in memory after %d were read", i, len(events))
			}
		}
		if events = append(events, weak.Make(event)); len(events) == 10 {
			break
		}
	}
}
