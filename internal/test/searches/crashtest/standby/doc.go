// Package standby runs the bank example on a PostgreSQL primary with a synchronous standby, and lets both servers fail. It contains
// only tests.
//
// A commit whose wait for the standby ends early becomes visible on the primary, and a failover then undoes it. So no caller may
// learn of it. The tests cause such commits in each way, promote the standby, and compare all answers with what is left.
//
//	go test -tags slow ./internal/test/searches/crashtest/standby -v                    # one fixed failover
//	CAJUN_TESTS=all go test -tags slow ./internal/test/searches/crashtest/standby -v    # also the campaign
package standby
