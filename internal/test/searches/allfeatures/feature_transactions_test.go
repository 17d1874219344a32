package allfeatures

import (
	"cmp"
	"context"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/cajun-go/cajun"
	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
)

const (
	wayAtomically way = "Atomically"

	allOrNothing   promise = "transactions: all changes are stored in one commit, or none"
	failuresUndo   promise = "transactions: nothing is stored of a call or a transaction that has failed"
	repliesWait    promise = "transactions: no reply leaves before its changes are stored"
	storedOnce     promise = "delivery: the effect of a call, a message or a timer is stored once"
	changesStay    promise = "transactions: each change follows the one before, and none is lost"
	readsAreStored promise = "transactions: no result depends on a change that is not stored"
	serializable   promise = "transactions: they are strictly serializable"
)

// A transaction is a run with its calls. It is stored, or a caller has got its result.
type transaction struct {
	request *request
	root    *run
	// changes has its stored runs.
	changes []*run
	// later has the transactions that must follow it in a serial order.
	later []*transaction
}

// Transactions adds Atomically, and checks all transactions.
func (catalog) Transactions() feature {
	return feature{100, []promise{allOrNothing, failuresUndo, repliesWait, storedOnce, changesStay, readsAreStored, serializable},
		func(w *history, _ *rand.Rand) {
			w.addOperation(4, func(ctx context.Context, c *client) {
				d := c.draft
				d.reads = c.IntN(4) == 0
				c.transact(&request{way: wayAtomically, plan: d.function()}, func(n *cajun.Node, f func(context.Context) error) error {
					return cajun.Atomically(ctx, n, f)
				})
			})
			w.checks = append(w.checks, w.checkChanges, w.checkSerialOrder)
		}}
}

// function draws the plan for a function of a client.
func (d draft) function() *plan {
	d.depth = 2
	return d.plan(drawCall(d), drawCall(d))
}

// transact records a request whose plan runs in the client. f gets the function that runs it.
func (c *client) transact(q *request, f func(*cajun.Node, func(context.Context) error) error) {
	w, node := c.sign(q)
	w.begin(q)
	reply := new(promisesv1.Reply)
	err := f(node.(*cajun.Node), func(ctx context.Context) error {
		r := &run{w: w, caller: node, request: q, plan: q.plan}
		defer func() { reply.Run = int64(r.id) }()
		return r.execute(ctx)
	})
	if err != nil {
		reply = nil
	}
	_ = w.end(q, reply, err)
}

// findTransactions finds the runs that count.
func (w *history) findTransactions() {
	for _, q := range w.requests {
		if q.isJoined() {
			continue
		}
		roots := q.runs
		stored := 0
		if q.reply != nil && q.reply.request == nil {
			roots = []*run{q.reply}
		}
		for _, root := range roots {
			if t := w.transactionOf(q, root); t != nil {
				w.transactions = append(w.transactions, t)
				stored += min(1, len(t.changes))
			}
		}
		if stored > 0 {
			w.expect(storedOnce, stored == 1, "%v is stored %d times", q, stored)
		}
	}
	w.numbers["transactions"] = len(w.transactions)
}

// transactionOf returns the transaction of a run, or nil if it has had no result.
func (w *history) transactionOf(q *request, root *run) *transaction {
	t := &transaction{request: q, root: root}
	runs := root.tree(false)
	i := slices.IndexFunc(runs, func(r *run) bool { return r.stored != 0 })
	isUndone := root.err != nil || q.isUndone
	if q.reply != root && (isUndone || i < 0) {
		return nil
	}
	if isUndone {
		return t
	}
	for _, r := range runs {
		r.transaction = t
		if r.stored != 0 {
			t.changes = append(t.changes, r)
		}
		if r.isMarked && i >= 0 {
			w.expect(allOrNothing, r.stored == runs[i].stored, "%v and %v are one transaction", r, runs[i])
		}
		if r.isMarked && q.reply == root {
			w.expect(repliesWait, r.stored != 0 && r.stored < q.ended, "%v depends on %v", q, r)
		}
	}
	return t
}

func (w *history) checkChanges() {
	for _, r := range w.runs {
		if r.isMarked && r.transaction == nil && !r.origin().isUndone {
			w.expect(failuresUndo, r.stored == 0, "%v does not count", r)
		}
		if r.stored == 0 || !isCell(r.key) || r.deletes || (w.ttl > 0 && w.store.endsLife(r)) {
			continue
		}
		if next := w.store.next(r); next != nil {
			w.expect(changesStay, next.saw == r, "%v does not follow %v", next, r)
		} else {
			w.expect(changesStay, w.store.states[r.key].GetLast() == int64(r.id), "the store has lost %v", r)
		}
	}
}

// checkSerialOrder searches a cycle among the dependencies of the transactions. The order of the changes of each cell is known, so
// a serial order exists if there is none.
func (w *history) checkSerialOrder() {
	for _, t := range w.transactions {
		w.orderByData(t)
		if w.mayBeStale && len(t.changes) == 0 {
			continue
		}
		for _, earlier := range w.transactions {
			if q := earlier.request; (q.reply == earlier.root && q.ended < t.request.began) || q == t.request.follows {
				earlier.precedes(t)
			}
		}
	}
	isDone := map[*transaction]bool{}
	for _, t := range w.transactions {
		var roots []any
		for _, member := range t.cycle(nil, isDone) {
			roots = append(roots, member.root)
		}
		if !w.expect(serializable, roots == nil, "each must precede the next, in a cycle:"+strings.Repeat("\n%v", len(roots)), roots...) {
			return
		}
	}
}

func (t *transaction) precedes(other *transaction) {
	if t != nil && other != nil && t != other {
		t.later = append(t.later, other)
	}
}

// orderByData puts a transaction behind the changes that it has seen, and before the next ones.
func (w *history) orderByData(t *transaction) {
	runs := t.root.tree(true)
	for _, r := range runs {
		if !isCell(r.key) {
			continue
		}
		var next *run
		switch {
		case r.stored != 0:
			next = w.store.next(r)
		case slices.Contains(runs, r.saw):
		case r.saw != nil:
			w.expect(readsAreStored, r.saw.stored != 0, "%v, a part of %v, has seen %v", r, t.request, r.saw)
			r.saw.transaction.precedes(t)
			next = w.store.next(r.saw)
		case !slices.ContainsFunc(runs, func(own *run) bool { return own.deletes && own.key == r.key }):
			next = w.birthAfter(r)
		}
		if next != nil {
			t.precedes(next.transaction)
		}
	}
}

// birthAfter returns a stored run that must follow one which has found its cell empty, or nil.
func (w *history) birthAfter(r *run) (birth *run) {
	for _, change := range w.store.changes[r.key] {
		birth = cmp.Or(birth, change)
		if change.id < r.id && w.store.endsLife(change) {
			birth = nil
		}
	}
	return birth
}

// cycle returns a cycle that can be reached from a transaction, or nil.
func (t *transaction) cycle(path []*transaction, isDone map[*transaction]bool) []*transaction {
	if isDone[t] {
		return nil
	}
	if i := slices.Index(path, t); i >= 0 {
		return path[i:]
	}
	path = append(path, t)
	for _, next := range t.later {
		if found := next.cycle(path, isDone); found != nil {
			return found
		}
	}
	isDone[t] = true
	return nil
}
