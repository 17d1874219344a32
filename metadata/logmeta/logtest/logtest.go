// Package logtest contains the test suite that every logmeta.Log must pass.
//
//	logtest.Run(t, func(t testing.TB) logmeta.Log { return openMyLog(t) })
package logtest

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun/metadata/logmeta"
)

// Run tests the Logs that open returns. All Logs that open returns within one test have the same records. Each test
// needs an empty log, so use the name of the test in the name of the log. open must register Close with t.Cleanup. The
// tests run in parallel, and Run returns when all of them have ended.
//
// If the database has replicas, open should connect to a different one each time. Otherwise Run does not notice that a
// Log reads old data.
func Run(t *testing.T, open func(testing.TB) logmeta.Log) {
	t.Run("Log", func(t *testing.T) {
		for name, test := range map[string]func(*env){
			"Append": testAppend, "ReadAfterAppend": testReadAfterAppend, "AppendersCompete": testAppendersCompete,
			"LargeRecords": testLargeRecords, "Trim": testTrim, "TrimWhileInUse": testTrimWhileInUse, "Wait": testWait,
			"EndedContext": testEndedContext, "AppendWhileTrimmed": testAppendWhileTrimmed,
		} {
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				test(&env{TB: t, open: func() logmeta.Log { return open(t) }})
			})
		}
	})
}

// RunNotified tests that Wait returns as soon as another node has appended a record. Logs of databases without
// notifications fail this test.
func RunNotified(t *testing.T, open func(testing.TB) logmeta.Log) {
	e := &env{TB: t, open: func() logmeta.Log { return open(t) }}
	a := e.open()
	b := e.open()
	e.mustAppend(a, 1, text(1))
	const last = 20
	var waited time.Duration
	for next := int64(2); next <= last; next++ {
		woken := make(chan time.Time)
		go func() {
			b.Wait(t.Context(), next)
			woken <- time.Now()
		}()
		e.mustRead(a, 1) // gives Wait the time to begin
		began := time.Now()
		e.mustAppend(a, next, text(next))
		waited += (<-woken).Sub(began)
	}
	if waited > last*100*time.Millisecond {
		t.Errorf("Wait took %v after each record", waited/last)
	}
}

// env is the environment of one test.
type env struct {
	testing.TB
	open func() logmeta.Log
	// appended is a position that has a record.
	appended atomic.Int64
}

// text returns the record that most tests append at a position.
func text(position int64) []byte { return fmt.Appendf(nil, "record %d", position) }

func (e *env) append(log logmeta.Log, position int64, record []byte) bool {
	e.Helper()
	done, err := log.Append(e.Context(), position, record)
	if err != nil {
		e.Errorf("Append at %d: %v", position, err)
	}
	if done {
		e.appended.Store(position)
	}
	return done
}

func (e *env) mustAppend(log logmeta.Log, position int64, record []byte) {
	e.Helper()
	if !e.append(log, position, record) {
		e.Fatalf("Append has found a record at %d", position)
	}
}

// read returns the position after the records, too.
func (e *env) read(log logmeta.Log, from int64) (first int64, records [][]byte, next int64) {
	e.Helper()
	appended := e.appended.Load()
	first, records, more, err := log.Read(e.Context(), from)
	if err != nil {
		e.Errorf("Read from %d: %v", from, err)
	}
	if len(records) == 0 {
		first = from
	}
	next = first + int64(len(records))
	if err == nil && !more && next <= appended {
		e.Errorf("Read from %d ends before %d without more, but there is a record at %d", from, next, appended)
	}
	if more && len(records) == 0 {
		e.Errorf("Read from %d returns no records, but more", from)
	}
	if first < from {
		e.Errorf("Read from %d begins with %d", from, first)
	}
	return first, records, next
}

// mustRead reads until there are no more records, and fails if there are none.
func (e *env) mustRead(log logmeta.Log, from int64) (first int64, all [][]byte) {
	e.Helper()
	first, all, next := e.read(log, from)
	if len(all) == 0 {
		e.Fatalf("Read finds nothing from %d on", from)
	}
	for {
		at, some, end := e.read(log, next)
		if at != next {
			e.Fatalf("Read skips the records from %d to %d", next, at-1)
		}
		if len(some) == 0 {
			return first, all
		}
		all = append(all, some...)
		next = end
	}
}

// want checks the records of a log from a position on.
func (e *env) want(log logmeta.Log, from, first int64, records ...[]byte) {
	e.Helper()
	at, all := e.mustRead(log, from)
	if at != first || len(all) != len(records) {
		e.Fatalf("Read from %d returns %d records from %d on, want %d from %d on", from, len(all), at, len(records), first)
	}
	for i, record := range records {
		if !bytes.Equal(all[i], record) {
			e.Errorf("the record at %d has %d bytes (%.30q), want %d (%.30q)", first+int64(i), len(all[i]), all[i],
				len(record), record)
		}
	}
}

func testAppend(e *env) {
	a := e.open()
	b := e.open()
	if _, records, _ := e.read(a, 1); len(records) > 0 {
		e.Fatalf("an empty log has the records %q", records)
	}
	if e.append(a, 2, text(2)) {
		e.Error("a record was appended at 2 in an empty log")
	}
	every := make([]byte, 256)
	for i := range every {
		every[i] = byte(i)
	}
	records := [][]byte{text(1), every, []byte("\r\n"), {0}}
	for i, record := range records {
		position := int64(i) + 1
		e.mustAppend(a, position, record)
		if e.append(b, position, text(0)) || e.append(a, position, record) {
			e.Errorf("two records were appended at %d", position)
		}
		e.want(b, position, position, record)
		a, b = b, a
	}
	e.want(a, 1, 1, records...)
	e.want(e.open(), 3, 3, records[2:]...)
	if _, records, _ := e.read(a, 5); len(records) > 0 {
		e.Errorf("there are records after the last one: %q", records)
	}
}

// testReadAfterAppend reads each record with another node as soon as it was appended.
func testReadAfterAppend(e *env) {
	writer := e.open()
	readers := []logmeta.Log{e.open(), e.open(), e.open(), e.open()}
	for position := int64(1); position <= 500 && !e.Failed(); position++ {
		e.mustAppend(writer, position, text(position))
		if _, records, _ := e.read(readers[position%4], position); len(records) != 1 {
			e.Errorf("Read finds %d records at %d after Append", len(records), position)
		}
	}
}

func testAppendersCompete(e *env) {
	const appenders, total = 8, 200
	var mu sync.Mutex
	records := make([][]byte, total)
	var running sync.WaitGroup
	for appender := range appenders {
		log := e.open()
		running.Go(func() {
			for next, attempt := int64(1), 0; next <= total && !e.Failed(); attempt++ {
				record := fmt.Appendf(nil, "%d %d %d", next, appender, attempt)
				if !e.append(log, next, record) {
					position := next
					_, _, next = e.read(log, next)
					if next == position {
						e.Errorf("Append returned false at %d, but Read finds no record there: Read must not use old data, and "+
							"Append must not return false before Read finds the other record", position)
					}
					continue
				}
				mu.Lock()
				if records[next-1] != nil {
					e.Errorf("two records were appended at %d", next)
				}
				records[next-1] = record
				mu.Unlock()
				next++
			}
		})
	}
	running.Wait()
	e.want(e.open(), 1, 1, records...)
}

func testLargeRecords(e *env) {
	log := e.open()
	random := rand.New(rand.NewPCG(1, 2))
	var records [][]byte
	for i, size := range []int{logmeta.MaxRecord, logmeta.MaxRecord, 1, logmeta.MaxRecord, 100_000, logmeta.MaxRecord} {
		record := make([]byte, size)
		for j := range record {
			record[j] = byte(random.Uint32())
		}
		records = append(records, record)
		e.mustAppend(log, int64(i)+1, record)
	}
	e.want(log, 1, 1, records...)
	e.want(e.open(), 1, 1, records...)
}

func testTrim(e *env) {
	a := e.open()
	b := e.open()
	slow := e.open()
	e.mustAppend(a, 1, text(1))
	e.want(slow, 1, 1, text(1))
	const total = 250
	records := [][]byte{text(1)}
	for position := int64(2); position <= total; position++ {
		records = append(records, text(position))
		e.mustAppend(a, position, text(position))
	}
	first := int64(1)
	for _, below := range []int64{1, 11, 5, 240, 240, total} {
		if err := b.Trim(e.Context(), below); err != nil {
			e.Fatalf("Trim below %d: %v", below, err)
		}
		first = max(first, below)
		e.want(a, 1, first, records[first-1:]...)
		e.want(e.open(), max(first-1, 1), first, records[first-1:]...)
		a, b = b, a
	}
	// A node that was frozen may append where it has stopped.
	for _, position := range []int64{2, 1, 100, total - 1} {
		if e.append(slow, position, text(0)) {
			e.Errorf("Append has stored a record at %d, which was trimmed", position)
		}
	}
	e.want(slow, 2, total, text(total))
	e.mustAppend(b, total+1, text(total+1))
	e.want(a, 1, total, text(total), text(total+1))
}

// testTrimWhileInUse trims a log while nodes append and read.
func testTrimWhileInUse(e *env) {
	const total, kept = 400, 5
	var running sync.WaitGroup
	for range 2 {
		appender := e.open()
		reader := e.open()
		running.Go(func() {
			for next := int64(1); next <= total && !e.Failed(); {
				if e.append(appender, next, text(next)) {
					next++
				} else {
					_, _, next = e.read(appender, next)
				}
			}
		})
		running.Go(func() {
			for next := int64(1); next <= total && !e.Failed(); {
				first, records, end := e.read(reader, next)
				for i, record := range records {
					if position := first + int64(i); !bytes.Equal(record, text(position)) {
						e.Errorf("the record at %d is %q", position, record)
					}
				}
				if len(records) == 0 {
					reader.Wait(e.Context(), next)
				} else if err := reader.Trim(e.Context(), max(end-kept, first)); err != nil {
					e.Errorf("Trim below %d: %v", end-kept, err)
				}
				next = end
			}
		})
	}
	running.Wait()
	if first, records := e.mustRead(e.open(), 1); first <= total-kept || first+int64(len(records)) != total+1 {
		e.Errorf("the log has %d records from %d on", len(records), first)
	}
}

// testAppendWhileTrimmed deletes each record as soon as there is a next one, while other nodes still append there.
func testAppendWhileTrimmed(e *env) {
	const total = 500
	var next atomic.Int64
	next.Store(1)
	var running sync.WaitGroup
	for range 4 {
		log := e.open()
		running.Go(func() {
			for position := next.Load(); position <= total && !e.Failed(); position = next.Load() {
				if !e.append(log, position, text(position)) {
					continue
				}
				if !next.CompareAndSwap(position, position+1) {
					e.Errorf("two records were appended at %d, and the first one was deleted in between", position)
				}
				if err := log.Trim(e.Context(), position); err != nil {
					e.Errorf("Trim below %d: %v", position, err)
				}
			}
		})
	}
	running.Wait()
}

func testWait(e *env) {
	log := e.open()
	e.mustAppend(log, 1, text(1))
	within := func(limit time.Duration, what string, ctx context.Context, position int64) {
		began := time.Now()
		log.Wait(ctx, position)
		if took := time.Since(began); took > limit {
			e.Errorf("Wait took %v %s", took, what)
		}
	}
	within(10*time.Second, "for a record that exists", e.Context(), 1)
	within(10*time.Second, "for a record that nobody appends", e.Context(), 2)
	ctx, cancel := context.WithCancel(e.Context())
	cancel()
	const times = 100
	began := time.Now()
	for range times {
		log.Wait(ctx, 2)
	}
	if took := time.Since(began); took > times*100*time.Millisecond {
		e.Errorf("Wait took %v with a context that has ended", took/times)
	}
}

// testEndedContext ends contexts before and during calls.
func testEndedContext(e *env) {
	log := e.open()
	e.mustAppend(log, 1, text(1))
	for name, call := range map[string]func(context.Context) error{
		"Append": func(ctx context.Context) error { _, err := log.Append(ctx, 1, text(1)); return err },
		"Read":   func(ctx context.Context) error { _, _, _, err := log.Read(ctx, 1); return err },
		"Trim":   func(ctx context.Context) error { return log.Trim(ctx, 1) },
	} {
		ctx, cancel := context.WithCancel(e.Context())
		cancel()
		if err := call(ctx); !errors.Is(err, context.Canceled) {
			e.Errorf("%s with a cancelled context returns %v", name, err)
		}
		for i := range 50 {
			ctx, cancel := context.WithTimeout(e.Context(), time.Duration(i)*20*time.Microsecond)
			if err := call(ctx); err != nil && !errors.Is(err, context.DeadlineExceeded) {
				e.Errorf("%s whose context ends returns %v", name, err)
			}
			cancel()
		}
	}
}
