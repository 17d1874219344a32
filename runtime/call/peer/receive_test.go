package peer

import (
	"slices"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// recordingHandler has the IDs of one-way calls.
type recordingHandler struct{ handled, refused []uint64 }

func (h *recordingHandler) Handle(_ *Peer, r *link.Request, _ time.Time) *rpc.Failure {
	h.handled = append(h.handled, r.ID)
	return nil
}

func (h *recordingHandler) Refused(r *link.Request, _ *rpc.Failure) {
	h.refused = append(h.refused, r.ID)
}

// TestBatchAfterTheEndOfTheLease begins that batch with a repeated request, which is dropped.
func TestBatchAfterTheEndOfTheLease(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		session, err := member.Join(t.Context(), member.Config{Store: memmeta.New(), Member: member.Member{Name: "here", ClientOnly: true}})
		if err != nil {
			t.Fatal(err)
		}
		defer session.Close(t.Context())
		h := new(recordingHandler)
		p := newPeer(&shared{Config: Config{Context: t.Context(), Session: member.NewCurrent(session), Handler: h}}, nil, "there")
		receive := func(arrived time.Time, ids ...uint64) {
			for i, id := range ids {
				r := &link.Request{ID: id, Method: "Method", OneWay: true}
				p.receiveRequest(&link.Frame{Request: r, Arrived: arrived, ContinuesBatch: i > 0})
			}
		}

		receive(time.Now(), 1, 2)
		receive(time.Now().Add(member.DefaultTTL), 2, 3, 4)
		if !slices.Equal(h.handled, []uint64{1, 2}) || !slices.Equal(h.refused, []uint64{3, 4}) {
			t.Errorf("handled %v and refused %v, want [1 2] and [3 4]", h.handled, h.refused)
		}
	})
}
