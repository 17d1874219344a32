//go:build !linux && !darwin && !freebsd && !windows

package etcdembed

// freeRoom does not know the free bytes of a disk on this system.
func freeRoom(string) (free uint64, isKnown bool) { return 0, false }
