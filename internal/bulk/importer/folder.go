package importer

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// This file keeps the files of an import private, and removes them. They have the data of the file, also hidden values.

const (
	// planFormat changes with the encoding of the files.
	planFormat = 4

	// actorsFile has the last step of each actor, and partsFile the steps before it.
	actorsFile, partsFile = "actors", "parts"
	// lateFile has the actors that have appeared in a selection after its preview. heldFile has those that were held before the import.
	lateFile, heldFile = "late", "held"
	logFile, lockFile  = "log", "lock"

	folderPrefix = "import-"
)

var errInUse = errors.New("another import of this file runs on this machine: wait for its end")

// folder is the locked folder of one import.
type folder struct {
	name string
	lock *os.File
}

// openRoot returns the folder with the folders of all imports. It removes what killed ones have left and cannot use any more.
func openRoot(root string) (string, error) {
	if root == "" {
		cache, err := os.UserCacheDir()
		if err != nil {
			return "", fmt.Errorf("the import has no folder for its plan: %w", err)
		}
		root = filepath.Join(cache, "cajun")
	}
	if err := os.MkdirAll(root, 0o700); err != nil {
		return "", fmt.Errorf("the import has no folder for its plan: %w", err)
	}
	entries, err := os.ReadDir(root)
	for _, e := range entries {
		name, isImport := strings.CutPrefix(e.Name(), folderPrefix)
		if info, err := e.Info(); err != nil || !isImport || len(name) != 32 || time.Since(info.ModTime()) < unlockedAge {
			continue
		}
		if f, err := lockFolder(root, name); err == nil {
			_ = f.close() // the next import tries again
		}
	}
	return root, err
}

func lockFolder(root, name string) (*folder, error) {
	f := &folder{name: filepath.Join(root, folderPrefix+name)}
	err := os.MkdirAll(f.name, 0o700)
	if err == nil {
		f.lock, err = os.OpenFile(f.path(lockFile), os.O_RDWR|os.O_CREATE, 0o600)
	}
	if err != nil {
		return nil, err
	}
	if !tryLock(f.lock) || !f.hasLockFile() {
		return nil, errors.Join(errInUse, f.lock.Close())
	}
	return f, nil
}

// hasLockFile reports false if another import has removed the folder just before it gave up its lock.
func (f *folder) hasLockFile() bool {
	opened, err := f.lock.Stat()
	named, missing := os.Stat(f.path(lockFile))
	return err == nil && missing == nil && os.SameFile(opened, named)
}

func (f *folder) path(file string) string { return filepath.Join(f.name, file) }

func (f *folder) remove(files ...string) (err error) {
	for _, file := range files {
		if failure := os.Remove(f.path(file)); !errors.Is(failure, fs.ErrNotExist) {
			err = errors.Join(err, failure)
		}
	}
	return err
}

// takeNextPlan puts a new plan in the place of that of an earlier import. The log of that one ends first, so it never describes the new plan.
func (f *folder) takeNextPlan() error {
	if l, _ := readLog(f.path(logFile)); l != nil && l.hasData() {
		if err := l.shrink(f.path(logFile)); err != nil {
			return err
		}
	}
	if err := f.remove(heldFile); err != nil {
		return err
	}
	return errors.Join(os.Rename(f.path(actorsFile+nextSuffix), f.path(actorsFile)), os.Rename(f.path(partsFile+nextSuffix), f.path(partsFile)))
}

// close unlocks the folder. It keeps the plan only if an import can go on with it. A log stays, because the next import has to know of it.
func (f *folder) close() error {
	l, err := readLog(f.path(logFile))
	removed := f.remove(actorsFile+nextSuffix, partsFile+nextSuffix, lateFile+nextSuffix, heldFile+nextSuffix, logFile+nextSuffix)
	if l != nil && l.isRecent() {
		return errors.Join(removed, f.lock.Close())
	}
	removed = errors.Join(removed, f.remove(actorsFile, partsFile, lateFile, heldFile))
	if l != nil && l.hasData() {
		removed = errors.Join(removed, l.shrink(f.path(logFile)))
	}
	if l != nil || err != nil {
		return errors.Join(removed, f.lock.Close())
	}
	_ = f.remove(lockFile) // while it is locked. Windows refuses that.
	removed = errors.Join(removed, f.lock.Close())
	if !hasLocks {
		_ = f.remove(lockFile)
	}
	_ = os.Remove(f.name) // the next import may be in it already
	return removed
}
