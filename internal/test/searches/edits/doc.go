// Package edits changes the code of workflows at random, while they run, crash and are cancelled. It has only tests.
// internal/test/searches/README.md describes them.
package edits
