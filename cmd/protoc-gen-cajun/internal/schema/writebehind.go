package schema

import (
	"time"

	"google.golang.org/protobuf/compiler/protogen"
	"google.golang.org/protobuf/types/known/durationpb"

	"github.com/cajun-go/cajun/guarantee"
)

const (
	// minStoreWithin is about the time of a commit. A shorter time would save no commits.
	minStoreWithin = 10 * time.Millisecond
	// maxStoreWithin detects milliseconds that were written as seconds.
	maxStoreWithin = time.Minute
)

// storeWithin reads the option store_within. It returns 0 if that is not set or not valid.
func (w where) storeWithin(d *durationpb.Duration) time.Duration {
	v := w.duration(d)
	isInRange := minStoreWithin <= v && v <= maxStoreWithin
	if v == 0 || isInRange {
		return v
	}

	w.refuse("store_within %v is out of range: write 10 ms to 60 s, such as {seconds: 1}", v)
	return 0
}

// refuseWriteBehind refuses store_within where it would break another promise, or would have no effect.
func refuseWriteBehind(in where, method *protogen.Method, m *Method, a *Actor) {
	if m.StoreWithin == 0 {
		return
	}

	in = in.at("store_within")
	actor := actorOptions(method.Parent)
	switch {
	case actor.GetState() == "":
		in.refuse("store_within delays the storing of the state, but the actor has none: remove store_within, or set state")
	case actor.GetHistory():
		in.refuse("the audit log (history: true) stores an entry with each change, so no change can be stored later: " +
			"remove store_within, or move the method to an actor without history")
	case m.Process:
		in.refuse("a workflow (process: true) stores each step before it continues: remove store_within")
	case m.Queue != nil:
		in.refuse("a queue stores each element and the result of its handler: remove store_within or queue")
	case m.Streams:
		in.refuse("a stream cannot have store_within: set it on the methods that change the state and publish the events")
	case m.NoSideEffects:
		in.refuse("a NO_SIDE_EFFECTS method has nothing to store: remove store_within or idempotency_level")
	case m.Delivery == guarantee.ExactlyOnce:
		in.refuse("a crash can lose the changes of a method with store_within, which DELIVERY_EXACTLY_ONCE rules out: " +
			"write DELIVERY_AT_MOST_ONCE or DELIVERY_AT_LEAST_ONCE, or remove store_within")
	case a.EffectiveDelivery(m) == guarantee.ExactlyOnce:
		in.refuse("a crash can lose the changes of a method with store_within, but it inherits DELIVERY_EXACTLY_ONCE from service %s: "+
			"set delivery of the method to DELIVERY_AT_MOST_ONCE or DELIVERY_AT_LEAST_ONCE, or remove store_within",
			method.Parent.Desc.Name())
	}
}
