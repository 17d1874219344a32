// Package collection has the collections of actors: ordered maps whose rows are read on demand. A read passes three layers:
//
//  1. A Turn has the changes of the running handler, and of the earlier calls of its transaction (turn.go, read.go). They are undone
//     by dropping them.
//  2. Rows has those of the turns that are staged, and the actor's part of the Cache (rows.go, cache.go). They are undone by
//     loading the actor again.
//  3. The state store has the rest. It may still have deleted rows, which the gaps in a Header hide (header.go).
//
// The Changes of a turn go into the commit of its state (change.go). So the version of an actor covers its rows, and locks and the
// commit protocol know nothing about them. Deleted and old rows leave the store in ordinary commits (upkeep.go).
package collection
