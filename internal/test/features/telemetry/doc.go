// Package telemetry tests runtime/call/telemetry with the SDK of OpenTelemetry. It contains only tests. They are here,
// because `go mod tidy` in a user's module downloads what the tests of imported packages need.
package telemetry
