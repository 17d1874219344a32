// Package transaction defines the data of transactions across actors: their IDs and ages, the versions of actors that a call
// depends on, and the prepared commits of the participants.
//
// A transaction consists of the outermost handler, which is the root, and of all calls that joined it. The root's node is the
// coordinator, and writes the commits of all participants in one atomic transaction of the state store. It can delegate that to
// the node of a participant, the storer: see Part.IsAtStorer. runtime/actor/transaction.go explains the protocol.
package transaction

import (
	"cmp"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/state"
)

// ID identifies one attempt of a transaction.
type ID struct {
	// Session is the session of the root's node. Number is unique within this session.
	Session string
	Number  uint64
}

// Age defines an order of transactions. All attempts of a transaction have the same age, so that the oldest transaction
// always completes. This method is called wound-wait, see Rosenkrantz, Stearns and Lewis, "System Level Concurrency
// Control for Distributed Database Systems" (1978).
type Age struct {
	// Began is the time of the first attempt in nanoseconds. Random defines the order of transactions that began at the
	// same time.
	Began  int64
	Random uint64
}

// Before reports whether a is older than b.
func (a Age) Before(b Age) bool {
	return cmp.Or(cmp.Compare(a.Began, b.Began), cmp.Compare(a.Random, b.Random)) < 0
}

// Info contains the data about a transaction that is sent with each of its calls.
type Info struct {
	ID  ID
	Age Age
	// Root is the path of the root actor: kind and key.
	Root string
	// LockReads is true if the transaction also locks actors that it only reads.
	LockReads bool
	Preview   Preview
	// SkipsNumbers makes Append leave gaps, so that a preview sees which values derive from its numbers. Such an attempt is never stored.
	SkipsNumbers bool
	// Watch is nil unless the transaction is an evaluation of a watch.
	Watch *Watch
}

// Preview tells whether the changes of a transaction are described before they are stored. All calls of its handlers then
// belong to it, whatever their level is.
type Preview uint32

const (
	NoPreview Preview = iota
	// StrictPreview refuses what cannot be undone.
	StrictPreview
	// UnaskedPreview allows changes of actors without a state, because nobody has to approve the description.
	UnaskedPreview
)

// IsPreview reports whether the transaction is a StrictPreview or an UnaskedPreview.
func (i *Info) IsPreview() bool { return i.Preview != NoPreview }

// CommitID identifies a prepared commit. No two prepared commits have the same ID.
type CommitID [16]byte

// Version identifies a state of an actor that a call depends on.
type Version struct {
	Actor state.Actor
	// Number is the stored version of the actor. If the call depends on a prepared commit that follows this version,
	// Commit is its ID. It is zero for the stored state itself.
	Number uint64
	Commit CommitID
	// Local, Mark and KeepsState are those of the part with this version.
	Local      any
	Mark       uint64
	KeepsState bool
}

// IsChanged reports whether the actor may have another state than the stored one.
func (v Version) IsChanged() bool { return v.Commit != CommitID{} && !v.KeepsState }

// Part is the contribution of one actor to a transaction.
type Part struct {
	// ID identifies the prepared commit. It is zero if the transaction has only read the actor. Then Commit contains
	// the actor, a fence and a version to compare, and no changes.
	ID     CommitID
	Commit state.Commit
	// Local describes an actor on the node that stores the transaction, so that the node need not use Commit. It is never
	// sent to another node.
	Local any
	// Mark is set together with Local. It identifies the state in the actor's memory, which has no version before it is stored.
	// A call that comes back to the actor through another node has only the mark.
	Mark uint64
	// KeepsState is true if the prepared commit is only that of reads, for example because they renew a ttl.
	KeepsState bool
	// Preview describes the changes if the transaction is a preview, and the part writes.
	Preview *linkv1.ShownPart
}

// Writes reports whether the part changes its actor.
func (p *Part) Writes() bool { return p.ID != CommitID{} }

// version returns the state of the actor after the part.
func (p *Part) version() Version {
	return Version{Actor: p.Commit.Actor, Number: p.Commit.Version, Commit: p.ID, Local: p.Local, Mark: p.Mark, KeepsState: p.KeepsState}
}
