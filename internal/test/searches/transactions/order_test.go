package transactions

import (
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/anishathalye/porcupine"
)

// searchTime is the real time that Porcupine gets for one history. A legal history takes milliseconds.
const searchTime = time.Minute

// A transaction is an operation of Porcupine.
type transaction struct {
	// entry is nil for the last transaction, which reads all lists.
	entry     *entry
	call, ret int64
	// runs has the effects of the transaction. If it has several runs, they only read, and one of them must fit.
	runs [][]effect
}

// An effect is an append of a value. If the value is 0, it is a read that has returned this many values.
type effect struct {
	key    string
	value  int64
	length int
}

// A model has all lists as one object, so linearizability is strict serializability. Each list is a beginning of its final value.
// So a state needs only the length of each list.
//
// An append also waits for all reads that have returned the present length. That excludes only orders in which these reads cannot
// happen any more, and saves most of the search.
type model struct {
	final map[string][]int64
	index map[string]int
	// reads counts the reads of each list and length.
	reads map[effect]int
}

// A position is the state of one list: its length, and the number of reads since its last append.
type position struct{ length, reads int }

func newModel(transactions []*transaction, final map[string][]int64) *model {
	m := &model{final: final, index: map[string]int{}, reads: map[effect]int{}}
	for _, t := range transactions {
		for _, e := range slices.Concat(t.runs...) {
			if _, ok := m.index[e.key]; !ok {
				m.index[e.key] = len(m.index)
			}
			if e.value == 0 && len(t.runs) == 1 {
				m.reads[e]++
			}
		}
	}
	return m
}

// apply returns the state after the effects, or nil if they do not fit.
func (m *model) apply(before []position, effects []effect) []position {
	after := slices.Clone(before)
	for _, e := range effects {
		p := &after[m.index[e.key]]
		list := m.final[e.key]
		switch {
		case e.value == 0 && e.length == p.length:
			p.reads++
		case e.value != 0 && p.length < len(list) && list[p.length] == e.value && p.reads == m.reads[effect{key: e.key, length: p.length}]:
			*p = position{length: p.length + 1}
		default:
			return nil
		}
	}
	return after
}

func (m *model) step(state, input, _ any) (bool, any) {
	before := state.([]position)
	t := input.(*transaction)
	if len(t.runs) > 1 {
		return slices.ContainsFunc(t.runs, func(run []effect) bool { return m.apply(before, run) != nil }), before
	}
	after := m.apply(before, t.runs[0])
	return after != nil, after
}

// checkOrder asks Porcupine for a serial order of the transactions that ends with the final lists.
func checkOrder(transactions []*transaction, final map[string][]int64) []finding {
	last := &transaction{call: math.MaxInt64 - 1, ret: math.MaxInt64, runs: [][]effect{nil}}
	for _, key := range slices.Sorted(maps.Keys(final)) {
		last.runs[0] = append(last.runs[0], effect{key: key, length: len(final[key])})
	}
	transactions = append(slices.Clone(transactions), last)
	var operations []porcupine.Operation
	for _, t := range transactions {
		operations = append(operations, porcupine.Operation{Input: t, Call: t.call, Return: t.ret})
	}
	m := newModel(transactions, final)
	result, info := porcupine.CheckOperationsVerbose(porcupine.Model{
		Init:  func() any { return make([]position, len(m.index)) },
		Equal: func(a, b any) bool { return slices.Equal(a.([]position), b.([]position)) },
		Step:  m.step,
	}, operations, searchTime)
	switch result {
	case porcupine.Ok:
		return nil
	case porcupine.Illegal:
		return []finding{{flawOrder, firstMisfits(transactions, info)}}
	}
	return []finding{{flawUndecided, firstMisfits(transactions, info)}}
}

// firstMisfits describes the first transactions that are missing in the longest order. The cause is usually among them.
func firstMisfits(transactions []*transaction, info porcupine.LinearizationInfo) string {
	var longest []int
	for _, order := range slices.Concat(info.PartialLinearizations()...) {
		if len(order) > len(longest) {
			longest = order
		}
	}
	lines := []string{"these are the first operations that do not fit"}
	for i, t := range transactions {
		if t.entry != nil && !slices.Contains(longest, i) && len(lines) <= 6 {
			lines = append(lines, t.entry.String())
		}
	}
	return strings.Join(lines, "\n\t")
}
