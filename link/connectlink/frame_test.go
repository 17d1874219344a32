package connectlink

import (
	"errors"
	"slices"
	"testing"

	"github.com/cajun-go/cajun/link"
)

// batchStarts is a receiver that records the requests that begin a batch.
type batchStarts struct {
	link.Receiver
	ids []uint64
}

func (s *batchStarts) Receive(_ string, f link.Frame) {
	if !f.ContinuesBatch {
		s.ids = append(s.ids, f.Request.ID)
	}
}

func TestEachBatchHasItsOwnArrival(t *testing.T) {
	starts := new(batchStarts)
	in := newInbound(&peers{cfg: link.Config{Receiver: starts}}, "peer")
	batch := func(id uint64) []byte {
		return appendRequest(t, appendRequest(t, nil, link.Request{ID: id}), link.Request{ID: id + 1})
	}

	err := errors.Join(in.readFirst(batch(1)), in.read(batch(3)), in.read(batch(5)))
	if want := []uint64{1, 3, 5}; err != nil || !slices.Equal(starts.ids, want) {
		t.Errorf("batches began with %v, %v; want %v", starts.ids, err, want)
	}
}
