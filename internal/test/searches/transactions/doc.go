// Package transactions runs random transactions on clusters with faults, and checks their results. It contains only tests.
// internal/test/searches/README.md describes the checks, and how to run the tests for hours.
package transactions
