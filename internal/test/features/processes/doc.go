// Package processes tests processes in whole clusters, mostly in fake time. It contains only tests.
package processes
