// Package bulkservice tests the node's side of BulkService: checks, steps, calls, lists, releases and erasures. It contains only tests.
package bulkservice
