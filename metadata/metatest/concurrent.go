package metatest

import (
	"fmt"
	"strconv"
	"sync"
	"sync/atomic"

	"github.com/cajun-go/cajun/metadata"
)

func concurrencyTests() []test {
	return []test{
		{name: "CompareAndSwap", run: testCompareAndSwap},
		{name: "OneWinner", run: testOneWinner},
		{name: "ReadsDoNotGoBack", run: testReadsDoNotGoBack},
	}
}

// testCompareAndSwap increments one number from many goroutines. No increment may be lost.
func testCompareAndSwap(e *env) {
	const workers, each = 8, 20
	var wg sync.WaitGroup
	for range workers {
		wg.Go(func() {
			for range each {
				if !increment(e, "counter") {
					return
				}
			}
		})
	}
	wg.Wait()
	e.wantValue("counter", strconv.Itoa(workers*each))
}

// increment adds one to the number under a key, and reports whether it succeeded.
func increment(e *env, name string) bool {
	key := e.key(name)
	for {
		entry, found, err := e.store.Get(e.Context(), key)
		if err != nil {
			e.Errorf("Get: %v", err)
			return false
		}
		n := 0
		if found {
			n, err = strconv.Atoi(string(entry.Value))
			if err != nil {
				e.Error(err)
				return false
			}
		}
		r, err := e.store.Commit(e.Context(), metadata.Txn{
			If:   []metadata.Cond{metadata.Unchanged(key, entry, found)},
			Then: []metadata.Op{metadata.Put(key, []byte(strconv.Itoa(n+1)), 0)},
		})
		if err != nil {
			e.Errorf("Commit: %v", err)
			return false
		}
		if r.Applied {
			return true
		}
	}
}

// testOneWinner lets many goroutines create the same keys at once.
func testOneWinner(e *env) {
	const workers, rounds = 8, 10
	for round := range rounds {
		key := e.key(fmt.Sprint(round))
		var winners atomic.Int32
		var wg sync.WaitGroup
		for worker := range workers {
			wg.Go(func() {
				r, err := e.store.Commit(e.Context(), metadata.Txn{
					If:   []metadata.Cond{metadata.Absent(key)},
					Then: []metadata.Op{metadata.Put(key, []byte(fmt.Sprint(worker)), 0)},
				})
				if err != nil {
					e.Errorf("Commit: %v", err)
				}
				if r.Applied {
					winners.Add(1)
				}
			})
		}
		wg.Wait()
		if n := winners.Load(); n != 1 {
			e.Errorf("%d of %d created the key", n, workers)
		}
	}
}

// testReadsDoNotGoBack checks that revisions are linearizable. A call that starts after another one has returned must
// see at least the same revision.
func testReadsDoNotGoBack(e *env) {
	const workers, steps = 6, 40
	key := e.key("k")
	e.put("k", "0")
	var seen atomic.Int64 // the highest revision that a call has returned
	var wg sync.WaitGroup
	for worker := range workers {
		wg.Go(func() {
			for step := range steps {
				floor := seen.Load()
				revision, err := observe(e, key, (worker+step)%3)
				if err != nil {
					e.Error(err)
					return
				}
				if revision < floor {
					e.Errorf("a call of kind %d saw revision %d after another had seen %d", (worker+step)%3, revision, floor)
				}
				for {
					old := seen.Load()
					if revision <= old || seen.CompareAndSwap(old, revision) {
						break
					}
				}
			}
		})
	}
	wg.Wait()
}

// observe makes one of three kinds of calls, and returns the revision of key that it has seen. It returns no other
// revisions, because Get does not show them.
func observe(e *env, key string, kind int) (int64, error) {
	switch kind {
	case 0:
		entry, _, err := e.store.Get(e.Context(), key)
		return entry.Modified, err
	case 1:
		s, err := e.store.List(e.Context(), key)
		if err != nil || len(s.Entries) != 1 {
			return 0, fmt.Errorf("a listing of one key answered %+v, %w", s, err)
		}
		return s.Entries[0].Modified, nil
	default:
		r, err := e.store.Commit(e.Context(), metadata.Txn{Then: []metadata.Op{metadata.Put(key, nil, 0)}})
		return r.Revision, err
	}
}
