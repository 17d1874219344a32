package connectlink

import (
	"errors"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/internal/protocol"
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

func TestOlderPeersGetWholeAddresses(t *testing.T) {
	p := &peer{peers: &peers{transport: &transport{sendBuffer: defaultSendBuffer}}}
	for version, wantsKey := range map[protocol.Version]bool{protocol.V7 - 1: true, protocol.V7: false} {
		s := newStream(p, halves{}, &linkv1.Hello{Protocol: uint32(version)})
		for range 3 {
			if err := s.out.add(t.Context(), &link.Frame{Request: &link.Request{Kind: "kind", Key: "key"}}); err != nil {
				t.Fatal(err)
			}
		}

		sent, _ := s.out.take(nil)
		var batch linkv1.Batch
		if err := proto.Unmarshal(sent, &batch); err != nil {
			t.Fatal(err)
		}
		if last := batch.Requests[2]; (last.Key != "") != wantsKey {
			t.Errorf("a peer with protocol %d gets %v", version, last)
		}
	}
}
