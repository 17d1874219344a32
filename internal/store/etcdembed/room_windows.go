package etcdembed

import (
	"os"
	"path/filepath"

	"golang.org/x/sys/windows"
)

// freeRoom returns the free bytes of the disk of dir, without those for the next growth of the database. On Windows, its file doubles
// up to 1 GiB, and takes that room at once.
func freeRoom(dir string) (free uint64, isKnown bool) {
	name, err := windows.UTF16PtrFromString(dir)
	if err != nil || windows.GetDiskFreeSpaceEx(name, &free, nil, nil) != nil {
		return 0, false
	}
	if info, err := os.Stat(databaseFile(filepath.Join(dir, dataFolder))); err == nil {
		free -= min(free, uint64(info.Size()), 1<<30)
	}
	return free, true
}
