// Package waitgraph finds deadlocks of processes, and breaks them. Package deadlock does that for calls.
//
// The nodes of the wait-for graph are processes. One has an edge to each child that it awaits, and to each process that one of its steps
// has called. One that waits for its turn has edges to the processes that occupy the places of its method. A process has no edges if it can
// go on by itself. The end of any of its edges may end all its waits, because a branch can cancel the others. So a cycle alone is no
// deadlock: a process is deadlocked if each process that it can reach has edges.
//
//  1. A Detector starts a search soon after a process has begun to wait only for others (detector.go).
//  2. The search asks the actors for the edges (request.go), and ends at the first process without any (search.go).
//  3. The answers are from different moments, so it asks for all of them again. An edge that has ended never comes back. So if no answer
//     has changed, all were true at the moment between the two passes.
//  4. It chooses a victim in a knot, which is a set of processes that all reach each other and nothing else (victim.go). The victim is a
//     process that has not begun. Each search chooses the same one.
//  5. One write removes the victim, and stores the error for its awaiter. The processes that have begun go on.
//
// Nothing of a search is stored. An Await asks for its child at growing intervals, and the search is repeated each time. That finds the
// deadlocks whose search was lost in a crash or a move.
package waitgraph
