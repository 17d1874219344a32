// Package storecopytest has the tests of package storecopy. They are not in that package, because `go mod tidy` would download
// the etcd server for each module with the tool cajun.
package storecopytest
