package homeclient

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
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

// ExportFile writes the lines of the home to a file, which it replaces at the end. Until then they are in the file with PartSuffix. If
// that exists, the export continues with the last actor in it.
func (h Home) ExportFile(ctx context.Context, name string) (Progress, error) {
	if info, err := os.Stat(name); name == "" || err == nil && !info.Mode().IsRegular() {
		return Progress{}, fmt.Errorf("nothing was exported, because %q is not the name of a regular file", name)
	}
	file, err := os.OpenFile(name+PartSuffix, os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return Progress{}, err
	}
	defer file.Close()
	before, err := h.resume(file)
	if err != nil {
		return Progress{}, fmt.Errorf("the export cannot continue %s: %w", file.Name(), err)
	}
	done, err := h.export(ctx, file, before)
	if err == nil || errors.Is(err, ErrUnreadable) {
		if failure := errors.Join(file.Sync(), file.Close()); failure != nil {
			return done, failure
		}
		if failure := os.Rename(file.Name(), name); failure != nil {
			return done, failure
		}
	} else if done.Bytes == 0 {
		err = errors.Join(err, file.Close(), os.Remove(file.Name()))
	}
	return done, err
}

// resume cuts off the last actor of an interrupted export, because lines of it may be missing. It returns what is left.
func (h Home) resume(file *os.File) (kept exported, err error) {
	var read exported
	for lines := bufio.NewReader(file); ; {
		text, err := lines.ReadBytes('\n')
		if errors.Is(err, io.EOF) { // the rest is no whole line
			return kept, file.Truncate(kept.Bytes)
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
