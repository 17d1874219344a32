//go:build unix && !aix && !solaris

package homeclient

import (
	"errors"
	"os"
	"syscall"
)

// lock keeps other exports away from a file, until it is closed or the process ends. A file system without locks is no error.
func lock(file *os.File) error {
	if err := syscall.Flock(int(file.Fd()), syscall.LOCK_EX|syscall.LOCK_NB); errors.Is(err, syscall.EWOULDBLOCK) {
		return errInUse
	}
	return nil
}

// closeWith renames or removes a file while it is locked, and closes it.
func closeWith(file *os.File, change func() error) error { return errors.Join(change(), file.Close()) }
