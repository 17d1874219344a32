package importer

import (
	"bufio"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"slices"
	"sync"
	"time"
)

// This file records that an import has begun, so that the same one goes on with its plan and its idempotency keys. Each entry is a line of
// JSON. A kill can cut the last one, and a loss of power can take the last ones.
//
// The log never decides that a step is made, because the cluster may have another database now, or a restored one. An import that goes on
// sends all last steps again, and the actors recognize them.

const (
	// An import can go on until maxPause after its begin, and repeats a step until maxRepeat after it. The actors keep its key for a day.
	maxPause, maxRepeat = 20 * time.Hour, 23 * time.Hour
	// nextSuffix marks a file that replaces another one when it is complete.
	nextSuffix = ".next"
)

// place is the position of an actor in actorsFile, or in lateFile.
type place struct {
	IsLate bool  `json:",omitempty"`
	Offset int64 `json:",omitempty"`
}

// entry is a line of the log.
type entry struct {
	At time.Time
	// Head is in the first entry. Without a plan, its field Repeats has the begin of the run. Address is that of the console, if the import has used one.
	Head    *head  `json:",omitempty"`
	Address string `json:",omitempty"`
	// Replaces marks the end of the passes that prepare a restore. Late is the number of the actors in lateFile, and Notes are for the result.
	Replaces bool     `json:",omitempty"`
	Late     int64    `json:",omitempty"`
	Notes    []string `json:",omitempty"`
	// Begins has the first actor of a batch.
	Begins *place `json:",omitempty"`
	// Continues marks the begin of a further command. IsKnown marks that an actor has recognized a step of an earlier command.
	Continues bool `json:",omitempty"`
	IsKnown   bool `json:",omitempty"`
	// Flags is the hash of the options of a further command.
	Flags string `json:",omitempty"`
	// GivenUp has lines whose keys have not kept their failures, or that a later command has skipped. No repeat may call them, because
	// later lines of their actors may have run, and the operator may call them from another file.
	GivenUp []int64 `json:",omitempty"`
	// Actors counts those that one command has finished so far.
	Actors int64 `json:",omitempty"`
	// IsOver marks the only entry of a log without a plan. IsComplete adds that the import has come to its end.
	IsOver     bool `json:",omitempty"`
	IsComplete bool `json:",omitempty"`
}

// log is the sum of the entries.
type log struct {
	mu   sync.Mutex
	file *os.File
	// size is that of the whole entries. isUnsynced is true if a loss of power could take a line that is given up.
	size       int64
	isUnsynced bool

	head                         head
	address                      string
	began, latest                time.Time
	isOver, isComplete, replaces bool
	notes                        []string
	// actors is the most that a command has finished.
	actors, late int64
	// sent has the first begin of each batch.
	sent map[place]time.Time
	// givenUp has at most maxProblems failed lines, because a result lists no more.
	givenUp map[int64]bool
	// isUnknown is true if the latest command continues the import, and has no entry with IsKnown. wasUnknown is that for any earlier one.
	isUnknown, wasUnknown bool
}

func newLog() *log { return &log{sent: make(map[place]time.Time), givenUp: make(map[int64]bool)} }

// readLog returns nil if no import has begun to write.
func readLog(path string) (*log, error) {
	file, err := os.Open(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	defer file.Close()
	l := newLog()
	for in := bufio.NewReader(file); ; {
		line, err := in.ReadBytes('\n')
		var e entry
		switch {
		case errors.Is(err, io.EOF) && l.size == 0:
			return nil, nil
		case errors.Is(err, io.EOF):
			return l, nil
		case err == nil:
			err = json.Unmarshal(line, &e)
		}
		if err != nil {
			return nil, err
		}
		l.size += int64(len(line))
		l.note(e)
	}
}

func (l *log) note(e entry) {
	l.began, l.latest, l.address = cmp.Or(l.began, e.At), e.At, cmp.Or(e.Address, l.address)
	l.actors = max(l.actors, e.Actors)
	l.late = l.late + e.Late
	l.replaces, l.isOver, l.isComplete, l.notes = l.replaces || e.Replaces, e.IsOver, e.IsComplete, append(l.notes, e.Notes...)
	if e.Head != nil {
		l.head, l.began = *e.Head, cmp.Or(e.Head.Repeats, l.began)
	}
	if e.Begins != nil && l.sent[*e.Begins].IsZero() {
		l.sent[*e.Begins] = e.At
	}
	for _, line := range e.GivenUp {
		l.givenUp[line] = true
	}
	if e.Continues {
		l.wasUnknown = l.mayHaveMoved()
		l.isUnknown = true
		if !slices.Contains(l.head.Flags, e.Flags) {
			l.head.Flags = append(l.head.Flags, e.Flags)
		}
	}
	l.isUnknown = l.isUnknown && !e.IsKnown
}

// isRecent reports whether the import can go on, because the actors still recognize each step that it would repeat.
func (l *log) isRecent() bool { return !l.isOver && l.hasKeys() }

// hasKeys reports whether the actors keep the idempotency keys of the run for long enough.
func (l *log) hasKeys() bool { return time.Since(l.began).Abs() <= maxPause }

func (l *log) hasData() bool { return !l.isOver }

// origin says when and where the import has last run.
func (l *log) origin() string {
	if l.address == "" {
		return "at " + l.latest.Format(time.RFC3339)
	}
	return "at " + l.latest.Format(time.RFC3339) + " through " + l.address
}

// shrink replaces the log by one without data of the file.
func (l *log) shrink(path string) error {
	left := &head{Run: l.head.Run, Flags: l.head.Flags, Requests: l.head.Requests, Skipped: l.head.Skipped, Repeats: l.began,
		Again: l.head.Again}
	rest := newLog()
	err := rest.create(path, entry{At: l.latest, Head: left, Address: l.address, IsOver: true, IsComplete: l.isComplete, GivenUp: l.givenUpLines()})
	return errors.Join(err, rest.close())
}

// openAt prepares the log for further entries.
func (l *log) openAt(path string) (err error) {
	l.file, err = os.OpenFile(path, os.O_WRONLY|os.O_CREATE, 0o600)
	if err != nil {
		return err
	}
	return l.file.Truncate(l.size)
}

// add appends an entry.
func (l *log) add(e entry) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.write(e)
}

// write is add for the holder of l.mu.
func (l *log) write(e entry) error {
	e.At = cmp.Or(e.At, time.Now().Round(0)) // the monotonic clock stands still while the machine sleeps
	line, err := json.Marshal(e)
	if err != nil {
		return err
	}
	if _, err := l.file.WriteAt(append(line, '\n'), l.size); err != nil {
		return err
	}
	l.size += int64(len(line)) + 1
	l.note(e)
	if e.Head != nil || e.Replaces || e.Continues { // no repeat makes up for their loss
		return l.file.Sync()
	}
	return nil
}

// begin notes that a batch is sent. It returns the time of its first attempt.
func (l *log) begin(batch place) (time.Time, error) {
	l.mu.Lock()
	first := cmp.Or(l.head.Repeats, l.sent[batch])
	l.mu.Unlock()
	if first.IsZero() {
		return time.Now(), l.add(entry{Begins: &batch})
	}
	return first, nil
}

// giveUp notes a line that has failed for good. Call sync before a later line of its actor.
func (l *log) giveUp(line int64) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.givenUp) >= maxProblems {
		return fmt.Errorf("%d lines have failed without an answer of their actors, and the import can list no more: remove the reason", maxProblems)
	}
	l.isUnsynced = true
	return l.write(entry{GivenUp: []int64{line}})
}

// sync lets the lines that are given up survive a loss of power.
func (l *log) sync() (err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.isUnsynced {
		err = l.file.Sync()
	}
	l.isUnsynced = err != nil
	return err
}

func (l *log) isGivenUp(line int64) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.givenUp[line]
}

func (l *log) givenUpLines() []int64 { return slices.Sorted(maps.Keys(l.givenUp)) }

// create begins the file with its first entry. An earlier log stays until then, because the next import has to know of its calls.
func (l *log) create(path string, first entry) error {
	if err := l.openAt(path + nextSuffix); err != nil {
		return err
	}
	if err := errors.Join(l.add(first), l.close()); err != nil {
		return err
	}
	if err := os.Rename(path+nextSuffix, path); err != nil {
		return err
	}
	return l.openAt(path)
}

// mayHaveMoved reports whether a command may have run on another database than the preview. That is so unless each further command
// has found a step of an earlier one.
func (l *log) mayHaveMoved() bool { return l.isUnknown || l.wasUnknown }

func (l *log) close() error {
	if l == nil || l.file == nil {
		return nil
	}
	file := l.file
	l.file = nil
	return file.Close()
}
