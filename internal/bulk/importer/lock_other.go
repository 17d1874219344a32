//go:build !unix || aix || solaris

package importer

import (
	"os"
	"time"
)

const (
	hasLocks = false
	// unlockedAge is the age from which a folder has no import.
	unlockedAge = 7 * 24 * time.Hour
)

// tryLock does nothing, because package syscall has no locks here.
func tryLock(*os.File) bool { return true }
