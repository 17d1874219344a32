//go:build unix && !aix && !solaris

package importer

import (
	"errors"
	"os"
	"syscall"
	"time"
)

const (
	hasLocks = true
	// unlockedAge is the age from which a folder without a lock has no import.
	unlockedAge = time.Minute
)

// tryLock keeps other imports away, until the file is closed or the process ends. A file system without locks is no error.
func tryLock(file *os.File) bool {
	return !errors.Is(syscall.Flock(int(file.Fd()), syscall.LOCK_EX|syscall.LOCK_NB), syscall.EWOULDBLOCK)
}
