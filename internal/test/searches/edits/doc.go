// Package edits changes the code of workflows at random, while they run, crash and are cancelled. It has only tests.
// docs/model/scenarios.md describes them.
package edits
