package journal

// Cause is why an actor is written. Cause.rule has what follows from it, if the write is stored. The zero value is no cause.
type Cause uint8

const (
	// ByUpkeep changes stored tasks or removes old data, in the background.
	ByUpkeep Cause = iota + 1
	// ByRowUpkeep is ByUpkeep for the rows of collections, which watches may have read.
	ByRowUpkeep
	// ByRefresh stores the actor as the present program would. ByNewTTL also begins the ttl that its kind has got.
	ByRefresh
	ByNewTTL
	// ByExpiry deletes an actor that was not used for its ttl.
	ByExpiry
	// ByHandler is a handler that may have effects, and has succeeded.
	ByHandler
	// ByRead is a handler with NO_SIDE_EFFECTS that has succeeded.
	ByRead
	// ByRefusal is a handler that has failed.
	ByRefusal
	// ByProgress stores how far a process has come.
	ByProgress
	// ByHook has the messages, timers and calls of a hook that has not changed the state.
	ByHook
	// ByActivation has those of OnActivate with its change of the state.
	ByActivation
	// ByRequest is a call that runs no handler: it stores a message or a timer, or the transaction of another node.
	ByRequest
	// ByOperator is the request of an operator.
	ByOperator
	// ByPatch is an import that writes fields of the state or of rows, and ByRestore one that replaces the whole actor.
	ByPatch
	ByRestore
)

// rule is what a write does because of its cause.
type rule struct {
	state stateRule
	// renewsTTL is true if the write counts as a use of the actor. usesReserve is Write.UseReserve.
	renewsTTL, wakesWatches, usesReserve bool
	history                              Recorded
	// isBackground is true if no call or hook is behind the write.
	isBackground bool
}

// stateRule says what becomes of the argument of Write.SetState. That state has the defaults of the constructor. So a read or a refusal
// that stored it would bring a deleted actor back.
type stateRule uint8

const (
	keepsState   stateRule = iota // the latest state stays
	changesState                  // it is stored if the actor exists
	createsActor                  // it is stored
)

// Recorded is what the history of an actor gets of a write. A deletion always replaces the history.
type Recorded uint8

const (
	Nothing       Recorded = iota
	ItsActivation          // what the activation has changed of the state
	ItsChanges             // that, and then what the handler has changed
	ItsRequest             // the name of the request, if it has changed an item
)

func (c Cause) rule() rule {
	switch c {
	case ByHandler, ByPatch:
		return rule{state: createsActor, renewsTTL: true, wakesWatches: true, history: ItsChanges}
	case ByRead, ByHook:
		return rule{renewsTTL: true}
	case ByRefusal:
		return rule{renewsTTL: true, usesReserve: true}
	case ByProgress:
		return rule{renewsTTL: true, wakesWatches: true, usesReserve: true}
	case ByActivation:
		return rule{state: createsActor, renewsTTL: true, wakesWatches: true, history: ItsActivation}
	case ByRequest:
		return rule{renewsTTL: true, wakesWatches: true}
	case ByOperator:
		return rule{renewsTTL: true, wakesWatches: true, history: ItsRequest}
	case ByRestore:
		return rule{state: createsActor, renewsTTL: true, wakesWatches: true, history: ItsRequest}
	case ByExpiry:
		return rule{isBackground: true, renewsTTL: true, wakesWatches: true}
	case ByRefresh:
		return rule{isBackground: true, state: changesState, usesReserve: true, history: ItsActivation}
	case ByNewTTL:
		return rule{isBackground: true, state: changesState, renewsTTL: true, usesReserve: true, history: ItsActivation}
	case ByRowUpkeep:
		return rule{isBackground: true, wakesWatches: true, usesReserve: true}
	case ByUpkeep:
		return rule{isBackground: true, usesReserve: true}
	}
	panic("journal: a write has no cause, or its cause has no rule")
}

// StoresState reports whether such a write can store the state that the actor has in memory.
func (c Cause) StoresState() bool { return c.rule().state != keepsState }

// WakesWatches reports whether such a write may change what watches have read.
func (c Cause) WakesWatches() bool { return c.rule().wakesWatches }

// Records returns what the history gets of such a write.
func (c Cause) Records() Recorded { return c.rule().history }

// IsBackground reports whether no call or hook is behind such a write. Only the actor itself can repeat it after a failure.
func (c Cause) IsBackground() bool { return c.rule().isBackground }
