package goroutines

import (
	"bytes"
	"fmt"
	"runtime"
)

// This file finds the stack of a function that hangs, for a warning.

// maxDumped is the number of goroutines above which Dump makes no dump. dumpBytes is the room for each one.
const maxDumped, dumpBytes = 20_000, 4 << 10

// RunMarked calls f. Stack traces show the mark in this frame, which identifies the goroutine. It is a pointer or a channel.
//
//go:noinline
func RunMarked(mark any, f func()) {
	f()
	runtime.KeepAlive(mark) // a trace shows only the arguments that are live
}

// Dump returns the stacks of all goroutines, or nil if there are too many. It stops them for a time that grows with their number.
func Dump() []byte {
	count := runtime.NumGoroutine()
	if count > maxDumped {
		return nil
	}
	dump := make([]byte, (count+256)*dumpBytes)
	return dump[:runtime.Stack(dump, true)]
}

// StackOf returns the stack of the goroutine in a dump that is inside of RunMarked with this mark, or else a text that says so.
func StackOf(mark any, dump []byte) string {
	argument := fmt.Appendf(nil, ", %p}", mark)
	for stack := range bytes.SplitSeq(dump, []byte("\n\n")) {
		for line := range bytes.Lines(stack) {
			if bytes.Contains(line, []byte("/goroutines.RunMarked({")) && bytes.Contains(line, argument) {
				return string(stack)
			}
		}
	}
	return "not available, because the code has just returned, or the program has too many goroutines: take a goroutine profile"
}
