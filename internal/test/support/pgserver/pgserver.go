// Package pgserver starts a PostgreSQL server for tests and benchmarks.
package pgserver

import (
	"errors"
	"strings"
)

// ErrNone is the error of Start if PostgreSQL is not installed.
var ErrNone = errors.New("PostgreSQL is not installed: run apt-get install postgresql")

// Hosts returns a connection string that lists the servers in this order.
func Hosts(servers ...*Server) string {
	var dirs []string
	for _, s := range servers {
		dirs = append(dirs, s.Dir)
	}
	return "host=" + strings.Join(dirs, ",") + " user=postgres dbname=postgres"
}
