package journal

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"

	"github.com/cajun-go/cajun/state"
)

// An entry of a unique index has a claim besides: a record whose key is the hash of the kind, the index and the value. The
// commit that adds the entry also creates the claim, which requires version 0. So the store refuses the commit if another
// actor has the value, and no store needs to know what a unique index is. The commit that deletes the entry deletes the claim.
//
// A claim is never written without an actor that changes. So a late commit cannot write one, because the version of the actor
// is another one then.
const claimKind = "cajun.state.v1.Claim"

// claimFence is the fence of all shards of claims. It is never raised.
var claimFence = state.Fence{Epoch: 1, Session: "claims"}

// claimOf returns the claim of an entry that an actor of a shard has in a unique index. A claim within a home has the shard number
// of the home, so both are in one database. All others are in shard 0.
func claimOf(of state.Shard, e state.IndexEntry) state.Actor {
	hash := sha256.Sum256(fmt.Appendf(nil, "%q %q %q", of.Kind, e.Index, e.Value))
	claim := state.Actor{Shard: state.Shard{Kind: claimKind}, Key: hex.EncodeToString(hash[:])}
	if e.IsInHome() {
		claim.Shard.Number = of.Number
	}
	return claim
}

// Unique is what a journal asks its node about unique indexes.
type Unique struct {
	// Field returns the name of the field of an index for people.
	Field func(kind, index string) string
}

// TakenError means that another actor has the value of a unique index. Nothing was written.
type TakenError struct {
	// Actor is the actor whose turn takes the value, perhaps for an actor that it has called.
	Actor state.Actor
	// Kind is the kind of the actor that should get the value, and Field the name of the field.
	Kind, Field string
	// Entry is the index entry of the value.
	Entry state.IndexEntry
}

func (e *TakenError) Error() string {
	return fmt.Sprintf("another %s has the same %s", e.Kind, e.Field)
}

// claim is the commit of a claim, and the entry that it belongs to.
type claim struct {
	state.Commit
	kind  string
	entry state.IndexEntry
}

// claimsOf returns the claims that the commits of actors create and delete. If one actor releases a value that another one takes,
// the claim stays. If two take the same value, claimsOf returns its second claim.
func claimsOf(commits []state.Commit) (all []claim, twice *claim) {
	at := make(map[state.Actor]int)
	for _, remove := range []bool{true, false} {
		for _, of := range commits {
			entries := of.PutIndex
			if remove {
				entries = of.DeleteIndex
			}
			for _, e := range entries {
				if !e.IsUnique() {
					continue
				}
				c := claim{state.Commit{Actor: claimOf(of.Actor.Shard, e), Fence: claimFence}, of.Actor.Shard.Kind, e}
				c.Remove = remove
				if remove {
					c.Version = 1
				}
				i, known := at[c.Actor]
				switch {
				case !known:
					at[c.Actor] = len(all)
					all = append(all, c)
				case !all[i].Remove:
					return nil, &c
				default:
					all[i].Commit = state.Commit{Actor: c.Actor, Fence: claimFence, Version: 1, Check: true}
				}
			}
		}
	}
	return all, nil
}

// withoutMissing changes claims after the store has refused one of them. It returns false if another actor has the value.
// Otherwise the claim to delete or to keep was missing, and the next write does without it.
func withoutMissing(all []claim, refused int) ([]claim, bool) {
	switch c := &all[refused]; {
	case c.Remove:
		return slices.Delete(all, refused, refused+1), true
	case c.Check:
		c.Version = 0
		c.Check = false
		return all, true
	}
	return all, false
}
