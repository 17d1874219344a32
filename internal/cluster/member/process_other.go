//go:build !linux

package member

// thisProcess returns "", because processes have no unique name on this system.
func thisProcess() string { return "" }

// hasEnded returns false, because the state of other processes is unknown on this system.
func hasEnded(string) bool { return false }
