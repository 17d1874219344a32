// Package turns tests what a turn commits, rolls back and shows in whole clusters, mostly in fake time. It contains only tests.
//
// The name of a file begins with its feature:
//
//   - interactions: the rules that hold where features meet, such as shared transactions, hooks, keys, order and deletion
//   - rollback: what a read and an undo do to the state and the fields of an actor
//   - preview: dry runs, and the approvals that bind their effects
//   - writebehind: the method option store_within
//   - livequeries: watches
//   - auditlog: the history of an actor's changes
package turns
