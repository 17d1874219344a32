package journal_test

import (
	"bytes"
	"fmt"
	"testing"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

func TestLookAndWatermark(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	a := b.load("a", mine)
	for n := uint64(1); n <= 10; n++ {
		if err := a.Commit(t.Context(), turn(n, "x")); err != nil {
			t.Fatal(err)
		}
	}
	look := func(a *journal.Actor, n, watermark uint64) guarantee.Verdict {
		_, v := a.Look(guarantee.CallID{Session: "s", Sequence: n}, "M", watermark)
		return v
	}
	if v := look(a, 3, 1); v != guarantee.Known {
		t.Errorf("call 3 is %v", v)
	}
	if look(a, 3, 5) != guarantee.Forgotten || look(a, 5, 5) != guarantee.Known || look(a, 3, 1) != guarantee.Forgotten {
		t.Error("a watermark of 5 does not forget what lies below, and only that")
	}
	if err := a.Commit(t.Context(), turn(11, "x")); err != nil {
		t.Fatal(err)
	}
	fresh := b.load("a", mine)
	if look(fresh, 4, 0) != guarantee.Forgotten || look(fresh, 5, 0) != guarantee.Known || look(fresh, 11, 0) != guarantee.Known || look(fresh, 12, 0) != guarantee.New {
		t.Error("the watermark did not survive")
	}
	if _, v := fresh.Look(guarantee.CallID{Session: "another", Sequence: 5}, "M", 0); v != guarantee.New {
		t.Errorf("another session's call is %v", v)
	}
}

func TestKeys(t *testing.T) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		b := newFixture(t)
		a := b.load("a", mine)
		byKey := func(key string) journal.Delta {
			return journal.Delta{State: []byte("x"), Call: guarantee.CallID{Key: key}, Method: "M", Reply: &statev1.Reply{Payload: []byte(key)}}
		}
		commit := func(a *journal.Actor, key string) {
			t.Helper()
			if err := a.Commit(t.Context(), byKey(key)); err != nil {
				t.Fatal(err)
			}
		}
		rows := func() int {
			s, err := b.store.Store().Load(t.Context(), state.Actor{Shard: shard, Key: "a"}, mine)
			if err != nil {
				t.Fatal(err)
			}
			return len(s.Rows)
		}
		look := func(a *journal.Actor, key, method string) guarantee.Verdict {
			_, v := a.Look(guarantee.CallID{Key: key}, method, 0)
			return v
		}
		for i := range 40 {
			commit(a, fmt.Sprint("k", i))
		}
		time.Sleep(journal.KeyRetention - time.Minute)
		fresh := b.load("a", mine)
		for _, known := range []*journal.Actor{a, fresh} {
			if look(known, "k1", "M") != guarantee.Known || look(known, "k1", "N") != guarantee.New || look(known, "k99", "M") != guarantee.New {
				t.Error("what is known within the retention is wrong")
			}
		}
		time.Sleep(2 * time.Minute)
		fresh = b.load("a", mine)
		for _, known := range []*journal.Actor{a, fresh} {
			if look(known, "k1", "M") != guarantee.New {
				t.Error("a key is known after its retention")
			}
		}
		// The same key is used again while its expired row still exists.
		commit(fresh, "k1")
		if look(fresh, "k1", "M") != guarantee.Known || look(b.load("a", mine), "k1", "M") != guarantee.Known {
			t.Error("a key that was used again is not known")
		}
		for range 5 {
			commit(fresh, "k1")
		}
		if n := rows(); n != 1 {
			t.Errorf("%d rows are left, want one", n)
		}
		if look(b.load("a", mine), "k1", "M") != guarantee.Known {
			t.Error("a key in use was taken away with the expired ones")
		}
		// An actor that stays in memory also deletes expired keys.
		time.Sleep(journal.KeyRetention + time.Minute)
		for i := range 60 {
			commit(fresh, fmt.Sprint("n", i))
			if i == 40 {
				time.Sleep(journal.KeyRetention + time.Minute)
			}
		}
		if n := rows(); n != 19 {
			t.Errorf("%d rows, want those of the last day, 19", n)
		}
	})
}

func TestRequestHash(t *testing.T) {
	t.Parallel()
	hash := func(method, key string) []byte {
		h, err := journal.RequestHash(method, &statev1.KeyRow{Reply: &statev1.Reply{Payload: []byte(key)}})
		if err != nil {
			t.Fatal(err)
		}
		return h
	}
	if !bytes.Equal(hash("M", "a"), hash("M", "a")) || bytes.Equal(hash("M", "a"), hash("M", "b")) || bytes.Equal(hash("M", "a"), hash("N", "a")) {
		t.Error("the hash does not tell calls apart")
	}
}
