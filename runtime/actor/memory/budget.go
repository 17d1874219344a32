package memory

import (
	"cmp"
	"sync/atomic"
)

// This file bounds the memory that no removal of an actor frees: calls that have no result yet, and stored messages. The node counts these
// bytes itself, so no decision depends on the collector.

const (
	// A budget is 1/budgetPart of the limit. smallestBudget has room for several calls of the largest size.
	budgetPart, smallestBudget = 8, 32 << 20
	// assumedLimit takes the place of the limit if the process has none.
	assumedLimit = 4 << 30
)

// Small is the most that a call, or the messages of an actor, can take without counting as large, in bytes.
const Small = 16 << 10

// A Share is how far some work may fill a Budget, in quarters of its size. What lies beyond the size is a reserve, so that a flood stops no
// work that matters more.
type Share int64

const (
	// Blocked is for messages that wait for a dead letter, which can take a day.
	Blocked Share = 2
	// Plain is for new work.
	Plain Share = 4
	// Preferred is for work that other work waits for, and for that of actors which hold little.
	Preferred Share = 8
	// Promised is for work whose refusal would lose it.
	Promised Share = 16
	// Last is for small work that must go on during every flood.
	Last Share = 20
)

// A Budget counts bytes that the actors of a node hold. Its methods take no lock.
type Budget struct{ size, used atomic.Int64 }

// resize derives the size from the memory limit, which may be 0.
func (b *Budget) resize(limit int64) {
	b.size.Store(max(cmp.Or(limit, assumedLimit)/budgetPart, smallestBudget))
}

// Add counts bytes, even if they do not fit. A negative number returns them.
func (b *Budget) Add(bytes int64) { b.used.Add(bytes) }

// Fits reports whether an actor that holds own bytes may take further ones. It must leave as much of the share free as it then holds. So
// one actor gets at most half, and a flood leaves room for everything that is smaller. No size is too large for an empty budget.
func (b *Budget) Fits(share Share, own, bytes int64) bool {
	quarter := b.size.Load() / 4
	bytes = min(bytes, quarter)
	free := int64(share)*quarter - b.used.Load() - bytes
	return own+bytes <= free
}

// IsCrowded reports whether three quarters of the size are taken.
func (b *Budget) IsCrowded() bool { return b.used.Load() >= b.size.Load()/4*3 }
