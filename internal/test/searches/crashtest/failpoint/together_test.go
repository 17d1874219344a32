//go:build slow && unix

package failpoint

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	failpointv1 "github.com/cajun-go/cajun/internal/test/searches/crashtest/gen/failpoint/v1"
)

// The calls in this file reach several scribes in one transaction. Afterwards either all of them have the entry, or
// none.

// chainRefused calls a chain in which a scribe returns an error after its calls. The error undoes the entry of this
// scribe and of the scribes behind it. The calling scribe handles the error, or returns it.
func (l *load) chainRefused(j *job) {
	request, scribes := j.chain()
	request.Spread = false
	refusing := j.random.IntN(len(scribes))
	request.Refusing = scribes[refusing]
	request.Tolerant = refusing > 0 && j.random.IntN(2) == 0
	kept := 0
	if request.GetTolerant() {
		kept = refusing
	}
	l.entries(scribes[kept:], j.name, never)
	l.together(j.name, scribes[:kept])
	if l.insist(j.name, func(ctx context.Context, from *cajun.Node) error {
		_, err := scribeFor(from, scribes[0]).Chain(ctx, request)
		switch {
		case request.GetTolerant():
		case err == nil:
			l.wrong("chain %s returned no error, although %s did", j.name, request.GetRefusing())
		case isRefusal(err):
			return nil
		}
		return err
	}) {
		l.entries(scribes[:kept], j.name, happened)
	}
}

// pay makes several scribes call one scribe at the same time, so that it is busy.
func (l *load) pay(j *job) {
	const payers = 5
	var all sync.WaitGroup
	for i := range payers {
		name := fmt.Sprint(j.name, "-", i)
		shop := j.place + "-shop"
		scribes := []string{fmt.Sprint(j.place, "-payer-", i), shop}
		request := &failpointv1.ChainRequest{Name: name, Next: scribes[1:]}
		l.together(name, scribes)
		all.Go(func() {
			if l.insist(name, func(ctx context.Context, from *cajun.Node) error {
				_, err := scribeFor(from, scribes[0]).Chain(ctx, request)
				return err
			}) {
				l.entries(scribes, name, happened)
			}
		})
	}
	all.Wait()
}

// trio names the scribes that atomically calls and look reads.
func (j *job) trio() []string {
	return []string{j.place + "-left", j.place + "-right", j.place + "-behind"}
}

// atomically calls two scribes in one transaction, in any order. Both make an entry, and the second one calls a third
// scribe. Then the first one makes another entry. In one case of four, the transaction is given up after these calls.
func (l *load) atomically(j *job) {
	scribes := j.trio()
	again := j.name + "-again"
	givesUp := j.random.IntN(4) == 0
	book := func(f fate) {
		l.entries(scribes, j.name, f)
		l.entry(scribes[0], again, f)
	}
	if givesUp {
		book(never)
	} else {
		book(perhaps)
		l.together(j.name, scribes)
	}
	chainFirst := j.random.IntN(2) == 0
	if l.once("transaction "+j.name, func(ctx context.Context, from *cajun.Node) error {
		err := cajun.Atomically(cajun.WithLevel(ctx, guarantee.ExactlyOnce), from, func(ctx context.Context) error {
			for _, call := range j.callsTo(scribes, from, chainFirst) {
				if err := call(ctx); err != nil {
					return err
				}
			}
			if givesUp {
				return errGivenUp
			}
			return nil
		})
		if errors.Is(err, errGivenUp) {
			return nil
		}
		return err
	}) && !givesUp {
		book(happened)
	}
}

// callsTo returns the calls that atomically makes.
func (j *job) callsTo(scribes []string, from *cajun.Node, chainFirst bool) []func(context.Context) error {
	enter := func(name string) func(context.Context) error {
		return func(ctx context.Context) error {
			_, err := scribeFor(from, scribes[0]).Enter(ctx, &failpointv1.EnterRequest{Name: name})
			return err
		}
	}
	chain := func(ctx context.Context) error {
		request := &failpointv1.ChainRequest{Name: j.name, Next: scribes[2:], NoteTo: j.place + "-to"}
		_, err := scribeFor(from, scribes[1]).Chain(ctx, request)
		return err
	}
	if chainFirst {
		return []func(context.Context) error{chain, enter(j.name), enter(j.name + "-again")}
	}
	return []func(context.Context) error{enter(j.name), chain, enter(j.name + "-again")}
}

var errGivenUp = errors.New("given up after the calls")

// look reads several scribes in one transaction. It must see every entry that was acknowledged before, and all or
// nothing of each other transaction. The first scribe that it reads checks its version in memory, and would notice each
// change of the trio. So half of the transactions begin with a scribe that nobody changes.
func (l *load) look(j *job) {
	scribes := j.trio()
	j.random.Shuffle(len(scribes), func(i, k int) { scribes[i], scribes[k] = scribes[k], scribes[i] })
	if j.random.IntN(2) == 0 {
		scribes = slices.Insert(scribes, 0, j.place+"-aside")
	}
	states := make(map[string]*failpointv1.ScribeState)
	acknowledged := l.acknowledged(scribes)
	if l.loosely(func(ctx context.Context, from *cajun.Node) error {
		return cajun.Atomically(ctx, from, func(ctx context.Context) error {
			for _, scribe := range scribes {
				s, err := scribeFor(from, scribe).Read(cajun.WithLevel(ctx, guarantee.AtLeastOnce), &failpointv1.ReadRequest{})
				if err != nil {
					return err
				}
				states[scribe] = s
			}
			return nil
		})
	}) == happened {
		l.saw(states, acknowledged)
	}
}

// acknowledged returns the entries whose callers know that they are stored.
func (b *books) acknowledged(scribes []string) map[string][]string {
	b.mu.Lock()
	defer b.mu.Unlock()
	all := make(map[string][]string)
	for _, s := range scribes {
		for name, f := range b.entriesOf[s] {
			if f == happened {
				all[s] = append(all[s], name)
			}
		}
	}
	return all
}

// saw checks the states that a transaction has read.
func (b *books) saw(states map[string]*failpointv1.ScribeState, acknowledged map[string][]string) {
	for scribe, names := range acknowledged {
		for _, name := range names {
			if states[scribe].GetEntries()[name] == 0 {
				b.wrong("a view of %s lacks the entry %s, which was acknowledged before", scribe, name)
			}
		}
	}
	for _, c := range b.undone(states) {
		b.wrong("a view shows the entry %s of %s, which was undone", c.name, c.scribes[0])
	}
	for _, c := range b.torn(states) {
		b.wrong("a view shows chain %s of %v %v times", c.name, c.scribes, c.times(states))
	}
}

// undone returns the entries of calls that must have no effect.
func (b *books) undone(read map[string]*failpointv1.ScribeState) (all []chained) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for scribe, s := range read {
		for name := range s.GetEntries() {
			if b.entriesOf[scribe][name] == never {
				all = append(all, chained{name, []string{scribe}})
			}
		}
	}
	return all
}
