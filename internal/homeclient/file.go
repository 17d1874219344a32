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

// Line is a line of an export. docs/operations.md describes the types.
type Line struct {
	Kind           string          `json:"kind"`
	Key            string          `json:"key"`
	Type           string          `json:"type"`
	Name           string          `json:"name,omitempty"`
	Value          json.RawMessage `json:"value,omitempty"`
	Request        json.RawMessage `json:"request,omitempty"`
	IsOnlyInMemory bool            `json:"isOnlyInMemory,omitempty"`
	Error          string          `json:"error,omitempty"`
}

// ActorLine is the type of the first line of each actor.
const ActorLine = "actor"

// PartSuffix ends the name of a file until its export is complete.
const PartSuffix = ".part"

// ExportFile writes the lines of the home to a new file. Until the end they are in the file with PartSuffix. If that exists, the export
// continues with the last actor in it.
func (h Home) ExportFile(ctx context.Context, name string) (Progress, error) {
	file, err := openPart(name)
	if err != nil {
		return Progress{}, fmt.Errorf("nothing was exported: %w", err)
	}
	defer file.Close()
	before, err := h.resume(ctx, file)
	if err != nil {
		return Progress{}, fmt.Errorf("the export cannot continue %s: %w", file.Name(), err)
	}
	done, err := h.export(ctx, file, before)
	if err == nil || errors.Is(err, ErrUnreadable) {
		if failure := file.Sync(); failure != nil {
			return done, failure
		}
		return done, cmp.Or(closeWith(file, func() error { return os.Rename(file.Name(), name) }), err)
	}
	if done.Bytes == 0 {
		err = errors.Join(err, closeWith(file, func() error { return os.Remove(file.Name()) }))
	}
	return done, err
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
	// Another export may have renamed or removed the part since it was opened.
	if err := cmp.Or(lock(file), refuseExisting(), checkName(file)); err != nil {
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

// resume cuts off the last actor of an interrupted export, because lines of it may be missing. It returns what is left. That is nothing
// if the first or the last actor has changed: the home may have been deleted and made again.
func (h Home) resume(ctx context.Context, file *os.File) (exported, error) {
	kept, err := h.readPart(file)
	if err != nil {
		return kept, err
	}
	for _, from := range []exported{{}, kept} {
		if kept.Bytes == 0 {
			break
		}
		isSame, err := h.stillHas(ctx, file, from)
		if err != nil {
			return kept, err
		}
		if !isSame {
			kept = exported{}
		}
	}
	if kept.Bytes == 0 {
		kept = exported{} // the home may have got an earlier actor
	}
	return kept, file.Truncate(kept.Bytes)
}

// stillHas reports whether the file has the page that the home has now at an actor, as far as both go.
func (h Home) stillHas(ctx context.Context, file *os.File, from exported) (bool, error) {
	var now string
	err := eachPage(ctx, func(token string) (string, error) {
		page, err := h.page(ctx, token, from)
		if now = page.GetLines(); now != "" {
			return "", nil
		}
		return page.GetNextPageToken(), err
	})
	if err != nil {
		return false, err
	}
	then, err := io.ReadAll(io.NewSectionReader(file, from.Bytes, int64(len(now))))
	return now != "" && strings.HasPrefix(now, string(then)), err
}

// readPart returns what an interrupted export has written before its last actor.
func (h Home) readPart(file *os.File) (kept exported, err error) {
	var read exported
	for lines := bufio.NewReader(file); ; {
		text, err := lines.ReadBytes('\n')
		if errors.Is(err, io.EOF) { // the rest is no whole line
			return kept, nil
		}
		if err != nil {
			return kept, err
		}
		var line Line
		err = json.Unmarshal(text, &line)
		if home, _, _ := strings.Cut(line.Key, "/"); err != nil || home != h.Name {
			return kept, errors.New("it has a line that is not from an export of this home: remove the file, or choose another name")
		}
		if line.Type == ActorLine {
			kept = read
			kept.kind, kept.key = line.Kind, line.Key
			read.Actors++
		}
		if read.Bytes += int64(len(text)); line.Error != "" {
			read.unreadable++
		}
	}
}
