package allfeatures

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/internal/sleep"
	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
)

const (
	watchesAreWhole promise = "live: a watch shows no error that the program has not caused"
	watchesCatchUp  promise = "live: the last result of a watch is the present one"
	logsAreWhole    promise = "live: the reader of a log gets each stored entry once, or is told that the log has begun anew"
)

// Watches adds readers of values and of logs. Each result is also a transaction, so it must be stored, whole, and not older than the
// one before.
func (catalog) Watches() feature {
	return feature{50, []promise{watchesAreWhole, watchesCatchUp, logsAreWhole}, func(w *history, r *rand.Rand) {
		for range 1 + r.IntN(3) {
			value := new(watcher)
			log := new(logReader)
			w.readers = append(w.readers, value.read, log.read)
			w.checks = append(w.checks, func() { value.check(w); log.check(w) })
		}
		w.addOperation(1, func(ctx context.Context, c *client) { (&watcher{isShort: true}).read(ctx, c) })
		w.waits = append(w.waits, func(context.Context) {
			if !w.isCalm() {
				time.Sleep(35 * time.Second) // the renewal of a wait repairs its lost answer
			}
		})
	}}
}

// A watcher watches a cell that reads others.
type watcher struct {
	// isShort ends the watch after its first result.
	isShort bool
	node    *cajun.Node
	last    *request
}

func (v *watcher) read(ctx context.Context, c *client) {
	d := c.draft
	d.reads = true
	model := d.request(d.cell())
	rest := d.someTime(20)
	model.way = "Watch"
	w, node := c.sign(&model)
	w.locked(func() { v.node, model.began = node.(*cajun.Node), w.note("a watch begins at", model.to) })
	for reply, err := range cajun.Watch(ctx, promisesv1cajun.NewCellPid(node, model.to).Get, &promisesv1.Request{Plan: model.plan.id}) {
		if ctx.Err() != nil {
			return
		}
		w.locked(func() {
			q := model
			q.ended, q.err, q.reply, q.follows = w.note("result of", &q), err, subject[run](&w.trace, reply.GetRun()), v.last
			if err != nil {
				w.expect(watchesAreWhole, !w.isCalm() || w.hasReason(&q), "%v", &q)
				return
			}
			v.last, w.requests = &q, append(w.requests, &q)
			for _, r := range q.reply.tree(true) {
				for _, inner := range r.requests {
					w.expect(watchesAreWhole, inner.err == nil || w.hasReason(inner), "%v contains %v", &q, inner)
				}
			}
		})
		if v.isShort || !sleep.For(ctx, rest) {
			return
		}
	}
}

func (v *watcher) check(w *history) {
	if faults.HasStopped(v.node) || !w.expect(watchesCatchUp, v.last != nil, "a watch has had no result") {
		return
	}
	for _, r := range v.last.reply.tree(true) {
		present := subject[run](&w.trace, w.store.states[r.key].GetLast())
		w.expect(watchesCatchUp, r.saw == present, "%v shows %v, and lacks %v", v.last, r, present)
	}
}

func (a *actor) Entries(ctx context.Context, from *promisesv1.Position) (*promisesv1.Page, error) {
	entries, err := a.rows.Entries.After(from.GetAfter()).Limit(3).Collect(ctx)
	page := &promisesv1.Page{Entries: entries}
	if n := len(entries); n > 0 {
		page.Next = &promisesv1.Position{After: entries[n-1].GetNumber()}
	}
	return page, err
}

// A logReader follows the log of a cell. After an error, it reads it from the begin.
type logReader struct {
	key      string
	last     *promisesv1.Entry
	restarts int
}

func (l *logReader) read(ctx context.Context, c *client) {
	w := c.w
	rest := c.someTime(20)
	w.locked(func() { l.key = c.cell() })
	for ok := w.has["rows"]; ok; ok = sleep.For(ctx, 100*time.Millisecond) {
		for page, err := range cajun.Watch(ctx, promisesv1cajun.NewCellPid(c.node(), l.key).Entries, new(promisesv1.Position)) {
			if err != nil {
				w.locked(func() { l.last = nil; w.note("the reader of the log of "+l.key+" gets", err) })
				if errors.Is(err, cajun.ErrLogRestarted) {
					w.locked(func() { l.restarts++ })
					continue
				}
				break
			}
			w.locked(func() {
				for _, e := range page.GetEntries() {
					r := subject[run](&w.trace, e.GetRun())
					now := w.note("the reader of the log of "+l.key+" gets", e)
					w.expect(logsAreWhole, follows(e, l.last) && r.stored != 0, "at %v, {%v} of %v follows {%v}", now, e, r, l.last)
					l.last = e
				}
			})
			sleep.For(ctx, rest)
		}
	}
}

func (l *logReader) check(w *history) {
	isDeleted := w.ttl > 0 || len(w.holds[l.key]) > 0 || slices.ContainsFunc(w.runs, func(r *run) bool { return r.key == l.key && r.deletes })
	w.expect(logsAreWhole, l.restarts == 0 || isDeleted || w.mayBeStale, "the log of %s has begun anew without a deletion", l.key)
	if want := w.store.states[l.key].GetLastEntry(); want != nil {
		w.expect(logsAreWhole, proto.Equal(l.last, want), "the reader of %s stays at {%v}, and lacks {%v}", l.key, l.last, want)
	}
}
