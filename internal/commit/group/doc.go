// Package group stores the turns of actors, while the actors go on.
//
// A commit passes these stages:
//
//  1. Handlers run. Each actor that a transaction changes is locked (package actor).
//  2. The outermost handler returns. Stage checks that no other turn has changed what the transaction has read. It
//     stages one turn for each changed actor, and the actors are free. Without calls, that is one turn of one actor.
//  3. Actors with a common unstored transaction form a group. Groups that share an actor merge.
//  4. The group is launched when the mailboxes of its actors are empty, or after maxGathering. All of it is one
//     transaction of the state store. Meanwhile, the actors stage further turns. They are launched after the flight.
//  5. The flight lands: functions that wait for the commit run, and then replies leave.
//
// If the store refuses a group, its turns run again, and so do those of the groups that have seen its changes. The
// actors are loaded again, but only when no flight has them on board. If it refuses a statement of the program, the
// group is written again without that transaction and those that have seen its changes (refusal.go).
package group
