// Package statetest contains the test suite for implementations of state.Store. The test of an implementation is one line:
//
//	statetest.Run(t, func(t testing.TB) state.Store { return mystore.New() })
//
// [Wrap] puts hooks around any store, with which a test injects faults or observes calls. [Unreliable] uses it for writes
// that are lost, late or without a reply.
package statetest

import (
	"testing"

	"github.com/cajun-go/cajun/state"
)

// Run checks the whole contract of state.Store, and those of state.Pruner and state.AgendaFinder if the store allows their use.
// open returns a new, empty store for each subtest, and Run closes it.
func Run(t *testing.T, open func(t testing.TB) state.Store) {
	tests := []struct {
		name string
		run  func(*env)
	}{
		{"NodesAcceptIt", testAccepted},

		{"SealRaisesFence", testSealRaises},
		{"SealRefusesLowerEpoch", testSealRefusesLower},
		{"SealRepeats", testSealRepeats},
		{"SealRefusesOtherSessionOfSameEpoch", testSealRefusesOtherSession},
		{"SealComparesWholeEpochs", testSealEpochWidth},
		{"SealManyWithMixedResults", testSealMixed},
		{"SealSameShardTwiceInOneCall", testSealTwiceInCall},
		{"SealInvalid", testSealInvalid},
		{"ShardsAreApart", testShardsApart},

		{"CommitNeedsSeal", testCommitNeedsSeal},
		{"CommitComparesFence", testCommitFence},
		{"CommitComparesVersion", testCommitVersion},
		{"CommitComparesWholeNumbers", testCommitWidth},
		{"CommitKeepsRecordAndRows", testCommitRows},
		{"CommitWritesEmptyValues", testCommitEmptyValues},
		{"CommitNothing", testCommitNothing},
		{"CommitIsAllOrNothing", testCommitAtomic},
		{"CommitNamesFirstRefused", testCommitFirstRefused},
		{"CommitFencesOfOneShardDiffer", testCommitTwoFences},
		{"CommitSurvivesNewOwner", testCommitSurvivesOwner},
		{"CommitCopies", testCommitCopies},
		{"CommitInvalid", testCommitInvalid},

		{"CheckWritesNothing", testCheck},
		{"CheckIsAllOrNothing", testCheckAtomic},
		{"CheckPreventsWriteSkew", testWriteSkew},

		{"LoadNeedsFence", testLoadFence},
		{"LoadUnwritten", testLoadUnwritten},
		{"LoadInvalid", testLoadInvalid},
		{"LoadManyAtOnce", testLoadMany},
		{"LoadSeesEarlierCommits", testLoadFresh},
		{"AwkwardKeys", testAwkwardKeys},
		{"AwkwardNames", testAwkwardNames},

		{"AgendaChanges", testAgendaChanges},
		{"AgendaIsAtomic", testAgendaAtomic},
		{"AgendaPages", testAgendaPages},
		{"AgendaShardsAreApart", testAgendaShardsApart},
		{"AgendaSurvivesNewOwner", testAgendaSurvivesOwner},
		{"AgendaInvalid", testAgendaInvalid},
		{"AgendaMany", testAgendaMany},
		{"AgendaShards", testAgendaShards},
		{"AgendaFilters", testAgendaFilters},
		{"AgendaQueriesInvalid", testAgendaQueriesInvalid},

		{"IndexOrder", testIndexOrder},
		{"IndexRanges", testIndexRanges},
		{"IndexChanges", testIndexChanges},
		{"IndexIsAtomic", testIndexAtomic},
		{"IndexesAreApart", testIndexesApart},
		{"IndexInvalid", testIndexInvalid},
		{"IndexMany", testIndexMany},
		{"Read", testRead},
		{"Witness", testWitness},
		{"ReadSeesOneMoment", testReadMoment},

		{"DeletePrefixes", testDeletePrefixes},
		{"BinaryPrefixes", testBinaryPrefixes},
		{"Remove", testRemove},
		{"RemoveIsAtomic", testRemoveAtomic},
		{"RemoveInvalid", testRemoveInvalid},
		{"Prune", testPrune},
		{"Scan", testScan},
		{"ScanLargeActors", testScanLarge},
		{"Fences", testFences},
		{"ScanReadsOneMoment", testScanMoment},

		{"RowsNeedFence", testRowsFence},
		{"RowsInvalid", testRowsInvalid},
		{"RowsCopy", testRowsCopy},
		{"RowsOfManySpans", testRowsManySpans},
		{"RowsEndAtPageBytes", testRowsBytes},
		{"RowsSeeEarlierCommits", testRowsFresh},
		{"RowsAfterClose", testRowsClose},
		{"CollectionsAreApart", testCollectionsApart},
		{"CollectionsAreAtomic", testCollectionsAtomic},
		{"CollectionsInvalid", testCollectionsInvalid},
		{"CollectionLimits", testCollectionLimits},
		{"CollectionModel", testCollectionModel},
		{"FirstRows", testFirstRows},
		{"Moment", testMoment},

		{"Claims", testClaims},
		{"Statements", testStatements},
		{"LimitsAreTaken", testLimitsTaken},
		{"LimitsOfKeysAreTaken", testLimitsLongest},
		{"OverLimitsIsRefused", testLimitsRefused},

		{"Bind", testBind},
		{"Close", testClose},
		{"ContextEnds", testContextEnds},

		{"ConcurrentCommitsOfOneActor", testConcurrentCommits},
		{"NoOldCommitAfterSeal", testNoOldCommitAfterSeal},
		{"Model", testModel},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) { test.run(newEnv(t, open)) })
	}
}

func testAccepted(e *env) {
	if err := state.Check(e.ctx, e.store); err != nil {
		e.Error(err)
	}
}
