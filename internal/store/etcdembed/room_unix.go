//go:build linux || darwin || freebsd

package etcdembed

import "golang.org/x/sys/unix"

// freeRoom returns the free bytes of the disk of dir. Some network file systems report a disk without any size.
func freeRoom(dir string) (free uint64, isKnown bool) {
	var disk unix.Statfs_t
	if unix.Statfs(dir, &disk) != nil || disk.Blocks == 0 {
		return 0, false
	}
	return uint64(max(disk.Bavail, 0)) * uint64(disk.Bsize), true
}
