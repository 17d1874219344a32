package journal

// This file has the first two bytes of the names of all rows beside an actor's record, apart from collection.HeaderRow. Numbers in names
// are big-endian, so that rows are sorted by number. A release does not load an actor with a prefix that it does not know.

// These rows store items, which are statev1.StoredTask. An undo puts the earlier row back, so a new sort of item needs a case in each of
// items.load, apply and row. If a deletion removes it, it also belongs in clearedRows, clearable and IsClear, and otherwise in isEmpty.
// lifetime.go decides what keeps an actor without a state in the store.
const (
	outboxRow = "o/" // + sequence: a message to another actor
	inboxRow  = "i/" // + sequence: an accepted message
	deadRow   = "d/" // + sequence: a dead letter
	timerRow  = "t/" // + name

	processRow = "p/" // + sequence: a process that has started and not ended
	stepRow    = "s/" // + sequence of the process + name: a step, or a result, see process_result.go
	pastRow    = "h/" // + sequence: a process that has ended

	queueRow = "q/" // + method
	frontRow = "w/" // + sequence: an element in the front

	holdRow = "z/" // the hold of the actor
)

const (
	callerRow     = "c/" // + session: the calls of one session
	keyRow        = "k/" // + the result of keyName: one call with an idempotency key
	unfinishedRow = "n/" // a turn that must run again, see format1.go
	packRow       = "l/" // + sequence of the first one: the rows of some young processes, see pack.go
	// StateRow is the name of the row with a large state. The SQL views of package pgstate read it, too.
	StateRow = "v/"
)
