package logmeta_test

import (
	"context"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/logmeta"
)

// repeating is a log whose client repeats an append, because it has lost the first answer. It calls between after the
// first one.
type repeating struct {
	*log
	between func()
}

func (r *repeating) Append(ctx context.Context, position int64, record []byte) (bool, error) {
	done, err := r.log.Append(ctx, position, record)
	if r.between == nil {
		return done, err
	}
	r.between()
	r.between = nil
	return r.log.Append(ctx, position, record)
}

// TestRepeatedAppendAfterCleaning deletes the record of a commit before the client repeats its request. Then the store
// cannot find out whether the commit was applied.
func TestRepeatedAppendAfterCleaning(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		m := newMemory(t)
		r := &repeating{log: &log{memory: m}}
		a, err := logmeta.Open(t.Context(), r)
		if err != nil {
			t.Fatal(err)
		}
		defer a.Close()
		b := open(t, m)
		r.between = func() {
			for range 20 {
				put(t, b, "large", make([]byte, 500_000), 0)
			}
			time.Sleep(time.Second)
			if first, _ := m.bounds(); first == 1 {
				t.Error("the log was not cleaned")
			}
		}
		result, err := a.Commit(t.Context(), metadata.Txn{
			If: []metadata.Cond{metadata.Absent("k")}, Then: []metadata.Op{metadata.Put("k", nil, 0)},
		})
		if err == nil && !result.Applied {
			t.Error("Commit returns that it was not applied")
		}
	})
}

// hanging is a log whose Trim waits for its context.
type hanging struct{ *log }

func (hanging) Trim(ctx context.Context, _ int64) error {
	<-ctx.Done()
	return ctx.Err()
}

// TestHangingTrim checks that a database that does not finish to delete old records does not block renewals forever.
func TestHangingTrim(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		s, err := logmeta.Open(t.Context(), hanging{&log{memory: newMemory(t)}})
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		for range 20 {
			put(t, s, "large", make([]byte, 500_000), 0)
		}
		time.Sleep(time.Second) // the cleaner begins
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		if _, _, err := s.Get(ctx, "large"); err != nil {
			t.Error(err)
		}
	})
}

// busy is a log to which another node appends a record during every read.
type busy struct {
	*log
	reads int
}

func (b *busy) Read(ctx context.Context, from int64) (int64, [][]byte, bool, error) {
	first, records, more, err := b.log.Read(ctx, from)
	b.reads++
	if b.reads < 1000 {
		b.mu.Lock()
		defer b.mu.Unlock()
		b.records = append(b.records, nil)
	}
	return first, records, more, err
}

// TestBusyLog checks that a read does not wait for a moment without new records.
func TestBusyLog(t *testing.T) {
	b := &busy{log: &log{memory: newMemory(t)}}
	b.records = [][]byte{nil}
	s, err := logmeta.Open(t.Context(), b)
	if err != nil {
		t.Fatal(err)
	}
	if err := s.Close(); err != nil {
		t.Error(err)
	}
	if b.reads > 100 {
		t.Errorf("the store has read the log %d times", b.reads)
	}
}
