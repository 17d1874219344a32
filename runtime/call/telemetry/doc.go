// Package telemetry counts and traces what a node does.
//
// A Recorder has fixed memory for each method that a node hosts, so a call needs no lock, no look-up and no allocation.
// Everything that can be read from the parts of a node is read when somebody asks for it. The counters go to three
// places: OpenTelemetry, Prometheus, and the API for operators.
//
// A nil Recorder, and everything that it returns, records nothing.
package telemetry
