// Package admission decides when new work begins on a node, so that the node finishes what it has begun. It needs no setting,
// but Config.MaxRunning can replace step 2.
//
//  1. Each method has a Lane. A lane admits work at once while less than its limit runs. Other work waits in the lane (lane.go).
//  2. While work waits in any lane, the Gate measures how long running work waits: for a processor, for commits, for loads, and for
//     other actors (pressure.go). Short waits raise the limits (limit.go). Long waits lower those of the lanes that cause them (wait.go).
//  3. Waiting work begins in the order of its deadlines. Stored work, and callers with short and long timeouts take turns (queue.go).
//  4. A call that has waited until too little of its time is left is refused. From then on the lane is overloaded, and refuses
//     calls on arrival if they would wait too long (refusal.go). So nothing is refused while all callers have time.
//  5. If the refusals go on, the overload is proven, and the lane keeps its queue short (proof.go). The limits do the same for the
//     queue inside the state store (shorten.go).
//
// A handler that waits for something else, such as another service, causes none of these waits. The limit of its lane rises as far
// as it is needed.
//
// The limit is the pure function next. Each of its rules has a simulated scenario that fails without it (rules_test.go).
//
// The package knows nothing of actors. Package actor asks it only about new work, and never about the calls that running work makes.
package admission
