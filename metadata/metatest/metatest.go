// Package metatest contains the test suite that every metadata.Store must pass. The suite does not notice a store that is
// too slow, but a node can lose its lease then.
//
//	metatest.Run(t, func(t testing.TB) metadata.Store { return openMyStore(t) })
//
// # What the promises of a store protect
//
//   - A transaction is atomic, and its conditions hold at that moment. Otherwise two nodes own the same shard. The fence
//     in the state store refuses the changes of one of them, but both answer reads.
//   - A confirmed write is never lost. Otherwise an epoch is used twice, and removed nodes are members again.
//   - Each read sees all earlier writes. Otherwise a node starts with an old list of members.
//   - Revisions rise, and a key that is created again has a higher one. Otherwise a removed node passes the check that it
//     is a member.
//   - A lease ends only when it was not renewed for its TTL. Otherwise a node loses its actors while it works.
//   - The end of a lease deletes all its entries at one revision. Otherwise calls go to a node that is gone.
//   - A watch reports every change in order, or ends with an error. Otherwise nodes disagree about the owners of shards.
//   - After ErrLeaseGone, nothing of the transaction was applied. Otherwise a removed node claims shards.
package metatest

import (
	"crypto/rand"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/metadata"
)

// Option configures Run.
type Option func(*config)

type config struct{ fakeTime bool }

// WithFakeTime runs every test in its own testing/synctest bubble. Use it for stores in the memory of this process that
// use only package time.
func WithFakeTime() Option { return func(c *config) { c.fakeTime = true } }

// Run tests the stores that open returns. Every test calls open once, and may close the store. open must register Close
// with t.Cleanup. The stores may share one backend, because each test uses its own keys, but nothing else may compact
// it. The tests run in parallel, unless WithFakeTime is used.
//
// If a store implements Compacter, Run also tests compaction, after all other tests have ended.
func Run(t *testing.T, open func(testing.TB) metadata.Store, opts ...Option) {
	var c config
	for _, opt := range opts {
		opt(&c)
	}
	c.run(t, "Shared", open, tests())
	c.run(t, "Compacting", open, compactingTests())
}

// run runs a group of tests, and waits until all of them have ended.
func (c config) run(t *testing.T, group string, open func(testing.TB) metadata.Store, tests []test) {
	t.Run(group, func(t *testing.T) {
		for _, test := range tests {
			t.Run(test.name, func(t *testing.T) {
				body := func(t *testing.T) {
					test.run(&env{TB: t, store: open(t), prefix: "/metatest/" + rand.Text() + "/"})
				}
				if c.fakeTime {
					bubble.Test(t, body)
					return
				}
				t.Parallel()
				body(t)
			})
		}
	})
}

func tests() []test {
	var all []test
	for _, some := range [][]test{readTests(), txnTests(), leaseTests(), watchTests(), concurrencyTests(), endTests()} {
		all = append(all, some...)
	}
	return all
}
