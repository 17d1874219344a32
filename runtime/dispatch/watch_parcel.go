package dispatch

import (
	"context"
	"time"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/peer"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// pieceTimeout is the time after which the piece of a parcel counts as lost.
const pieceTimeout = 5 * time.Second

// fetchParcel completes the result of a call whose reply was too large for a frame. Only the watch of a log has such replies.
func (d *Dispatcher) fetchParcel(ctx context.Context, m *rpc.Method, r *rpc.Result) {
	if r.Changes == nil || r.Changes.Seen == nil || r.Changes.Seen.Parcel == nil {
		return
	}
	parcel := r.Changes.Seen.Parcel
	size := int(min(parcel.GetSize(), actor.MaxPage))
	*r = rpc.Result{Changes: r.Changes, Payload: make([]byte, 0, size)}
	for len(r.Payload) < size {
		piece := d.fetchPiece(ctx, parcel, len(r.Payload))
		if len(piece) == 0 {
			r.Payload = nil
			r.Fail = rpc.Unavailable("a part of a large reply of %s has not arrived", m.Path())
			return
		}
		r.Payload = append(r.Payload, piece...)
	}
	r.Decode(m)
}

// fetchPiece returns the next bytes of a parcel, or nil after a failure.
func (d *Dispatcher) fetchPiece(ctx context.Context, parcel *linkv1.Parcel, offset int) []byte {
	if d.View.Find(parcel.GetSession()) == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, pieceTimeout)
	defer cancel()
	question := &linkv1.StampQuestion{Parcel: parcel.GetNumber(), Offset: uint32(offset)}
	r := peer.Call(ctx, d.Peers.Peer(parcel.GetSession()), rpc.NodeCall(ctx, link.TaskAwaitStamps, question, rpc.TypeOf[*linkv1.StampAnswer]()), nil)
	answer, _ := r.Message.(*linkv1.StampAnswer)
	return answer.GetPiece()
}
