// Package goroutineid reads the numbers of goroutines, which Go only tells in stack traces.
package goroutineid

import (
	"bytes"
	"runtime"
	"strconv"
)

// Own returns the number of the goroutine that calls it.
func Own() uint64 {
	var top [40]byte
	trace := top[:runtime.Stack(top[:], false)]
	number, _, _ := bytes.Cut(bytes.TrimPrefix(trace, []byte("goroutine ")), []byte(" "))
	id, _ := strconv.ParseUint(string(number), 10, 64)
	return id
}
