//go:build !peers

package bench

import "testing"

// The SDKs of Restate and Temporal take long to compile, so only the tag "peers" brings them in.

const needsTag = `add "-tags peers", and see "Processes" in README.md for its server`

func startRestate(b *testing.B) func(to string) error {
	leaveOut(b, needsTag)
	return nil
}

func startTemporal(b *testing.B, _ bool) func(to string) error {
	leaveOut(b, needsTag)
	return nil
}
