package journal

import (
	"maps"
	"slices"
	"strings"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/state"
)

// stage collects the contents of the next commit: the latest state, and the rows of callers, keys and items that have
// changed.
type stage struct {
	// size is an estimate, except for the number of turns. indexRows is its part for the index entries, stateRows for the row
	// of the state, and summaryBytes for the summaries in the record.
	size                               Size
	indexRows, stateRows, summaryBytes int
	state                              []byte
	// used is the time of the latest use in the record, see lifetime.
	used int64
	// birth is that after the latest turn, see Actor.Birth.
	birth uint32
	// isUse is true if a turn is a use of the actor.
	isUse bool
	// with contains the commits of other actors that belong to the same store transaction.
	with []state.Commit
	// others contains the commits of Write.Others.
	others []state.Commit
	// reads contains the checks of Write.Reads.
	reads []state.Commit
	// clearedTimers has the unread timers that a deletion of the actor removes, or is nil.
	clearedTimers *unreadTimers
	// alone is true if a turn has Write.Alone.
	alone bool
	// statements contains those of Write.Statements.
	statements    []state.Statement
	callers, keys []string
	calls         []callOf
	// outgrown has those of the callers whose replies are too large for the record.
	outgrown []string
	// changes contains the latest row of each changed item by the row's name.
	changes map[string]*statev1.StoredTask
	// added has the names of the messages among them that the store does not have. One that is handled before the commit is never written.
	added map[string]struct{}
	// stepsOf has the processes with a step among them, so that the end of another one needs no search.
	stepsOf map[uint64]struct{}
	// jobs has the processes of StartJob. unpacks is true if a turn has Write.Unpacks. repacking is nil until all turns are encoded.
	jobs      []uint64
	unpacks   bool
	repacking *repacking
	// rows contains the changes of collections, turn by turn.
	rows []*collection.Changes
	// sweep is the step of a sweep, or nil.
	sweep *Sweep
	// cleared is true if the commit removes the stored timers, dead letters and processes.
	cleared bool
	// replaced is true if it also removes all other tasks, and the idempotency keys.
	replaced bool
	// archived is how many dead letters the turns have added to the archive, and clearedEnds what they have removed of the ended
	// processes. Both are for restore.
	archived    int
	clearedEnds ends
	// swept is the number of obsolete rows that the commit deletes.
	swept int
	// err is the reason why a reply cannot be encoded, or nil.
	err error
	// limit is the maximum size of the commit in bytes.
	limit int
}

// adds reports whether a turn adds a row for its reply that earlier turns have not added.
func (s *stage) adds(t Write) bool {
	if t.Call.Key != "" {
		return !slices.Contains(s.keys, keyName(t.Method, t.Call.Key))
	}
	return !slices.Contains(s.callers, t.Call.Session)
}

// onlySweeps reports whether the step of a sweep is the only turn. It does not keep a tombstone for another Retention,
// because replies may be personal data.
func (s *stage) onlySweeps() bool { return s.sweep != nil && s.size.Turns == 1 }

// appendNew appends a name to a list, unless the list has it.
func appendNew(list []string, name string) []string {
	if slices.Contains(list, name) {
		return list
	}
	return append(list, name)
}

// clear removes the timers, dead letters and processes, and drops earlier changes of them.
func (s *stage) clear() {
	s.cleared = true
	maps.DeleteFunc(s.changes, func(name string, _ *statev1.StoredTask) bool { return Change{name: name}.IsCleared() })
}

// change adds a change. isNew is true if it puts a message that the actor does not have.
func (s *stage) change(c Change, isNew bool) {
	if s.changes == nil {
		s.changes = make(map[string]*statev1.StoredTask)
	}
	if _, isChanged := s.changes[c.name]; isNew && !isChanged {
		if s.added == nil {
			s.added = make(map[string]struct{})
		}
		s.added[c.name] = struct{}{}
	} else if _, isAdded := s.added[c.name]; isAdded && c.row == nil {
		delete(s.changes, c.name)
		return
	}
	if strings.HasPrefix(c.name, stepRow) {
		s.prepareStep(c.name)
	}
	if c.startsJob {
		s.jobs = append(s.jobs, numberInName(c.name[len(processRow):]))
	}
	s.changes[c.name] = c.row
}

// prepareStep comes before the change of a step. The removal of all steps of a process drops their earlier changes, because a commit deletes
// prefixes before it puts rows.
func (s *stage) prepareStep(name string) {
	process, _ := splitStep(name[len(stepRow):])
	if !removesSteps(name) {
		if s.stepsOf == nil {
			s.stepsOf = make(map[uint64]struct{})
		}
		s.stepsOf[process] = struct{}{}
		return
	}

	if _, hasChanges := s.stepsOf[process]; hasChanges {
		maps.DeleteFunc(s.changes, func(other string, _ *statev1.StoredTask) bool { return strings.HasPrefix(other, name) })
		delete(s.stepsOf, process)
	}
}

// callOf identifies a call of a session.
type callOf struct {
	session  string
	sequence uint64
}
