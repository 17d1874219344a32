// Package failpoint makes nodes fail at chosen points, and checks afterwards that every guarantee was kept. It
// contains only tests.
//
// There is a point before and after each step of a call, a transaction, a message, a timer and a claim; see
// points_test.go. The runtime does not know the points. They are in the wrapped stores, link and interceptor of the
// nodes, and in the connection to the store. A node that reaches its point kills itself, or stops itself until other
// nodes have taken over.
//
// TestProtections removes single mechanisms of the runtime in the same places. Then the audit must find a mistake;
// see removed_test.go.
//
// These commands run two long campaigns, the second one without a protection:
//
//	go test -tags slow ./internal/test/searches/crashtest/failpoint -run Long -v -timeout 0 -failpoint.kills 500
//	go test -tags slow ./internal/test/searches/crashtest/failpoint -run Long -v -timeout 0 -failpoint.kills 100 -failpoint.without outbox
package failpoint
