// Package oneway tests the backpressure and the failures of one-way calls at AT_MOST_ONCE in whole clusters. It contains only tests.
package oneway
