//go:build slow

package model

import (
	"math/bits"
	"slices"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// These scenes show what has gone wrong before an actor followed the latest call, and before deadlocks were broken.
var (
	localCallAfterTimeout = lateScene{calls: "0(2,1,2)/1", nodes: "001", timeouts: 1}
	lateCallAfterRead     = lateScene{calls: "*(1(2),r2,2)/2", timeouts: 1}
	readAfterTimeout      = lateScene{calls: "*(2,r2)/2", timeouts: 1}
	partitionAfterReturn  = lateScene{calls: "*(0(1))/*(0,1)", faults: 1}
)

// These scenes need one of the other rules.
var (
	callsOfOneActor    = lateScene{calls: "*(1,1,1)", timeouts: 1, attempts: 1}
	ownLateHandler     = lateScene{calls: "*(0(1),1(0))", timeouts: 1}
	earlierAttempt     = lateScene{calls: "*(1,0(1))", timeouts: 1, faults: 1}
	afterDecision      = lateScene{calls: "*(1(2))/2", timeouts: 1}
	readTwoWays        = lateScene{calls: "0(r1,2(r1))/1/1", nodes: "001", attempts: 2}
	busyReader         = lateScene{calls: "*(r0,r1)/1/1", attempts: 2}
	deadlockOfThree    = lateScene{calls: "1(2)/0(1)/*(0,2)", faults: 1}
	deadlockByLateCall = lateScene{calls: "*(0,1)/*(r0,2(1),r2)", timeouts: 1}
	oppositeTransfer   = lateScene{calls: "0(1)/1(0)"}
)

// These scenes have calls from goroutines.
var (
	goroutinesMeetBelow = lateScene{calls: "*{0(2),1(2)}", attempts: 1}
	firstCallsOther     = lateScene{calls: "*{0(1),1}", attempts: 1}
	goroutinesOfOne     = lateScene{calls: "*{1,1,r1}", attempts: 1}
	twoBusyActors       = lateScene{calls: "0{1,2}/1/2"}
	localBesideBusy     = lateScene{calls: "0{2,1}/1", nodes: "001"}
)

// These scenes have actors without a state.
var (
	throughTeller = lateScene{calls: "0(r1(2))/2", stateless: only(1), timeouts: 1, faults: 1}
	tellerSends   = lateScene{calls: "0(1,2)/*(1)", stateless: only(1), timeouts: 1, faults: 1}
)

// These scenes have errors that keep the changes of their handlers.
var (
	throttled = lateScene{calls: "0(1,2)/1", keeps: only(1), timeouts: 1, faults: 1}
	passedOn  = lateScene{calls: "*(0(1),2)/1", keeps: only(1), faults: 1}
)

// These scenes have a hook.
var (
	welcomeBonus    = lateScene{calls: "*(1)/1(2)", hasHook: true, timeouts: 1, faults: 1}
	hookNeedsLocked = lateScene{calls: "*(2,1)/1(2)", hasHook: true, faults: 1}
)

// TestLateCallsModel checks that calls which are given up do no harm, and that the protocol alone ends all transactions after
// the last fault. CAJUN_TESTS=all adds a fault to each scene that has no limit of attempts.
func TestLateCallsModel(t *testing.T) {
	for name, c := range map[string]lateScene{
		"a local call after a timeout":                            localCallAfterTimeout,
		"a late call between a read and a write":                  lateCallAfterRead,
		"a read after a timeout":                                  readAfterTimeout,
		"a partition after the function has returned":             partitionAfterReturn,
		"late calls do not undo later ones":                       callsOfOneActor,
		"a late handler calls a later one":                        ownLateHandler,
		"a late handler meets the next attempt":                   earlierAttempt,
		"a late call locks after the decision":                    afterDecision,
		"a local read, and one through another node":              readTwoWays,
		"a reader of busy actors":                                 busyReader,
		"opposite transfers":                                      oppositeTransfer,
		"opposite transfers with faults":                          {calls: "0(1)/1(0)", timeouts: 1, faults: 1},
		"a late call between a root's read and write":             {calls: "0(1(2),r2,2)/2", timeouts: 1, faults: 1},
		"a late call and the staging on one node":                 {calls: "0(1(2),r2,2)/2(1)", nodes: "000", timeouts: 1},
		"a late call comes back to the root's node":               {calls: "0(1,2(1),r1)/1", nodes: "001", timeouts: 1, faults: 1},
		"a late call after a read, and the request":               {calls: "*(r0,1(0),r2)/0(2)", timeouts: 1},
		"several timeouts at one actor":                           {calls: "0(2,2,r2,2)/2", timeouts: 3},
		"two late handlers":                                       {calls: "*(0(2),1(2),r2)/2", timeouts: 2},
		"a late handler makes two calls":                          {calls: "*(2,1(2,r2),2)/2", timeouts: 1, faults: 1},
		"a late call closes a deadlock with a reader":             deadlockByLateCall,
		"two requests to store wait for each other":               {calls: "*(0,1)/*(1,0)", faults: 2},
		"a deadlock through the root that waits":                  {calls: "1(0)/0(1,2)", faults: 1},
		"a deadlock of three after a partition":                   deadlockOfThree,
		"a reader with locks, a writer and partitions":            {calls: "0(1)/*(r0,r1)", faults: 2},
		"goroutines reach one actor through others":               goroutinesMeetBelow,
		"a goroutine calls the actor of another one":              firstCallsOther,
		"goroutines call one actor":                               goroutinesOfOne,
		"goroutines call two busy actors":                         twoBusyActors,
		"goroutines call a local actor and a busy one":            localBesideBusy,
		"goroutines lock in any order":                            {calls: "*{0,1}/*{0,1}", faults: 1},
		"goroutines give up calls":                                {calls: "*{0(2),2,r2}/2", timeouts: 1},
		"a called handler has goroutines":                         {calls: "0(r2,1{2,r2},2)/2", timeouts: 1},
		"a late handler has goroutines":                           {calls: "*(0{1,2},1,r2)/2", timeouts: 1},
		"a late call meets goroutines":                            {calls: "*(0(2),1{r0,2})/2", timeouts: 1},
		"goroutines on one node":                                  {calls: "0{1(2),2}/2(1)", nodes: "000", timeouts: 1},
		"a payment through a stateless actor":                     throughTeller,
		"a stateless actor sends messages":                        tellerSends,
		"opposite transfers through a stateless actor":            {calls: "0(r1(2))/2(r1(0))", stateless: only(1), timeouts: 1},
		"a stateless actor waits for the lock of its next caller": {calls: "*(2,r1)/*(r1(2),0)", stateless: only(1), faults: 1},
		"two stateless actors, the first one as the root":         {calls: "r0(r1(2),r2)/2", stateless: only(0) | only(1), timeouts: 1},
		"a stateless actor on the root's node":                    {calls: "0(r1(2),1)/2", nodes: "001", stateless: only(1), timeouts: 1},
		"goroutines call stateless actors":                        {calls: "*{r0(2),r1(2)}", stateless: only(0) | only(1), attempts: 1},
		"a called handler keeps its changes":                      throttled,
		"its caller passes the error on":                          passedOn,
		"its caller keeps its changes, too":                       {calls: "*(0(1),1)/1", keeps: only(0) | only(1), timeouts: 1, faults: 1},
		"it is on the root's node":                                {calls: "0(1,2,1)/1", nodes: "001", keeps: only(1), timeouts: 1},
		"goroutines get errors that keep changes":                 {calls: "*{0(2),1}/1", keeps: only(1) | only(2), timeouts: 1},
		"a hook pays a bonus":                                     welcomeBonus,
		"a hook calls an actor that its caller has locked":        hookNeedsLocked,
		"a hook calls the root that waits for it":                 {calls: "0(1)/1(0)", hasHook: true, faults: 1},
		"a hook changes what its caller has read":                 {calls: "0(r2,1,2)/1(2)", hasHook: true, faults: 1},
		"a hook on its caller's node":                             {calls: "0(1,2)/1(2)", nodes: "000", hasHook: true, faults: 1},
		"a hook joins the transaction that has locked its actor":  {calls: "*(1,1(2),r2)/2", timeouts: 1, faults: 1},
		"goroutines read":                                         {calls: "*{r0,r1}/0(1)", timeouts: 1, faults: 1},
	} {
		t.Run(name, func(t *testing.T) {
			if thorough.On() && c.attempts == 0 {
				c.faults++
			}
			problem, trace, states := lateModel{lateScene: c}.explore(5e6)
			t.Logf("%d states", states)
			if problem != "" {
				t.Errorf("%s:\n\t%s", problem, strings.Join(trace, "\n\t"))
			}
		})
	}
}

// find fails the test unless the model finds this error without the rules. It returns the way to the error.
func (c lateScene) find(t *testing.T, without lateRules, want string) []string {
	t.Helper()
	problem, trace, states := lateModel{lateScene: c, without: without}.explore(1e6)
	if problem != want {
		t.Errorf("the model finds %q, and not %q", problem, want)
	}
	t.Logf("%d states, %s:\n\t%s", states, problem, strings.Join(trace, "\n\t"))
	return trace
}

// TestLateCallsModelFindsKnownAnomalies checks that the model finds the anomalies that real clusters have shown, under the
// rules that they had, and through the same events.
func TestLateCallsModelFindsKnownAnomalies(t *testing.T) {
	for _, c := range []struct {
		name   string
		scene  lateScene
		want   string
		events []string
	}{
		{"the call of another caller is stored twice", localCallAfterTimeout, storedTwice, []string{
			"call 1 of T0 at actor 2 IS GIVEN UP", "T1 returns", "call 2 of T0 at actor 1 returns",
			"call 3 of T0 at actor 2 arrives, and its node becomes the storer", "the group of T0 is stored",
			"the store refuses the group of T1", "the group of T1 is stored"}},
		{"an acknowledged update is lost", lateCallAfterRead, updateIsLost, []string{
			"call 1 of T0 at actor 1 IS GIVEN UP", "call 2 of T0 at actor 2 returns", "the group of T1 is stored",
			"the late call 1.1 of T0 at actor 2 returns", "call 3 of T0 at actor 2 returns", "the group of T0 is stored"}},
		{"a single read returns a change that is not stored", readAfterTimeout, seesUnstored, []string{
			"T1 returns", "the late call 1 of T0 at actor 2 returns", "call 2 of T0 at actor 2 returns",
			"T0 returns, and is answered without a commit"}},
		{"a short partition leaves a deadlock", partitionAfterReturn, neverEnds, []string{
			"T1 returns, and asks actor 0", "A PARTITION: actor 0", "call 1 of T0 at actor 0 arrives"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			trace := c.scene.find(t, followsLatestCall|deadlocksAreBroken|readersKeepLocks, c.want)
			for _, want := range c.events {
				i := slices.IndexFunc(trace, func(event string) bool { return strings.HasPrefix(event, want) })
				if i < 0 {
					t.Fatalf("the way to the error lacks the event %q, or has it too early", want)
				}
				trace = trace[i+1:]
			}
		})
	}
}

// TestGoroutinesNeedRules checks that changes are lost if the calls of goroutines simply run at the same time.
func TestGoroutinesNeedRules(t *testing.T) {
	for _, calls := range []string{"*{0(2),1(2)}", "0{1(2),2}"} {
		t.Run(calls, func(t *testing.T) { lateScene{calls: calls}.find(t, callsTakeTurns, answeredAndLost) })
	}
}

// TestLateCallsNeedEachRule checks that the model finds an error without any one of its rules.
func TestLateCallsNeedEachRule(t *testing.T) {
	var tested lateRules
	for _, c := range []struct {
		name    string
		without lateRules
		scene   lateScene
		want    string
	}{
		{"a lock refuses a call with an earlier place", earlierIsRefused, callsOfOneActor, starves},
		{"the actor goes back to the change that the call lists", actorGoesBack, callsOfOneActor, storedGivenUp},
		{"a version that was read is compared under a lock", readsAreCompared, lateCallAfterRead, updateIsLost},
		{"the call decides whether its node is the storer", callChoosesStorer, localCallAfterTimeout, storedTwice},
		{"a read from another node waits for earlier turns under a lock", readsAreStored, readAfterTimeout, seesUnstored},
		{"a call interrupts a handler with an earlier place", laterCallInterrupts, ownLateHandler, neverEnds},
		{"a call interrupts a handler of an earlier attempt", laterRunInterrupts, earlierAttempt, neverEnds},
		{"a local read has a mark that passes through other nodes", readsHaveMarks, readTwoWays, starves},
		{"a request to store breaks a deadlock", deadlocksAreBroken, partitionAfterReturn, neverEnds},
		{"it breaks a deadlock of three", deadlocksAreBroken, deadlockOfThree, neverEnds},
		{"it breaks a deadlock that a late call closes", deadlocksAreBroken, deadlockByLateCall, neverEnds},
		{"an older transaction undoes a younger one", olderWounds, oppositeTransfer, neverEnds},
		{"a lock without a decision asks for it", locksInquire, afterDecision, neverEnds},
		{"a reader keeps its locks until its request is answered", readersKeepLocks, busyReader, starves},
		{"calls that overlap go to different actors", actorsDiffer, lateScene{calls: "*{1,1}"}, answeredAndLost},
		{"the handler of a parallel call calls nobody", parallelCallsNobody, firstCallsOther, starves},
		{"a call that has overlapped and has called is made again", callersRunAgain, lateScene{calls: firstCallsOther.calls}, answeredAndLost},
		{"a parallel call makes no node the storer", parallelHasNoStorer, localBesideBusy, storedTwice},
		{"no call sees unstored changes beside one that may get a storer", storerComesFirst, localBesideBusy, storedTwice},
		{"the call of a stateless actor joins", undeclaredCallsJoin, lateScene{calls: "0(r1(2))", stateless: only(1), faults: 1}, storedTwice},
		{"its one-way call waits for the commit", undeclaredMessagesWait, lateScene{calls: "0(1)", stateless: only(1), faults: 1}, storedTwice},
		{"the changes that an error keeps join the transaction", keptChangesJoin, throttled, answeredAndLost},
		{"a handler that passes such an error on is undone", passedErrorsUndo, passedOn, storedGivenUp},
		{"the calls of a hook belong to its transaction", callsOfHooksJoin, lateScene{calls: "*(1)/1(2)", hasHook: true, faults: 1}, storedTwice},
		{"a deadlock through a hook is broken", hookDeadlocksAreBroken, hookNeedsLocked, neverEnds},
	} {
		tested |= c.without
		t.Run(c.name, func(t *testing.T) { c.scene.find(t, c.without, c.want) })
	}
	if missing := endOfLateRules - 1 - tested; missing != 0 {
		t.Errorf("%d rules are not tested", bits.OnesCount32(uint32(missing)))
	}
}
