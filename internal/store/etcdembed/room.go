package etcdembed

import "fmt"

// etcd ends the process when it cannot write. So a start and a write need this much free room on the disk.
const (
	startRoom = 4 * logFileSize
	// WriteRoom is for the next files of the log, and for the pages that a compaction copies.
	WriteRoom = 2 * startRoom
)

// CheckRoom returns an error if the disk of the folder dir has fewer free bytes than needed. It returns nil if the system does not tell.
func CheckRoom(dir string, needed int64) error {
	if free, isKnown := freeRoom(dir); isKnown && free < uint64(needed) {
		return fmt.Errorf("no space left on device: the disk of the folder %s has %d MiB free, and needs %d MiB: remove other files "+
			"from that disk, enlarge it, or stop the program and move the whole folder to a larger one. Deleting actors makes no room. "+
			"No stored data are lost", dir, free>>20, (max(needed, WriteRoom)+startRoom)>>20)
	}
	return nil
}
