// Package protocol has the version of Cajun, and numbers what the nodes of a cluster have in common: the frames between
// them, and the records in the stores. Each node writes its Version into its member record, and into the first
// message of each stream.
//
// A release that changes one of them has the next number. Nodes work together if their numbers differ by at most 1, so a
// cluster is updated one release at a time. A release that cannot work with the one before skips a number.
//
// A node asks here before it uses something that is new in a version:
//
//   - For one node, it compares the field Protocol of the member.Member, which does not change during a session.
//   - For all members, it compares member.Snapshot.Protocol. An older node may join after the answer, for example because
//     an update is undone. So do not write a new form of a stored record for this reason alone. Release the code that
//     reads it first, and write it in the next release. Then every node that can join reads it.
package protocol

import "fmt"

// Version is the number of a protocol. Zero is unknown.
type Version uint32

const (
	// V1 is the protocol of release v0.1.0. Two nodes share one HTTP/2 stream.
	V1 Version = 1 + iota
	// V2 is the protocol of release v0.2.0. A handler and its calls are one transaction, and stored messages, timers and
	// dead letters have one form.
	V2
	// V3 is the protocol of release v0.3.0. It adds the number itself to the member record and to Hello.
	V3
	// V4 is the protocol of release v0.4.0. It adds optional fields and a task for nodes to the frames of transactions, and
	// kinds with homes.
	V4
	// V5 is the protocol of release v0.5.0. Its nodes rely on each member to know all of V4.
	V5
	// V6 is the protocol of release v0.6.0. Its nodes rely on each member to know all of V5. It adds the loopback interface to the
	// member record, and the wait for forwarded one-way calls.
	V6
	// V7 is the protocol of release v0.7.0. Its nodes rely on each member to know all of V6.
	V7

	// Own is the protocol of this version.
	Own = V7
)

// Check returns an error if two nodes cannot be in one cluster. The first one is named by a, and the second one by b.
func Check(a string, va Version, b string, vb Version) error {
	if max(va, vb)-min(va, vb) <= 1 {
		return nil
	}
	return fmt.Errorf("node %s runs %s, %s %s: stop all nodes first, and then start them with one version of Cajun",
		a, va, b, vb)
}
