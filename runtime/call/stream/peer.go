package stream

import (
	"context"
	"time"

	"github.com/cajun-go/cajun/link"
)

// Peer sends frames to the node at the other end of streams. Package peer implements it.
type Peer interface {
	// SendPart sends a part of a stream to its reader.
	SendPart(ctx context.Context, part *link.Response) error
	// SendProgress tells the actor's node what the reader has received and consumed.
	SendProgress(ctx context.Context, p link.Progress) error
	// Cancel tells the actor's node that a stream has no reader any more. It does not block.
	Cancel(id uint64)
	// Go runs f in a new goroutine. The context of f ends after the timeout, and when this node stops.
	Go(timeout time.Duration, f func(context.Context))
}
