package homeclient

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strings"
)

// Line is a line of an export. docs/cli.md describes the types.
type Line struct {
	Kind           string          `json:"kind"`
	Key            string          `json:"key"`
	Type           string          `json:"type"`
	Name           string          `json:"name,omitempty"`
	Value          json.RawMessage `json:"value,omitempty"`
	Request        json.RawMessage `json:"request,omitempty"`
	Hidden         []string        `json:"hidden,omitempty"`
	IsOnlyInMemory bool            `json:"isOnlyInMemory,omitempty"`
	Error          string          `json:"error,omitempty"`
}

// ActorLine is the type of the first line of each actor.
const ActorLine = "actor"

// PartSuffix ends the name of a file until its export is complete.
const PartSuffix = ".part"

// ExportFile writes the lines of the home to a new file. They are in the file with PartSuffix until the export is complete, and stay
// there if it is not. The next export begins that file again, because nothing tells which of its lines are outdated.
func (h Home) ExportFile(ctx context.Context, name string) (Progress, error) {
	file, err := openPart(name)
	if err != nil {
		return Progress{}, fmt.Errorf("nothing was exported: %w", err)
	}
	defer file.Close()
	part := &partWriter{file: file}
	part.isOld, err = h.checkPart(file)
	if err != nil {
		return Progress{}, fmt.Errorf("nothing was exported: %s: %w", file.Name(), err)
	}
	done, err := h.Export(ctx, part)
	switch {
	case part.isOld: // it may be the only copy of a home that was deleted since
		return done, cmp.Or(err, fmt.Errorf("nothing was exported, because the home has no actors, and %s has an incomplete export of it: "+
			"keep that file, or remove it", file.Name()))
	case err == nil:
		if err := file.Sync(); err != nil {
			return done, err
		}
		return done, closeWith(file, func() error { return os.Rename(file.Name(), name) })
	case done.Bytes == 0:
		return done, errors.Join(err, closeWith(file, func() error { return os.Remove(file.Name()) }))
	}
	return done, fmt.Errorf("%w; the lines are in %s", err, file.Name())
}

// errInUse is returned if another export has the lock of a part.
var errInUse = errors.New("another export writes this file: wait for its end, or choose another name")

// openPart opens and locks the part of an export. It refuses a complete file, because a script that runs again after half of a deletion
// would replace it with the rest of the home.
func openPart(name string) (*os.File, error) {
	refuseExisting := func() error {
		if _, err := os.Lstat(name); err == nil {
			return fmt.Errorf("%s: %w, and an export replaces none: remove it, or choose another name", name, fs.ErrExist)
		}
		return nil
	}
	if name == "" {
		return nil, errors.New("the name of the file is empty")
	}
	if err := refuseExisting(); err != nil {
		return nil, err
	}
	file, err := os.OpenFile(name+PartSuffix, os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return nil, err
	}

	lockErr := lock(file)
	// Another export may have renamed or removed the part since it was opened.
	existsErr := refuseExisting()
	nameErr := checkName(file)
	if err := cmp.Or(lockErr, existsErr, nameErr); err != nil {
		return nil, errors.Join(err, file.Close())
	}
	return file, nil
}

// checkName returns an error unless an open file still has its name.
func checkName(file *os.File) error {
	opened, err := file.Stat()
	if err != nil {
		return err
	}
	if named, err := os.Stat(file.Name()); err != nil || !os.SameFile(opened, named) {
		return errInUse
	}
	return nil
}

// checkPart reports whether a part has bytes of an earlier export of the home. It refuses another file.
func (h Home) checkPart(file *os.File) (isOld bool, err error) {
	text, err := bufio.NewReader(file).ReadBytes('\n')
	if errors.Is(err, io.EOF) { // it has no whole line
		return len(text) > 0, nil
	} else if err != nil {
		return false, err
	}
	var line Line
	err = json.Unmarshal(text, &line)
	if home, _, _ := strings.Cut(line.Key, "/"); err != nil || home != h.Name {
		return false, errors.New("it is not from an export of this home: remove the file, or choose another name")
	}
	return true, nil
}

// partWriter keeps the lines of an earlier export until there are new ones.
type partWriter struct {
	file  *os.File
	isOld bool
}

func (w *partWriter) Write(lines []byte) (int, error) {
	if w.isOld && len(lines) > 0 {
		if err := w.file.Truncate(0); err != nil {
			return 0, err
		}
		w.isOld = false
	}
	return w.file.Write(lines)
}
