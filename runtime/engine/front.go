package engine

import (
	"context"
	"log/slog"
	"time"

	"google.golang.org/protobuf/proto"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	"github.com/cajun-go/cajun/internal/admin/inspect"
	"github.com/cajun-go/cajun/internal/schema"
	"github.com/cajun-go/cajun/runtime/dispatch"
)

// Node hosts the actors of one process and calls the actors of all nodes. Its methods are safe for concurrent use.
//
// A Node only is the front of its [Parts]. Each package that names a cajun.Node would compile the generic code of all parts again
// if a field or a method of this type led to them. See "Compile time" in docs/architecture.md.
type Node struct{ Front }

// Front has the methods of [Parts] whose types lead to no part. They are described there.
type Front interface {
	dispatch.Caller

	ID() string
	Name() string
	Logger() *slog.Logger
	Cluster() (name, leader string)
	ClusterTime() (now time.Time, isKnown bool)
	Kind(ctx context.Context, name string) (*schema.Kind, error)
	KindNames() []string

	Ready() error
	Run(ctx context.Context, grace time.Duration) error
	Drain(ctx context.Context) error
	Draining() bool
	DelayStop(finish func()) (release func())
	Close() error
	Done() <-chan struct{}
	Err() error

	Admin() adminv1connect.AdminServiceHandler
	Collections() adminv1connect.CollectionServiceHandler
	Homes() adminv1connect.HomeServiceHandler
	Queues() adminv1connect.QueueServiceHandler
	Processes() adminv1connect.ProcessServiceHandler
	Versions() adminv1connect.VersionServiceHandler
	Live() adminv1connect.LiveServiceHandler
	Drops() adminv1connect.DropServiceHandler
	Renamed(request, reply proto.Message) proto.Message
	Announce(e *adminv1.Event)
}

// Dispatcher implements dispatch.Caller. n may be nil.
func (n *Node) Dispatcher() dispatch.Ref {
	if n == nil {
		return dispatch.Ref{}
	}
	return n.Front.Dispatcher()
}

// PartsOf returns the parts of a node.
func PartsOf(n *Node) *Parts { return n.Front.(*Parts) }

// InspectorOf returns what answers operators on a node. Package bulkapi builds on it, so only programs that use that package link it.
func InspectorOf(n *Node) *inspect.Local { return PartsOf(n).inspector }
