// Package crashtest kills, stops and restarts real processes: nodes with SIGKILL, SIGSTOP and
// SIGCONT, and their etcd. It contains only tests.
//
// Each test starts its nodes as child processes of the test binary, connected over loopback. A node
// in the test's own process calls the actors. Every call adds a different mark to the durable state
// of its actor. So a test can check how often each single call took effect, and not only the sum.
//
// The campaign of random faults takes a few seconds. To run it longer:
//
//	go test -tags slow ./internal/test/searches/crashtest -run Campaign -timeout 0 -crashtest.long 30m
package crashtest
