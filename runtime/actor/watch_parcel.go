package actor

import (
	"sync"
	"time"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file keeps the pages of logs that are too large for a frame, until their callers have fetched them in pieces. A reader cannot ask for a
// smaller page, and only the handler knows where a page may end. So the refusal of one page would stop the log for good.

const (
	// MaxPage is the maximum size of a reply in the watch of a log, in bytes. A handler cannot collect more rows.
	MaxPage = 64 << 20
	// maxParcelBytes bounds the parcels of a node together.
	maxParcelBytes = 2 * MaxPage
	// pieceBytes is small, because other calls wait behind a piece.
	pieceBytes = 1 << 20
	// parcelTime is how long a parcel waits for the next question.
	parcelTime = 5 * time.Second
)

// parcels has the parcels of a node. The zero value is ready to use.
type parcels struct {
	mu       sync.Mutex
	byNumber map[uint64]parcel
	last     uint64
	bytes    int
}

// parcel is an encoded reply that is too large for a frame. Its caller fetches it with System.Piece.
type parcel struct {
	payload []byte
	expiry  *time.Timer
}

// isInLog reports whether a call belongs to an evaluation of the watch of a log.
func (c *call) isInLog() bool { return c.isWatched() && c.transaction.Watch.IsLog }

// maxReply returns the maximum size of the call's reply in bytes.
func (c *call) maxReply() int {
	if c.isInLog() {
		return max(MaxPage, c.activation.shard.node.MaxMessage)
	}
	return c.activation.shard.node.MaxMessage
}

// packReply replaces the reply in the result of a watched call by a parcel, if it does not fit into a frame.
func (c *call) packReply(r rpc.Result) rpc.Result {
	n := c.activation.shard.node
	if c.peer == nil || len(r.Payload) <= n.MaxMessage {
		return r
	}

	all := &n.parcels
	all.mu.Lock()
	defer all.mu.Unlock()
	if all.bytes+len(r.Payload) > maxParcelBytes {
		return rpc.Result{Changes: r.Changes, Fail: rpc.Unavailable("node %s sends too many large pages of logs now", n.Node)}
	}

	if all.byNumber == nil {
		all.byNumber = make(map[uint64]parcel)
	}
	all.last++
	all.bytes += len(r.Payload)
	number := all.last
	expiry := time.AfterFunc(parcelTime, func() { all.drop(number) })
	all.byNumber[number] = parcel{payload: r.Payload, expiry: expiry}

	r.Changes.Seen.Parcel = &linkv1.Parcel{Session: n.Session.ID(), Number: number, Size: uint32(len(r.Payload))}
	r.Payload = nil
	return r
}

func (all *parcels) drop(number uint64) {
	all.mu.Lock()
	defer all.mu.Unlock()
	if p, ok := all.byNumber[number]; ok {
		p.expiry.Stop()
		all.bytes -= len(p.payload)
		delete(all.byNumber, number)
	}
}

// Piece returns the bytes of a parcel from an offset on, or the first of them. It returns nil if the parcel is gone, as it is after its last piece.
func (sys *System) Piece(number uint64, offset uint32) []byte {
	all := &sys.parcels
	all.mu.Lock()
	p := all.byNumber[number]
	all.mu.Unlock()
	rest := p.payload[min(offset, uint32(len(p.payload))):]
	if most := min(pieceBytes, sys.MaxMessage/2); len(rest) > most {
		p.expiry.Reset(parcelTime)
		return rest[:most]
	}
	all.drop(number)
	return rest
}
