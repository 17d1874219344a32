package demo

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// orderLog is the file in which a client records each order before it sends it, and each answer.
// After a restart, a client retries the order without an answer. The audit compares the answers
// with the accounts.
//
// The client does not sync the file, because the example kills processes and not machines.
type orderLog struct {
	file    *os.File
	entries []entry
}

// entry is one order of a client.
type entry struct {
	number uint64
	begun  time.Time
	// answer is the answer of the bank, or "" before there is one.
	answer   Answer
	answered time.Time
}

// Answer is the bank's answer to an order.
type Answer string

// These are the answers.
const (
	AnswerDone Answer = "done"
	// AnswerRefused means that no money was moved.
	AnswerRefused Answer = "refused"
	// begun marks an order without an answer.
	begun = "begun"
)

// orderLogPath returns the path of a client's order log.
func orderLogPath(dir string, client int) string {
	return filepath.Join(dir, fmt.Sprintf("client-%d.notes", client))
}

// openOrderLog opens or creates the order log of a client.
func openOrderLog(dir string, client int) (*orderLog, error) {
	path := orderLogPath(dir, client)
	entries, size, err := readEntries(path)
	if err != nil {
		return nil, err
	}
	file, err := os.OpenFile(path, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	if err != nil {
		return nil, err
	}
	if err := file.Truncate(size); err != nil {
		return nil, errors.Join(err, file.Close())
	}
	return &orderLog{file: file, entries: entries}, nil
}

// readEntries reads an order log. It also returns the length of all complete lines. An incomplete
// last line is an order that was never sent.
func readEntries(path string) ([]entry, int64, error) {
	data, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return nil, 0, err
	}
	data = data[:bytes.LastIndexByte(data, '\n')+1]
	var entries []entry
	for line := range strings.Lines(string(data)) {
		var number uint64
		var word string
		var ms int64
		if _, err := fmt.Sscanf(line, "%d %s %d\n", &number, &word, &ms); err != nil {
			return nil, 0, fmt.Errorf("%s: the line %q is invalid: %w", path, line, err)
		}
		last := len(entries) - 1
		switch {
		case word == begun:
			entries = append(entries, entry{number: number, begun: time.UnixMilli(ms)})
		case last < 0 || entries[last].number != number || entries[last].answer != "":
			return nil, 0, fmt.Errorf("%s: the line %q answers no order", path, line)
		default:
			entries[last].answer, entries[last].answered = Answer(word), time.UnixMilli(ms)
		}
	}
	return entries, int64(len(data)), nil
}

// pending returns the number of the order without an answer, if there is one.
func (b *orderLog) pending() (uint64, bool) {
	if last := len(b.entries) - 1; last >= 0 && b.entries[last].answer == "" {
		return b.entries[last].number, true
	}
	return 0, false
}

// begin records an order before the client sends it.
func (b *orderLog) begin(number uint64) error {
	now := time.Now()
	b.entries = append(b.entries, entry{number: number, begun: now})
	return b.write(number, begun, now)
}

// end records the answer to the pending order.
func (b *orderLog) end(a Answer) error {
	now := time.Now()
	last := &b.entries[len(b.entries)-1]
	last.answer = a
	last.answered = now
	return b.write(last.number, string(a), now)
}

func (b *orderLog) write(number uint64, word string, at time.Time) error {
	_, err := fmt.Fprintf(b.file, "%d %s %d\n", number, word, at.UnixMilli())
	return err
}

func (b *orderLog) close() error { return b.file.Close() }
