//go:build race || cajun_invariants

package journal

import (
	"iter"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/state"
)

// An Actor inherits these methods from its parts, which do not know their actor: all idle actors share one extras. So builds with
// invariants shadow each with a method that asserts the lock. TestMethodsAssertLock fails if one is missing.

func (a *Actor) Accepted(now int64) (sequence uint64, row *statev1.StoredTask, wait int64) {
	a.assertLocked()
	return a.items.Accepted(now)
}

func (a *Actor) AcceptedAhead(now int64, matches func(*statev1.Message) bool) (sequence uint64, row *statev1.StoredTask) {
	a.assertLocked()
	return a.items.AcceptedAhead(now, matches)
}

func (a *Actor) ArchiveProcesses(isNeeded func(*statev1.StoredTask) bool) (changes []Change) {
	a.assertLocked()
	return a.items.ArchiveProcesses(isNeeded)
}

func (a *Actor) BegunProcesses() (numbers []uint64) {
	a.assertLocked()
	return a.items.BegunProcesses()
}

func (a *Actor) CompensatingProcesses(yield func(sequence uint64, row *statev1.StoredTask) bool) {
	a.assertLocked()
	a.items.CompensatingProcesses(yield)
}

func (a *Actor) Counts() Counts {
	a.assertLocked()
	return a.items.Counts()
}

func (a *Actor) Dead(sequence uint64) *statev1.StoredTask {
	a.assertLocked()
	return a.items.Dead(sequence)
}

func (a *Actor) DeadLetters(yield func(sequence uint64, row *statev1.StoredTask) bool) {
	a.assertLocked()
	a.items.DeadLetters(yield)
}

func (a *Actor) Delivers() bool {
	a.assertLocked()
	return a.items.Delivers()
}

func (a *Actor) Failing(yield func(*statev1.StoredTask) bool) {
	a.assertLocked()
	a.items.Failing(yield)
}

func (a *Actor) FirstOfLines(yield func(sequence uint64, row *statev1.StoredTask) bool) {
	a.assertLocked()
	a.items.FirstOfLines(yield)
}

func (a *Actor) Front(sequence uint64) *statev1.StoredTask {
	a.assertLocked()
	return a.items.Front(sequence)
}

func (a *Actor) HasCallers() bool {
	a.assertLocked()
	return a.callers.HasCallers()
}

func (a *Actor) HasPast() bool {
	a.assertLocked()
	return a.items.HasPast()
}

func (a *Actor) HasMessageOf(sender, key string) bool {
	a.assertLocked()
	return a.items.HasMessageOf(sender, key)
}

func (a *Actor) Hold() *statev1.Hold {
	a.assertLocked()
	return a.items.Hold()
}

func (a *Actor) InStartOrder(method string) []uint64 {
	a.assertLocked()
	return a.items.InStartOrder(method)
}

func (a *Actor) InboxRow(sequence uint64) *statev1.StoredTask {
	a.assertLocked()
	return a.items.InboxRow(sequence)
}

func (a *Actor) IsAsleep(number uint64) bool {
	a.assertLocked()
	return a.items.IsAsleep(number)
}

func (a *Actor) IsClear() bool {
	a.assertLocked()
	return a.items.IsClear()
}

func (a *Actor) Results() iter.Seq2[string, *statev1.StoredTask] {
	a.assertLocked()
	return a.items.Results()
}

func (a *Actor) Knows(session string) bool {
	a.assertLocked()
	return a.callers.Knows(session)
}

func (a *Actor) LacksRoomForProcess() bool {
	a.assertLocked()
	return a.items.LacksRoomForProcess()
}

func (a *Actor) LeftoverProcess(q *Queue) uint64 {
	a.assertLocked()
	return a.items.LeftoverProcess(q)
}

func (a *Actor) MayHaveArchivedProcesses() bool {
	a.assertLocked()
	return a.items.MayHaveArchivedProcesses()
}

func (a *Actor) LetterOfSender(sender, key string) uint64 {
	a.assertLocked()
	return a.items.LetterOfSender(sender, key)
}

func (a *Actor) LetterTo(m *statev1.Message) uint64 {
	a.assertLocked()
	return a.items.LetterTo(m)
}

func (a *Actor) LetterBefore(m *statev1.Message) uint64 {
	a.assertLocked()
	return a.items.LetterBefore(m)
}

func (a *Actor) MessageBytes() MessageBytes {
	a.assertLocked()
	return a.items.MessageBytes()
}

func (a *Actor) NextInQueue(q *Queue, now int64) (sequence uint64, row *statev1.StoredTask, wait int64) {
	a.assertLocked()
	return a.items.NextInQueue(q, now)
}

func (a *Actor) NextProcesses(yield func(sequence uint64, row *statev1.StoredTask) bool) {
	a.assertLocked()
	a.items.NextProcesses(yield)
}

func (a *Actor) Outbox() []Outgoing {
	a.assertLocked()
	return a.items.Outbox()
}

func (a *Actor) PassesQueue(row *statev1.StoredTask) bool {
	a.assertLocked()
	return a.items.PassesQueue(row)
}

func (a *Actor) PastSearch(now int64) (q state.RowQuery, isDue bool) {
	a.assertLocked()
	return a.items.PastSearch(now)
}

func (a *Actor) PastSearchDue() int64 {
	a.assertLocked()
	return a.items.PastSearchDue()
}

func (a *Actor) PastWake() int64 {
	a.assertLocked()
	return a.items.PastWake()
}

func (a *Actor) Process(sequence uint64) *statev1.StoredTask {
	a.assertLocked()
	return a.items.Process(sequence)
}

func (a *Actor) ProcessDue(row *statev1.StoredTask) int64 {
	a.assertLocked()
	return a.items.ProcessDue(row)
}

func (a *Actor) Processes(yield func(sequence uint64, row *statev1.StoredTask) bool) {
	a.assertLocked()
	a.items.Processes(yield)
}

func (a *Actor) Queue(method string) *Queue {
	a.assertLocked()
	return a.items.Queue(method)
}

func (a *Actor) Queues() []*Queue {
	a.assertLocked()
	return a.items.Queues()
}

func (a *Actor) Received(yield func(sequence uint64, row *statev1.StoredTask) bool) {
	a.assertLocked()
	a.items.Received(yield)
}

func (a *Actor) RetriedHere(yield func(sequence uint64, row *statev1.StoredTask) bool) {
	a.assertLocked()
	a.items.RetriedHere(yield)
}

func (a *Actor) Retry(now int64, inbox bool) (sequence uint64, row *statev1.StoredTask, wait int64) {
	a.assertLocked()
	return a.items.Retry(now, inbox)
}

func (a *Actor) RetryTime(sequence uint64) int64 {
	a.assertLocked()
	return a.items.RetryTime(sequence)
}

func (a *Actor) Sending(sequence uint64) *statev1.StoredTask {
	a.assertLocked()
	return a.items.Sending(sequence)
}

func (a *Actor) SentFollowsLetter() bool {
	a.assertLocked()
	return a.items.SentFollowsLetter()
}

func (a *Actor) Sent(yield func(sequence uint64, row *statev1.StoredTask) bool) {
	a.assertLocked()
	a.items.Sent(yield)
}

func (a *Actor) Step(process uint64, name string) *statev1.Step {
	a.assertLocked()
	return a.items.Step(process, name)
}

func (a *Actor) Steps(process uint64) iter.Seq2[string, *statev1.Step] {
	a.assertLocked()
	return a.items.Steps(process)
}

func (a *Actor) StoppedProcesses() int {
	a.assertLocked()
	return a.items.StoppedProcesses()
}

func (a *Actor) Timer(now int64) (name string, row *statev1.StoredTask, wait int64) {
	a.assertLocked()
	return a.items.Timer(now)
}

func (a *Actor) TimerNamed(name string) *statev1.StoredTask {
	a.assertLocked()
	return a.items.TimerNamed(name)
}

func (a *Actor) Timers(yield func(name string, row *statev1.StoredTask) bool) {
	a.assertLocked()
	a.items.Timers(yield)
}

func (a *Actor) Unfinished() *statev1.IntentRow {
	a.assertLocked()
	return a.items.Unfinished()
}

func (a *Actor) Unhandled() uint64 {
	a.assertLocked()
	return a.items.Unhandled()
}

func (a *Actor) UnhandledOf(caller string) uint64 {
	a.assertLocked()
	return a.items.UnhandledOf(caller)
}

func (a *Actor) WaitsForTurn(method, timer string) bool {
	a.assertLocked()
	return a.items.WaitsForTurn(method, timer)
}

func (a *Actor) RoomToStart(q *Queue, now int64) int {
	a.assertLocked()
	return a.items.RoomToStart(q, now)
}
