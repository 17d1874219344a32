package bank

// This file has each name of package runtime with its type in this release.

import (
	"context"
	"crypto/tls"
	"iter"
	"log/slog"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/metadata"
	cajun "github.com/cajun-go/cajun/runtime"
	"github.com/cajun-go/cajun/state"

	bankv1 "example.com/programs/dd38a1a/gen/bank/v1"
)

var _ = []any{
	(func(ctx context.Context) (cajun.Call, bool))(cajun.CallFrom),
	(func(ctx context.Context, l guarantee.Level) context.Context)(cajun.Deliver),
	(func(m *cajun.OneWay[*bankv1.NotifyRequest], fn func(*account, context.Context, *bankv1.NotifyRequest) error) cajun.Handler[*account])(cajun.HandleOneWay[*account, *bankv1.NotifyRequest]),
	(func(m *cajun.Stream[*bankv1.NotifyRequest, *bankv1.WatchResponse], fn func(*account, context.Context, *bankv1.NotifyRequest) (iter.Seq2[*bankv1.WatchResponse, error], error)) cajun.Handler[*account])(cajun.HandleStream[*account, *bankv1.NotifyRequest, *bankv1.WatchResponse]),
	(func(m *cajun.Method[*bankv1.NotifyRequest, *bankv1.BalanceResponse], fn func(*account, context.Context, *bankv1.NotifyRequest) (*bankv1.BalanceResponse, error)) cajun.Handler[*account])(cajun.Handle[*account, *bankv1.NotifyRequest, *bankv1.BalanceResponse]),
	(func(kind *cajun.Kind, spawn func(*cajun.Self, *bankv1.AccountState) (*account, error), handlers ...cajun.Handler[*account]) cajun.Option)(cajun.HostWithState[*account, *bankv1.AccountState]),
	(func(kind *cajun.Kind, spawn func(*cajun.Self) (*account, error), handlers ...cajun.Handler[*account]) cajun.Option)(cajun.Host[*account]),
	(func(ctx context.Context, key string) context.Context)(cajun.Idempotent),
	(func(kind *cajun.Kind, name string, opts cajun.MethodOptions) *cajun.Method[*bankv1.NotifyRequest, *bankv1.BalanceResponse])(cajun.NewMethod[*bankv1.NotifyRequest, *bankv1.BalanceResponse]),
	(func(kind *cajun.Kind, name string, opts cajun.MethodOptions) *cajun.OneWay[*bankv1.NotifyRequest])(cajun.NewOneWay[*bankv1.NotifyRequest]),
	(func(from cajun.Caller, kind *cajun.Kind, key string) cajun.Pid)(cajun.NewPid),
	(func(from cajun.Caller, kind, key string) *cajun.Self)(cajun.NewSelf),
	(func(kind *cajun.Kind, name string, opts cajun.MethodOptions) *cajun.Stream[*bankv1.NotifyRequest, *bankv1.WatchResponse])(cajun.NewStream[*bankv1.NotifyRequest, *bankv1.WatchResponse]),
	(func(from cajun.Caller, key string) connect.Transport)(cajun.NewTransport),
	(func(opts ...cajun.Option) cajun.Option)(cajun.Options),
	(func(err error) guarantee.Outcome)(cajun.OutcomeOf),
	(func(ctx context.Context, method func(context.Context, *bankv1.NotifyRequest) error, req *bankv1.NotifyRequest, t cajun.Timer) error)(cajun.Schedule[*bankv1.NotifyRequest]),
	(func(ctx context.Context, key, value string) context.Context)(cajun.SetHeader),
	(func(ctx context.Context, opts ...cajun.Option) (*cajun.Node, error))(cajun.Start),
	(func(kind, method string) error)(cajun.Unimplemented),
	(func(ctx context.Context, target cajun.Target, name string) error)(cajun.Unschedule),
	(func(addr string) cajun.Option)(cajun.WithAdvertise),
	(func(d time.Duration) cajun.Option)(cajun.WithCallTimeout),
	(func() cajun.Option)(cajun.WithClientOnly),
	(func(name string) cajun.Option)(cajun.WithCluster),
	(func(l guarantee.Level) cajun.Option)(cajun.WithDelivery),
	(func(is ...cajun.Interceptor) cajun.Option)(cajun.WithInbound),
	(func() cajun.Option)(cajun.WithInsecureListen),
	(func(d time.Duration) cajun.Option)(cajun.WithLeaseTTL),
	(func(addr string) cajun.Option)(cajun.WithListen),
	(func(l *slog.Logger) cajun.Option)(cajun.WithLogger),
	(func(s metadata.Store) cajun.Option)(cajun.WithMetadata),
	(func(name string) cajun.Option)(cajun.WithName),
	(func(is ...cajun.Interceptor) cajun.Option)(cajun.WithOutbound),
	(func(start func(*cajun.Node) (cajun.Service, error)) cajun.Option)(cajun.WithService),
	(func(s state.Store) cajun.Option)(cajun.WithState),
	(func(open func(ctx context.Context, cluster string) (metadata.Store, state.Store, func() error, error)) cajun.Option)(cajun.WithStores),
	(func(t *tls.Config) cajun.Option)(cajun.WithTLS),
	(func(t link.Transport) cajun.Option)(cajun.WithTransport),
	(func(w float64) cajun.Option)(cajun.WithWeight),
}

var (
	_ *cajun.Activator
	_ *cajun.Announced
	_ *cajun.Call
	_ *cajun.Caller
	_ *cajun.Cluster
	_ *cajun.ClusterMember
	_ *cajun.ClusterShard
	_ *cajun.DeadLetter
	_ *cajun.DynamicKind
	_ *cajun.DynamicMethod
	_ *cajun.Interceptor
	_ *cajun.Invoker
	_ *cajun.Kind
	_ *cajun.MethodOptions
	_ *cajun.Node
	_ *cajun.Option
	_ *cajun.Passivator
	_ *cajun.Pid
	_ *cajun.Reply
	_ *cajun.Self
	_ *cajun.Service
	_ *cajun.Target
	_ *cajun.Timer
	_ *cajun.Handler[*account]
	_ *cajun.Method[*bankv1.NotifyRequest, *bankv1.BalanceResponse]
	_ *cajun.OneWay[*bankv1.NotifyRequest]
	_ *cajun.Stream[*bankv1.NotifyRequest, *bankv1.WatchResponse]
	_ *cajun.Topic[*bankv1.WatchResponse]

	_, _ error = cajun.ErrClosed, cajun.ErrStarting
)

const _ string = cajun.Version

// Each line is a duplicate key, and does not compile, if a constant has another value.
var (
	_ = map[bool]int{false: 0, cajun.DefaultCallTimeout == 30*time.Second: 1}
	_ = map[bool]int{false: 0, cajun.DefaultCluster == "default": 1}
	_ = map[bool]int{false: 0, cajun.DefaultIdleTimeout == 60*time.Second: 1}
	_ = map[bool]int{false: 0, cajun.DefaultMailboxCapacity == 1024: 1}
	_ = map[bool]int{false: 0, cajun.DefaultMaxAttempts == 10: 1}
	_ = map[bool]int{false: 0, cajun.DefaultShards == 1024: 1}
	_ = map[bool]int{false: 0, cajun.DefaultTopicBuffer == 256: 1}
	_ = map[bool]int{false: 0, cajun.GeneratedV1 == true: 1}
	_ = map[bool]int{false: 0, cajun.IdempotencyKeyHeader == "Idempotency-Key": 1}
	_ = map[bool]int{false: 0, cajun.MaxDelay == 100*365*24*time.Hour: 1}
	_ = map[bool]int{false: 0, cajun.MaxHops == 100: 1}
	_ = map[bool]int{false: 0, cajun.MaxInbox == 1024: 1}
	_ = map[bool]int{false: 0, cajun.MaxKey == 512: 1}
	_ = map[bool]int{false: 0, cajun.MaxOutbox == 4096: 1}
	_ = map[bool]int{false: 0, cajun.MaxPending == 32<<20: 1}
	_ = map[bool]int{false: 0, cajun.MaxSends == 64: 1}
	_ = map[bool]int{false: 0, cajun.MaxTimerName == 256: 1}
	_ = map[bool]int{false: 0, cajun.MaxTimers == 1<<17: 1}
	_ = map[bool]int{false: 0, cajun.MinEvery == time.Millisecond: 1}
	_ = map[bool]int{false: 0, cajun.ReplayedHeader == "Idempotency-Replayed": 1}
)
