//go:build slow

package model

import (
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// explore searches all states of the scene. This model lets each event help to end the transactions.
func (m model) explore(max int) (problem string, trace []string, states int) {
	first := m.start()
	return space[state]{first: first, wrong: m.wrong, isComplete: m.isComplete,
		next: func(s *state, tracing bool, out func(string, *state, bool)) {
			m.tracing = tracing
			m.next(s, func(event string, u *state) { out(event, u, false) })
		}}.explore(max)
}

// TestStagingModel checks that no order of events stores a transaction partly or twice, shows what is not stored, or
// blocks an actor for ever. The numbers of crashes and of shards taken from live owners are those of the quick test.
// CAJUN_TESTS=all searches one crash in their place, and with CAJUN_ROUNDS=2 one crash and one such shard in each scene.
func TestStagingModel(t *testing.T) {
	for name, c := range map[string]scene{
		"two payers, one shop":                 {calls: "0,1/2,1", takes: 1},
		"opposite transfers":                   {calls: "0,1/1,0"},
		"a reader of what another one changes": {calls: "0,r1,2/1,2"},
		"several calls":                        {calls: "0,1,1/2,r1,1"},
		"a reader outside":                     {calls: "0,1/2,1", reader: true},
		"messages":                             {calls: "0,1/>2,1", takes: 1},
		"timers":                               {calls: "0,1/>1/2,1"},
		"deletion":                             {calls: "0,d1/2,1"},
		"idempotency keys":                     {calls: "0,k1/2,k1"},
		"refused statements":                   {calls: "0,1/2,1", refusals: true},
		"refused statements, reads":            {calls: "0,1/2,r1", refusals: true, reader: true},
		"refused statements, a called actor's node stores":  {calls: "0,2/1,2", away: true, storer: true, refusals: true},
		"a remote actor is locked until the decision":       {calls: "0,2,2/1,2", away: true},
		"it is locked, Atomically":                          {calls: "*0,2/1,2", away: true},
		"remote reads":                                      {calls: "0,r1,r2/2,1", away: true},
		"a called actor's node stores":                      {calls: "0,2/1,2", away: true, storer: true},
		"a called actor's node stores, several calls":       {calls: "0,2,2/1,r2,2", away: true, storer: true},
		"a called actor's node stores, opposite transfers":  {calls: "0,2/2,0", away: true, storer: true},
		"a called actor's node stores, remote reads":        {calls: "0,r2/1,2", away: true, storer: true},
		"a called actor's node stores, Atomically":          {calls: "*2,0/1,2", away: true, storer: true},
		"a later actor's node stores, Atomically":           {calls: "*0,!2/*1,!2", away: true, storer: true},
		"a later actor's node stores, Atomically, opposite": {calls: "*0,!1/*r1,!0", storer: true},
		"a later actor's node stores":                       {calls: "2,0,!1/0,1", away: true, storer: true},
		"a called actor's node stores, a reader outside":    {calls: "0,2/1,2", away: true, storer: true, reader: true},
		"a called actor's node stores, messages":            {calls: "0,2/>2,1", away: true, storer: true, takes: 1},
		"a called actor's node stores, deletion":            {calls: "0,d2/1,2", away: true, storer: true},
		"a called actor's node stores, idempotency keys":    {calls: "0,k2/1,k2", away: true, storer: true},
	} {
		t.Run(name, func(t *testing.T) {
			switch rounds := thorough.Rounds(0, 1); {
			case rounds > 1:
				c.crashes = 1
				c.takes = 1
			case rounds == 1:
				c.crashes = 1
				c.takes = 0
			}
			c.search(t)
		})
	}
	for name, calls := range map[string]string{
		"a deadlock of three":                           "0,1/1,2/2,0",
		"two turns, and a transaction with both actors": "0/1/0,1",
	} {
		t.Run(name, func(t *testing.T) {
			thorough.Only(t, "it has hundreds of thousands of states")
			scene{calls: calls}.search(t)
		})
	}
}

// search fails the test if the model finds an error in the scene.
func (c scene) search(t *testing.T) {
	problem, trace, states := model{scene: c}.explore(20e6)
	t.Logf("%d states", states)
	if problem != "" {
		t.Errorf("%s:\n\t%s", problem, strings.Join(trace, "\n\t"))
	}
}

// TestStagingNeedsEachRule checks that the model finds an error without any one of its rules.
func TestStagingNeedsEachRule(t *testing.T) {
	payers := scene{calls: "0,1/2,1"}
	remote := scene{calls: "0,2/1,2", away: true}
	storer := scene{calls: "0,2/1,2", away: true, storer: true}
	refusals := scene{calls: "0,1/2,1", refusals: true}
	with := func(s scene, crashes, takes uint8) scene {
		s.crashes = crashes
		s.takes = takes
		return s
	}
	cases := []struct {
		name    string
		without rule
		scene   scene
		want    string
	}{
		{"a call locks the actor until the outermost handler has returned", lockUntilReturn, payers, storedPartly},
		{"the staging checks what the transaction has read", readsAreCurrent, scene{calls: "0,r1,2/1,2"}, notSerializable},
		{"the staging checks that the called actors are still in memory", calledActorsRemain, payers, notSerializable},
		{"a further call finds the state that the transaction has seen before", callsSeeOneState,
			scene{calls: "0,1/2,r1,1", takes: 1}, notSerializable},
		{"who has seen an unstored change is stored with it", groupsAreLinked, payers, storedPartly},
		{"a commit compares the fences", commitsCompareFence, with(payers, 0, 1), seesUnstored},
		{"a commit compares the versions", commitsCompareVersion, payers, seesUnstored},
		{"a store transaction contains each actor once", actorsAppearOnce, scene{calls: "0,r1,r2/2,1", away: true, crashes: 1}, notSerializable},
		{"replies wait for the group", repliesWait, payers, answeredAndLost},
		{"replies to readers wait for what they have seen", readersWait, scene{calls: "0,1/2,1", reader: true}, seesUnstored},
		{"an actor whose write failed is loaded again", failedActorsReload, payers, seesUnstored},
		{"a failure undoes the whole group", groupsFailTogether, payers, storedPartly},
		{"an actor is not loaded while a write of it is on its way", loadsAwaitWrites, scene{calls: "0/1/0,1"}, seesUnstored},
		{"a lost result is found out", resultsAreSettled, payers, seesUnstored},
		{"if the shard of one actor is gone, the next one finds out", nextActorSettles, payers, seesUnstored},
		{"actors on other nodes are told that the result is unknown", unknownIsTold, with(storer, 0, 1), seesUnstored},
		{"calls from transactions of other nodes see stored changes only", othersSeeStored, with(remote, 0, 1), storedPartly},
		{"earlier turns of the root are stored before another node stores its transaction", rootIsStored,
			scene{calls: "0,2/2,0", away: true, storer: true}, answeredAndLost},
		{"no other node stores a transaction that has called actors on the root's node", storerIsAlone,
			scene{calls: "0,1,!2/1", away: true, storer: true}, neverEnds},
		{"the root is locked while another node stores its transaction", rootAwaitsStorer, storer, seesUnstored},
		{"a call with a key finds unstored replies", keysFindStaged, scene{calls: "0,k1/2,k1"}, keyUsedTwice},
		{"messages leave after the commit", messagesWait, scene{calls: "0,1/>2"}, sentTooEarly},
		{"an actor with unstored changes stays in memory", actorsStayUntilStored, scene{calls: "0,d1/2,1"}, storedPartly},
		{"a refused statement undoes the transactions that have seen its changes", dependentsAreCut, refusals, seesUnstored},
		{"an actor that loses turns is loaded again", cutActorsReload, refusals, seesUnstored},
		{"a refusal waits for what its transaction has seen", refusalsWait, refusals, seesUnstored},
	}
	if len(cases) != int(countOfRules)-1 {
		t.Errorf("%d of %d rules are tested", len(cases), countOfRules-1)
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			problem, trace, states := model{scene: c.scene, without: c.without}.explore(1e6)
			if problem != c.want {
				t.Errorf("without it, the model finds %q, and not %q", problem, c.want)
			}
			t.Logf("%d states, %s:\n\t%s", states, problem, strings.Join(trace, "\n\t"))
		})
	}
}
