//go:build slow

// Package clustertest tests whole clusters on both real stores: restores, unique fields, and collections. The tests have their own folder, so
// that importers of pgstate do not need the modules of the etcd server.
package clustertest

import (
	"os"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
)

func TestMain(m *testing.M) { os.Exit(pgtest.Main(m)) }
