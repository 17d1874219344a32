// Package messages tests one-way calls and stored messages in whole clusters, mostly in fake time. It contains only tests.
//
// The name of a file begins with its feature:
//
//   - queues: the method option queue, with its order, rates, limits and operators
//   - deadletters: work that keeps failing, and poison messages
//   - fanout: messages to many actors, and many timers that are due at one time
//   - oneway: the backpressure and the failures of one-way calls at AT_MOST_ONCE
package messages
