//go:build !unix || aix || solaris

package homeclient

import "os"

// lock does nothing, because package syscall has no locks here.
func lock(*os.File) error { return nil }

// closeWith closes a file, and renames or removes it. Windows refuses that while this or another export has it open.
func closeWith(file *os.File, change func() error) error {
	if err := file.Close(); err != nil {
		return err
	}
	return change()
}
