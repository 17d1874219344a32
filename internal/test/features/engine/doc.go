// Package engine tests whole nodes and clusters, mostly in fake time. It contains only tests. They are not in
// runtime/engine, because `go mod tidy` in a user's module downloads what the tests of imported packages need.
package engine
