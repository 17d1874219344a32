// Package alias finds out whether the instance of an actor refers to its state by more than the root pointer. An undo
// decodes the state into new memory, so writes through such an alias would be lost. Only kinds without the option undo need that search.
//
//   - layout.go describes the Go types of a state, and searches its memory for addresses.
//   - shape.go describes the Go types of an instance, so that a walk skips what cannot lead to the state.
//   - walk.go collects the addresses that an instance holds. It says what is safe to read in shared dependencies.
//   - learn.go tells dependencies from the helpers of one instance.
//   - links.go finds parts that a state has in two places.
//   - watch.go decides when to walk, and remembers the result for one instance.
//   - maps.go makes the empty maps again that decoding turns into nil.
//   - carry.go passes the readers of topics from one instance to the next.
package alias
