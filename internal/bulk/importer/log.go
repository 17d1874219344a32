package importer

import (
	"bufio"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"os"
	"sync"
	"time"
)

// This file records what an import has done. Each entry is a line of JSON. A kill can cut the last one, and a loss of power can take
// the last ones. Their steps are then repeated.

const (
	// maxPause is how long a step may be unconfirmed before its repeat. The actors keep its idempotency key for a day.
	maxPause = 20 * time.Hour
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
	// Head is in the first entry.
	Head *head `json:",omitempty"`
	// Replaces marks the end of the passes that prepare a restore. Late is the number of the actors in lateFile.
	Replaces bool  `json:",omitempty"`
	Late     int64 `json:",omitempty"`
	// Begins and Ends have the first actor of a batch.
	Begins *place `json:",omitempty"`
	Ends   *place `json:",omitempty"`
	// Actors is the number of the actors that need no further step. Later has those that are tried again, and Settled ends that.
	Actors  int64   `json:",omitempty"`
	Later   []place `json:",omitempty"`
	Settled []place `json:",omitempty"`
	Result  *Result `json:",omitempty"`
	// IsOver marks the only entry of a log without a plan. IsComplete adds that all calls were made.
	IsOver     bool `json:",omitempty"`
	IsComplete bool `json:",omitempty"`
}

// log is the sum of the entries.
type log struct {
	mu   sync.Mutex
	file *os.File
	// size is that of the whole entries.
	size int64

	head          head
	latest, ended time.Time
	isOver        bool
	replaces      bool
	actors, late  int64
	result        Result
	// open has the first begin of each batch without an end. later has the first failure of each actor that is tried again.
	open, later map[place]time.Time
	done        map[place]bool
}

func newLog() *log {
	return &log{open: make(map[place]time.Time), later: make(map[place]time.Time), done: make(map[place]bool)}
}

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
	l.latest, l.actors, l.late = e.At, l.actors+e.Actors, l.late+e.Late
	l.replaces, l.isOver = l.replaces || e.Replaces, e.IsOver
	if e.IsComplete {
		l.ended = e.At
	}
	if e.Head != nil {
		l.head = *e.Head
	}
	if e.Result != nil {
		l.result.add(*e.Result)
	}
	if e.Begins != nil && l.open[*e.Begins].IsZero() {
		l.open[*e.Begins] = e.At
	}
	if e.Ends != nil {
		delete(l.open, *e.Ends)
		l.done[*e.Ends] = true
	}
	for _, p := range e.Later {
		l.later[p] = e.At
	}
	for _, p := range e.Settled {
		delete(l.later, p)
	}
}

// isRecent reports whether the import can go on, because the actors still recognize each step that it would repeat.
func (l *log) isRecent() bool {
	for _, times := range []map[place]time.Time{l.open, l.later, {{}: l.latest}} {
		for _, at := range times {
			if time.Since(at).Abs() > maxPause {
				return false
			}
		}
	}
	return !l.isOver
}

func (l *log) hasData() bool { return !l.isOver }

// shrink replaces the log by one without data of the file.
func (l *log) shrink(path string) error {
	line, err := json.Marshal(entry{At: l.latest, IsOver: true, IsComplete: !l.ended.IsZero(), Result: &Result{Calls: l.result.Calls}})
	if err == nil {
		err = os.WriteFile(path+nextSuffix, append(line, '\n'), 0o600)
	}
	if err != nil {
		return err
	}
	return os.Rename(path+nextSuffix, path)
}

// openAt prepares the log for further entries.
func (l *log) openAt(path string) (err error) {
	if l.file, err = os.OpenFile(path, os.O_WRONLY|os.O_CREATE, 0o600); err != nil {
		return err
	}
	return l.file.Truncate(l.size)
}

// add appends an entry, and calls then with the number of the finished actors. then may be nil.
func (l *log) add(e entry, then func(actors int64)) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	e.At = time.Now()
	line, err := json.Marshal(e)
	if err != nil {
		return err
	}
	if _, err := l.file.WriteAt(append(line, '\n'), l.size); err != nil {
		return err
	}
	l.size += int64(len(line)) + 1
	if l.note(e); then != nil {
		then(l.actors)
	}
	if e.Head != nil || e.Replaces { // no repeat makes up for their loss
		return l.file.Sync()
	}
	return nil
}

func (l *log) isDone(batch place) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.done[batch]
}

func (l *log) close() error {
	if l == nil || l.file == nil {
		return nil
	}
	file := l.file
	l.file = nil
	return file.Close()
}
