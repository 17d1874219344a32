//go:build !peers

package bench

import "testing"

// The SDK of Restate takes long to compile, so only the tag "peers" brings it in.
func startRestate(b *testing.B) booking {
	leaveOut(b, `add "-tags peers", and see "Processes" in README.md for its server`)
	return nil
}
