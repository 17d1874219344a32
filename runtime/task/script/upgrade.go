package script

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"maps"
	"slices"
	"strconv"
	"strings"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file migrates the steps that releases up to v0.6.0 have stored without a log. The code runs once, gets each stored result by the
// name of its step, and writes an ordinary log. No step runs. The conversion fails unless the code accounts for each stored step.
//
// These releases gave a branch all its stored results, even if it was cancelled. So a First or All decides, and a process is cancelled,
// only when no stored result is left for its branches.

// Old is a process without a log.
type Old struct {
	Steps map[string]*statev1.Step
	// IsCancelled is true if the process is cancelled, and HasFailed if its compensations have begun.
	IsCancelled, HasFailed bool
	// HasCrashed is true if a node may have crashed behind the latest stored step. A step may then have begun without a row.
	HasCrashed bool
	// Allowed is the time up to which the code need not come to the stored steps, because an operator has allowed that.
	Allowed int64
	// AfterErrors has the times that followed an error which a Resend has removed. The code may take another way from there.
	AfterErrors []*statev1.StoredTask_Span
}

// innerStrand is the Step.strand of a compensation, or of a step inside of a Step. Higher values are those of goroutines other than the
// method's.
const innerStrand = 2

// answerPrefix begins the names of the stored answers of IsNew.
const answerPrefix = "is new: "

// lane identifies a branch, or the compensations of that branch.
type lane struct {
	group  string
	index  uint32
	isUndo bool
}

func laneOf(row *statev1.Step) lane {
	number, group, isUndo := strings.Cut(row.GetShield(), " ")
	if !isUndo {
		return lane{group: row.GetFirst(), index: row.GetBranch()}
	}
	index, _ := strconv.ParseUint(number, 10, 32) // a damaged number is no lane of the code
	return lane{group: group, index: uint32(index), isUndo: true}
}

func (b *branch) lane() lane {
	if b.undoes != nil {
		return lane{group: b.undoes.groupName(), index: b.undoes.index, isUndo: true}
	}
	return lane{group: b.groupName(), index: b.index}
}

// around returns the branch that waits for this one, or nil.
func (b *branch) around() *branch {
	if b.group != nil {
		return b.group.outer
	}
	return b.undoes
}

func placeOf(row *statev1.Step) int64 { return max(row.GetBeganNanos(), row.GetResumedNanos()) }

// conversion is the state of Convert.
type conversion struct {
	Old
	x *Script
	// last has the name of the latest stored step of each lane, and reached the place of the latest one that its code has come to.
	last    map[lane]string
	reached map[lane]int64
}

// Convert is Replay for steps without a log. Host.Write gets all entries. The result has the rows that stay outside of the log: answers
// of IsNew, and results that the code may still ask for. Each error is a Difference.
func (x *Script) Convert(old Old, code Code) (map[string]*statev1.Step, error) {
	c := &conversion{Old: old, x: x, last: make(map[lane]string), reached: make(map[lane]int64)}
	x.steps = make(map[string]*statev1.Step)
	for name, row := range old.Steps {
		switch l := laneOf(row); {
		case isAnswer(name, row):
			x.steps[name] = row
		case name != CancelName && placeOf(row) > placeOf(old.Steps[c.last[l]]):
			c.last[l] = name
		}
	}

	x.conversion = c
	defer func() { x.conversion = nil }()
	x.begins(code)
	c.advance(x.root)
	if x.Err() == nil && c.IsCancelled && x.MayCancel() {
		x.cancel()
		c.advance(x.root)
	}
	if err := c.check(); err != nil {
		return nil, err
	}
	return x.steps, nil
}

// advance gives a branch its stored results, until it waits at a step without one.
func (c *conversion) advance(b *branch) {
	for c.x.Err() == nil {
		step, inner, undoing := b.step, b.inner, b.undoing
		switch {
		case step != nil:
			c.end(step)
		case inner != nil:
			c.advanceGroup(inner)
		case undoing != nil:
			c.advance(undoing)
		}
		if b.step == step && b.inner == inner && b.undoing == undoing {
			return
		}
	}
}

// end ends a step that has a result or is cancelled. The driver ends a cancelled Await whose child runs.
func (c *conversion) end(s *Step) {
	old := c.Steps[s.Name]
	hasEnded := old.GetEndedNanos() != 0
	_, isSilent := c.fate(s.of)
	row := proto.CloneOf(s.Row)

	switch {
	case hasEnded && !old.GetIsCancelled() && !isSilent:
		row = proto.CloneOf(old)
		row.Begins, row.Compensations = s.Row.GetBegins(), s.Row.GetCompensations()
		row.CompensatesBeforeBegin, row.CompensatesAfterBegin = s.Row.GetCompensatesBeforeBegin(), s.Row.GetCompensatesAfterBegin()
		row.First, row.Branch, row.IsCompensation = s.Row.GetFirst(), s.Row.GetBranch(), s.Row.GetIsCompensation()
	case s.IsLost() && !awaitsChild(s.Row):
		row.IsCancelled, row.Retry = true, nil
		row.EndedNanos = cmp.Or(old.GetEndedNanos(), c.x.host.Now())
	default:
		return
	}
	c.x.end(s, row, false)
}

func awaitsChild(row *statev1.Step) bool {
	return row.GetChild() != nil && !row.GetChild().GetIsPostponed() && row.GetEndedNanos() == 0
}

func (c *conversion) advanceGroup(g *group) {
	advanceAll := func() {
		for i := 0; i < len(g.begun); i++ { // a branch that ends makes room for another one
			c.advance(g.begun[i])
		}
	}
	if _, isSilent := c.fate(g.outer); isSilent || g.decider != nil || g.outer.lostBy != nil {
		advanceAll()
		return
	}

	if g.isFirst {
		for _, b := range slices.Backward(c.ranked(g)) { // the variables of the winner are written last
			c.advance(b)
		}
	} else {
		advanceAll()
	}
	if winner := c.winner(g); winner != nil && c.x.Err() == nil {
		c.x.decideHeld(g, winner)
		advanceAll()
	}
}

// ranked returns the branches of a group: the stored winner, and then the others by the times of their latest results.
func (c *conversion) ranked(g *group) []*branch {
	winner, isDecided := deciderOf(c.Steps[g.name])
	rank := func(b *branch) int64 {
		last := c.Steps[c.last[b.lane()]]
		switch {
		case isDecided && b.index == winner:
			return -1
		case last.GetElapsed(), last.GetKind() == statev1.Step_KIND_SLEEP:
			return last.GetDueNanos()
		}
		return last.GetEndedNanos()
	}
	return slices.SortedStableFunc(slices.Values(g.begun), func(a, b *branch) int { return cmp.Compare(rank(a), rank(b)) })
}

// winner returns the branch that decides a group, after all have got their results. It returns nil if the group stays open.
func (c *conversion) winner(g *group) *branch {
	old := c.Steps[g.name]
	isAllowed := placeOf(old) <= c.Allowed || c.followsError(old.GetEndedNanos())
	index, isDecided := deciderOf(old)
	hasSucceeded := g.running == 0

	if isDecided && int(index) < len(g.begun) {
		b := g.begun[index]
		if b.isHeld || (g.isFirst && isAllowed) { // Resend has kept the choice of a First, but not the error of its winner
			return b
		}
	}
	lacksSuccess := old.GetEndedNanos() != 0 && !isAllowed && !hasSucceeded
	if isDecided || lacksSuccess { // no operator can allow another decision, because the stored one has cancelled branches
		c.x.fail(c.difference(Entry{Sort: End, Name: g.name, Row: old}.String(), "ends it in another way"))
		return nil
	}

	if isDoomed, _ := c.fate(g.outer); isDoomed {
		return nil
	}
	ranked := c.ranked(g)
	first := slices.IndexFunc(ranked, func(b *branch) bool { return b.isHeld })
	if first < 0 {
		return nil
	}
	g.row = proto.CloneOf(g.row) // an interrupted conversion is repeated with this row
	for _, b := range ranked {
		g.row.Replayed = append(g.row.Replayed, b.index)
	}
	return ranked[first]
}

// fate reports whether the cancellation of a branch is stored. A silent branch has lost a First in its first wait, and gets no result.
func (c *conversion) fate(b *branch) (isDoomed, isSilent bool) {
	for ; b.group != nil; b = b.group.outer {
		old := c.Steps[b.group.name]
		if winner, isDecided := deciderOf(old); isDecided && winner != b.index {
			isDoomed = true
			isSilent = isSilent || (b.group.isFirst && !slices.Contains(old.GetReplayed(), b.index))
		}
	}
	return isDoomed || (c.IsCancelled && b.undoes == nil), isSilent
}

// hasMore reports whether the code of a branch has yet to come to its latest stored step.
func (c *conversion) hasMore(b *branch) bool {
	last, hasSteps := c.last[b.lane()]
	return hasSteps && !c.x.used[last]
}

// newRow returns the row with which a step begins.
func (c *conversion) newRow(b *branch, name string, kind statev1.Step_Kind, work any) (*statev1.Step, error) {
	old := c.Steps[name]
	if old == nil {
		row, err := c.x.host.NewRow(work)
		if err == nil && hasBranches(kind) {
			isDoomed, _ := c.fate(b)
			row.IsConverted = true
			row.IsCancelled = isDoomed && !c.hasMore(b) // cancelled code has not entered it
		}
		return row, err
	}

	isInPlace := laneOf(old) == b.lane()
	lacksCompensations := int(old.GetCompensations()) > len(b.compensations) && !b.isUndo && placeOf(old) > c.Allowed
	if old.GetKind() != kind || (isInPlace && lacksCompensations) {
		own := Entry{Sort: Begin, Name: name, Row: new(statev1.Step)}
		b.place(own.Row, kind)
		return nil, c.difference(Entry{Sort: Begin, Name: name, Row: old}.String(), "comes to "+own.String())
	}
	if isInPlace {
		c.reached[b.lane()] = max(c.reached[b.lane()], placeOf(old))
	}

	row := proto.CloneOf(old)
	if old.GetEndedNanos() != 0 {
		row = reopened(old)
		row.IsCancelled = hasBranches(kind) && old.GetIsCancelled()
	}
	row.Ends = 0
	row.IsConverted = hasBranches(kind)
	return row, nil
}

// check returns a Difference unless the code accounts for all stored steps. It keeps the results of those that it has not come to.
func (c *conversion) check() error {
	x := c.x
	if d, isDifference := x.Err().(*Difference); isDifference {
		d.IsOld = true
		return d
	}
	code, canGoOn := "returns", true
	switch err := x.Err(); {
	case err != nil:
		_, canGoOn = err.(*CompensationError) // the log leads to that error again
		code = "fails: " + err.Error()
	case !x.isDone:
		code = fmt.Sprintf("comes to %q", x.Open()[0].Name)
	}

	byPlace := func(a, b string) int { return cmp.Compare(placeOf(c.Steps[a]), placeOf(c.Steps[b])) }
	for _, name := range slices.SortedFunc(maps.Keys(c.Steps), byPlace) {
		old := c.Steps[name]
		switch {
		case x.used[name], name == CancelName:
		case isAnswer(name, old):
			if isOldSide(old) && !c.mayMiss(old) {
				return c.difference(fmt.Sprintf("the answer false for %q", name), "does not ask IsNew for it")
			}
		case !c.mayMiss(old):
			return c.difference(Entry{Sort: Begin, Name: name, Row: old}.String(), code)
		case hasResult(old) && old.GetFailure() == nil: // as in a log, a Resend keeps no error
			x.steps[name] = proto.CloneOf(old)
			x.steps[name].Begins, x.steps[name].Ends = 0, 0
		}
	}

	switch {
	case !canGoOn:
		return c.difference("steps without a log", code)
	case c.HasFailed && !x.isUndoing && !x.isCancelled && c.Allowed == 0:
		return c.difference("the begin of its compensations", code)
	}
	return nil
}

// mayMiss reports whether the code need not come to a stored step. That holds for a removed step if the code has come to a later one
// of the same branch, because no step without a result was in its way.
func (c *conversion) mayMiss(old *statev1.Step) bool {
	isInner := old.GetStrand() == innerStrand && old.GetShield() == ""
	switch {
	case awaitsChild(old):
		return false
	case placeOf(old) <= c.Allowed, c.followsError(placeOf(old)), isInner:
		return true
	}

	for range len(c.Steps) { // damaged rows could form a cycle
		l := laneOf(old)
		isInGoroutine := old.GetStrand() > innerStrand && l.group == ""
		if c.reached[l] > placeOf(old) && !isInGoroutine {
			return true
		}
		old = c.Steps[l.group]
		winner, isDecided := deciderOf(old)
		if old == nil || (isDecided && winner != l.index && !old.GetIsCompensating() && c.x.used[l.group]) {
			return old != nil // a loser whose compensations have ended
		}
	}
	return false
}

func (c *conversion) followsError(nanos int64) bool {
	return slices.ContainsFunc(c.AfterErrors, func(s *statev1.StoredTask_Span) bool { return s.GetFromNanos() < nanos && nanos <= s.GetToNanos() })
}

func (c *conversion) difference(stored, code string) *Difference {
	return &Difference{Stored: stored, Code: code, IsOld: true}
}

func isAnswer(name string, row *statev1.Step) bool {
	return row.GetKind() == statev1.Step_KIND_MARK && name != CancelName
}

func isOldSide(answer *statev1.Step) bool {
	return answer != nil && string(answer.GetValue()) != "true"
}

// wasNew returns the stored answer of IsNew. A process that has passed the place without one gets false in its conversion.
func (x *Script) wasNew(b *branch, name string) bool {
	name = answerPrefix + name
	for at := b; at != nil; at = at.around() {
		if at.group != nil && !at.group.isFirst {
			name += fmt.Sprintf(" (branch %d of %08x)", at.index, crc32.ChecksumIEEE([]byte(at.group.name)))
			break
		}
	}

	c := x.conversion
	if c == nil {
		return !isOldSide(x.steps[name])
	}
	x.used[name] = true
	if x.steps[name] == nil {
		c.storeAnswer(b, name)
	}
	return !isOldSide(x.steps[name])
}

// storeAnswer answers an IsNew that the process has not asked yet.
func (c *conversion) storeAnswer(b *branch, name string) {
	hasPassed := c.hasMore(b) || (c.HasFailed && !b.isUndo)
	for at := b; at != nil; at = at.around() {
		hasPassed = hasPassed || (at.group != nil && c.Steps[at.group.name].GetEndedNanos() != 0)
	}

	// The new side could repeat a step in flight or lose its compensation, and the old side could skip a step that is due.
	isInDoubt := c.HasCrashed && !hasPassed
	if isInDoubt && c.Allowed == 0 {
		c.x.fail(c.difference("a crash of its node, after which a step may have begun without a trace",
			fmt.Sprintf("asks IsNew for %q there, which is false if you allow the workflow", strings.TrimPrefix(name, answerPrefix))))
	}

	now := c.x.host.Now()
	isNew := !hasPassed && !isInDoubt
	c.x.steps[name] = &statev1.Step{Kind: statev1.Step_KIND_MARK, Value: strconv.AppendBool(nil, isNew), BeganNanos: now, EndedNanos: now,
		KnowsCauses: true}
}

// HasOldSide reports whether IsNew is false for a process with these steps.
func HasOldSide(steps map[string]*statev1.Step) bool {
	for name, row := range steps {
		if isAnswer(name, row) && isOldSide(row) {
			return true
		}
	}
	return false
}
