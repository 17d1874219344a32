// Package allfeatures mixes all features in random histories, and checks the promises of the manual by name. It contains only tests.
// internal/test/searches/README.md describes them.
//
// Clients make requests. Each request names a plan, whose steps the handler runs (plan_test.go). The trace has each request and each run
// of a handler (trace_test.go), and the store notes which runs it has stored (store_test.go). The checks compare the two.
//
// Each file feature_*_test.go has the steps, the operations and the checks of one feature. Begin to read at catalog_test.go.
package allfeatures
