// Package pgserver starts a PostgreSQL server for tests and benchmarks.
package pgserver

import "errors"

// ErrNone is the error of Start if PostgreSQL is not installed.
var ErrNone = errors.New("PostgreSQL is not installed: run apt-get install postgresql")
