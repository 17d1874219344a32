package peer

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/goroutines"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// Handler handles the requests of other nodes.
type Handler interface {
	// Handle handles a request that has arrived at the time now. It must not block. A failure is the response to the
	// request. Otherwise Handle or a goroutine calls Respond, unless the request is one-way.
	Handle(from *Peer, r *link.Request, now time.Time) *rpc.Failure
	// Refused gets the failure of a one-way call, which has no response. It must not block.
	Refused(r *link.Request, fail *rpc.Failure)
}

// Config describes what the exchange with other nodes needs.
type Config struct {
	// Context ends when the node stops. Tasks runs the goroutines that the node waits for.
	Context context.Context
	Tasks   *goroutines.Group
	Session *member.Current
	View    *member.View
	Handler Handler
	// MaxMessage is the maximum size of a request in bytes.
	MaxMessage int
	Logger     *slog.Logger
}

// shared is what all peers of a node share.
type shared struct {
	Config
	requests, responses sync.Pool
}
