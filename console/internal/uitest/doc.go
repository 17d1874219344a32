// Package uitest has the tests of the page in console/internal/ui. They are not in that package, because `go mod tidy` would download the
// etcd server for each program with a console.
package uitest
