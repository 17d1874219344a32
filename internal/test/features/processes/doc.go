// Package processes tests processes in whole clusters, mostly in fake time. It contains only tests.
//
// Most of their methods have version 0, the default. Package versions has the tests of several versions.
package processes
