package importer

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
)

// This file decides what an earlier import of the same file means for this one.

const noteAnew = "This import begins anew, whatever an earlier import of this file has done. That one can then not be continued."

// resume takes the plan of an earlier import of the same file, if that has begun to write and can go on.
func (m *Import) resume() (bool, error) {
	earlier, err := readLog(m.folder.path(logFile))
	switch {
	case m.options.Again && !m.continuesAgain(earlier):
		if earlier != nil || err != nil {
			m.head.Preview.note(noteAnew)
		}
	case err != nil:
		return false, fmt.Errorf("the progress of an earlier import of this file cannot be read: add --again to begin anew: %w", err)
	case earlier == nil:
	case earlier.isComplete:
		return false, m.follow(earlier)
	case earlier.isRecent() && !m.head.matches(earlier.head):
		return false, fmt.Errorf("%w %s. Run it with its "+
			"flags to go on, also after a deployment. A further --skip-line also needs exactly these flags.%s To write or call each "+
			"line once more instead, %s", errOtherFlags, earlier.origin(), m.aboutFlags(earlier.head), m.wayAnew(earlier.head))
	case earlier.isRecent():
		for _, line := range m.head.Skipped {
			if !slices.Contains(earlier.head.Skipped, line) {
				m.givenUp = append(m.givenUp, int64(line))
			}
		}
		m.log = earlier
		m.head = earlier.head
		m.head.Preview.Continues = true
		m.head.Preview.Notes = slices.DeleteFunc(m.head.Preview.Notes, func(note string) bool { return note == noteAnew })
		m.head.Preview.note("The interrupted import has run %s. This one sends all again, and the actors leave out what they have got from it.%s",
			earlier.origin(), aboutAgain(earlier.head))
		if len(m.givenUp) > 0 {
			m.head.Preview.note("It also skips the lines %v, which may have run already.", m.givenUp)
		}
		m.head.Preview.note("To begin anew instead, %s.", m.wayAnew(earlier.head))
		return true, nil
	case m.options.Call != "":
		return false, fmt.Errorf("an import of this file was interrupted %s. It cannot go on after %.0f hours: "+
			"look in the actors which lines were called, and remove these from the file. To call all lines once more, %s",
			earlier.origin(), maxPause.Hours(), m.wayAnew(earlier.head))
	default:
		m.head.Preview.note("An import of this file was interrupted %s. That is too long ago to go on, so this one begins anew.", earlier.origin())
	}
	return false, nil
}

// continuesAgain reports whether --again only repeats the flag of an earlier import, which may be nil. Such a command must not begin
// anew. The earlier one may have ended on a copy of the database, or have been killed before it showed its result.
func (m *Import) continuesAgain(earlier *log) bool {
	return earlier != nil && earlier.head.Again && (m.options.Call != "" || earlier.isRecent())
}

// aboutFlags returns what an operator has to know of the flags of an earlier import, or "".
func (m *Import) aboutFlags(earlier head) (text string) {
	if len(earlier.Skipped) > 0 {
		text = fmt.Sprintf(" It had --skip-line for the lines %v.", earlier.Skipped)
	} else if len(m.head.Skipped) > 0 {
		text = " It began without --skip-line. Lines that it has skipped later stay skipped."
	}
	return text + aboutAgain(earlier)
}

// aboutAgain returns the warning for a command that would take the keys of an import with --again, or "". That import may have run on a copy.
func aboutAgain(earlier head) string {
	if !earlier.Again {
		return ""
	}
	return " It had --again, so going on also repeats the lines that this database got from an import before that one."
}

// wayAnew says how to begin anew after an import.
func (m *Import) wayAnew(earlier head) string {
	if earlier.Again {
		return "remove " + m.folder.name + ", because the earlier import had --again already"
	}
	return "add --again"
}

// matches reports whether an import can take the keys of an earlier one of its file. Other flags may give the same calls, such as after the
// rename of a field.
func (h head) matches(earlier head) bool {
	isDropped := func(line int) bool { return !slices.Contains(h.Skipped, line) }
	return (slices.Contains(earlier.Flags, h.Flags[0]) && !slices.ContainsFunc(earlier.Skipped, isDropped)) ||
		(h.Requests != "" && h.Requests == earlier.Requests)
}

// follow prepares an import behind a complete one. That may have ended on a copy of the database, so this cluster can have all, some or
// none of its writes. Calls get the same keys again, so only the missing ones run.
func (m *Import) follow(earlier *log) error {
	switch {
	case m.options.Call == "":
		m.head.Preview.note("An interrupted import of this file has come to its end %s. This one begins anew, so it also overwrites what "+
			"calls have changed since.", earlier.origin())
	case !earlier.hasKeys():
		return fmt.Errorf("an import has already given this file to %s, %s. After %.0f hours, the actors cannot tell which lines they have got. "+
			"To call each line once more, %s", m.options.Call, earlier.origin(), maxPause.Hours(), m.wayAnew(earlier.head))
	case !m.head.matches(earlier.head):
		return fmt.Errorf("an import with other flags has already given this file to %s, %s. Run it with its flags to call the lines that this "+
			"database has not got from it.%s After the rename of a field, add --column, and give --skip-line only as at its begin. After the "+
			"removal of a field, look in the actors for the missing lines, and put these into a new file. To call each line once more instead, %s",
			m.options.Call, earlier.origin(), m.aboutFlags(earlier.head), m.wayAnew(earlier.head))
	default:
		m.head.Run, m.head.Repeats, m.givenUp = earlier.head.Run, earlier.began, earlier.givenUpLines()
		m.head.Flags = slices.Compact(slices.Sorted(slices.Values(append(m.head.Flags, earlier.head.Flags...))))
		m.head.Preview.note("An import has already given this file to %s, %s. This one calls only the lines that this database has not got "+
			"from it, such as after a rehearsal on a copy. Lines that have failed here are not tried again.%s",
			m.options.Call, earlier.origin(), aboutAgain(earlier.head))
		if n := len(m.givenUp); n > 0 {
			m.head.Preview.note("It leaves out the lines that were skipped, or have failed without an answer of their actors: %d in all, "+
				"from line %d on. If this database has got no line of the file, %s.", n, m.givenUp[0], m.wayAnew(earlier.head))
		}
	}
	return nil
}

// hasInterrupted reports whether any import in a folder can go on.
func hasInterrupted(root string) bool {
	entries, _ := os.ReadDir(root) // openRoot has reported that
	return slices.ContainsFunc(entries, func(e os.DirEntry) bool {
		l, _ := readLog(filepath.Join(root, e.Name(), logFile))
		return l != nil && l.isRecent()
	})
}

// hashRest adds the rest of a file to its hash.
func hashRest(ctx context.Context, hash io.Writer, file io.Reader) error {
	for ctx.Err() == nil {
		if _, err := io.CopyN(hash, file, 1<<20); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
	}
	return ctx.Err()
}
