// Package memory keeps the process of a node below its memory limit. Begin to read at Keeper.Step.
//
// A Gauge tells the limits and the use. The Keeper derives three marks from them (marks.go):
//
//  1. Above the mark keep, the cache of workflows is cleared. Then actors with a state leave memory, the least recently used first (removal.go).
//  2. Above the mark most, new actors wait (entry.go), and actors without a state leave (loss.go, suspects.go). If the heap stays above this
//     mark and nothing can leave, transactions give way to the oldest one (stall.go). In the end, new actors are refused.
//  3. The heap with its garbage stays below the mark ceiling. New actors wait for a garbage collection otherwise, because only
//     that shows how much of the heap is live. While states grow fast, actors in memory wait, too (growth.go).
//
// The heap also has the program's own data, and the actors of other nodes in the process. The removal of this node's actors
// does not free them, so the Keeper estimates their size, and leaves its actors some room above it (share.go).
//
// Waiting calls and stored messages stay whichever actor leaves. Two budgets bound them (budget.go).
//
// The package changes no setting of the Go runtime. It only starts garbage collections.
package memory
