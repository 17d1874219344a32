package bench

import (
	"context"
	"log/slog"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	protoremote "github.com/asynkron/protoactor-go/remote"

	"github.com/cajun-go/cajun"
	benchv1 "github.com/cajun-go/cajun/bench/gen/bench/v1"
	"github.com/cajun-go/cajun/bench/gen/bench/v1/benchv1cajun"
	"github.com/cajun-go/cajun/metadata/memmeta"
)

// framework is a column of BenchmarkFrameworks.
type framework struct {
	name, title string
	needsEtcd   bool
	start       func(meterSetup) (meterNode, error)
}

func frameworks() []framework {
	return []framework{
		{"cajun", "Cajun", true, startCajunMeters(false)},
		{"cajun-defaults", "Cajun, defaults", true, startCajunMeters(true)},
		{"protoactor", "Proto.Actor", false, startProtoActorMeters()},
		{"protoactor-lock-free", "Proto.Actor, lock-free", false, startProtoActorMeters(actor.WithMailbox(actor.UnboundedLockfree()))},
		{"channels", "channels", false, startChannelMeters},
	}
}

const meterPayload = 32 // bytes

// meterRequests are the messages that all callers of a node send.
type meterRequests struct {
	count *benchv1.CountRequest
	total *benchv1.TotalRequest
}

func newMeterRequests() meterRequests {
	payload := make([]byte, meterPayload)
	return meterRequests{&benchv1.CountRequest{Payload: payload}, &benchv1.TotalRequest{Payload: payload}}
}

// meter is the actor of both frameworks.
type meter struct{ count int64 }

func (m *meter) Count(context.Context, *benchv1.CountRequest) error {
	m.count++
	return nil
}

func (m *meter) Total(_ context.Context, r *benchv1.TotalRequest) (*benchv1.TotalReply, error) {
	return &benchv1.TotalReply{Payload: r.GetPayload(), Count: m.count}, nil
}

func (m *meter) CountShared(ctx context.Context, r *benchv1.CountRequest) error {
	return m.Count(ctx, r)
}

func (m *meter) TotalShared(ctx context.Context, r *benchv1.TotalRequest) (*benchv1.TotalReply, error) {
	return m.Total(ctx, r)
}

// Receive implements the actor of Proto.Actor.
func (m *meter) Receive(ctx actor.Context) {
	switch r := ctx.Message().(type) {
	case *benchv1.CountRequest:
		m.count++
	case *benchv1.TotalRequest:
		ctx.Respond(&benchv1.TotalReply{Payload: r.GetPayload(), Count: m.count})
	}
}

// cajunMeters is a node of Cajun. Without its defaults, it is like Proto.Actor: it copies no messages, and records no metrics.
type cajunMeters struct {
	node        *cajun.Node
	requests    meterRequests
	hasDefaults bool
}

func startCajunMeters(hasDefaults bool) func(meterSetup) (meterNode, error) {
	return func(setup meterSetup) (_ meterNode, err error) {
		role := benchv1cajun.HostMeter(func(*cajun.Self) (*meter, error) { return new(meter), nil })
		if setup.Role == clientRole {
			role = cajun.WithClientOnly()
		}
		opts := []cajun.Option{role}
		if !hasDefaults {
			opts = append(opts, cajun.WithoutMetrics())
		}

		n := &cajunMeters{requests: newMeterRequests(), hasDefaults: hasDefaults}
		if setup.Role == aloneRole {
			n.node, err = cajun.Start(context.Background(), cajun.WithMetadata(memmeta.New()), cajun.WithLogger(quiet()), cajun.Options(opts...))
		} else {
			n.node, err = startCajun(setup.Etcd, opts...)
		}
		return n, err
	}
}

func (n *cajunMeters) activate(key string) error {
	_, err := n.total(context.Background(), benchv1cajun.NewMeterPid(n.node, key))
	return err
}

func (n *cajunMeters) meter(i int) meterCalls {
	pid := benchv1cajun.NewMeterPid(n.node, meterKey(i))
	return meterCalls{
		count: func() error { return n.count(pid) },
		total: func() (int64, error) { return n.total(context.Background(), pid) },
		totalInTime: func() (int64, error) {
			ctx, cancel := context.WithTimeout(context.Background(), meterDeadline)
			defer cancel()
			return n.total(ctx, pid)
		},
	}
}

func (n *cajunMeters) count(pid benchv1cajun.MeterPid) error {
	if n.hasDefaults {
		return pid.Count(context.Background(), n.requests.count)
	}
	return pid.CountShared(context.Background(), n.requests.count)
}

func (n *cajunMeters) total(ctx context.Context, pid benchv1cajun.MeterPid) (int64, error) {
	if n.hasDefaults {
		reply, err := pid.Total(ctx, n.requests.total)
		return reply.GetCount(), err
	}
	reply, err := pid.TotalShared(ctx, n.requests.total)
	return reply.GetCount(), err
}

func (n *cajunMeters) address() string { return n.node.ID() }
func (n *cajunMeters) close()          { n.node.Close() }

// protoActorMeters is a node of Proto.Actor with plain actors, which are faster than its grains.
type protoActorMeters struct {
	system   *actor.ActorSystem
	props    *actor.Props
	requests meterRequests
	// host is the address of the actors that the node calls.
	host string
}

func startProtoActorMeters(opts ...actor.PropsOption) func(meterSetup) (meterNode, error) {
	return func(setup meterSetup) (meterNode, error) {
		n := &protoActorMeters{
			system:   actor.NewActorSystem(actor.WithLoggerFactory(func(*actor.ActorSystem) *slog.Logger { return quiet() })),
			props:    actor.PropsFromProducer(func() actor.Actor { return new(meter) }, opts...),
			requests: newMeterRequests(),
		}
		if setup.Role != aloneRole {
			protoremote.NewRemote(n.system, protoremote.Configure("127.0.0.1", 0)).Start()
		}

		n.host = n.system.Address()
		if setup.Role == clientRole {
			n.host = setup.Server
		}
		return n, nil
	}
}

func (n *protoActorMeters) activate(key string) error {
	pid, err := n.system.Root.SpawnNamed(n.props, key)
	if err != nil {
		return err
	}
	_, err = n.total(pid, meterTimeout)
	return err
}

func (n *protoActorMeters) meter(i int) meterCalls {
	pid := actor.NewPID(n.host, meterKey(i))
	return meterCalls{
		count: func() error {
			n.system.Root.Send(pid, n.requests.count)
			return nil
		},
		total:       func() (int64, error) { return n.total(pid, meterTimeout) },
		totalInTime: func() (int64, error) { return n.total(pid, meterDeadline) },
	}
}

// total takes a timeout, because the futures of Proto.Actor have no context.
func (n *protoActorMeters) total(pid *actor.PID, timeout time.Duration) (int64, error) {
	reply, err := n.system.Root.RequestFuture(pid, n.requests.total, timeout).Result()
	if err != nil {
		return 0, err
	}
	return reply.(*benchv1.TotalReply).GetCount(), nil
}

func (n *protoActorMeters) address() string { return n.system.Address() }
func (n *protoActorMeters) close()          { n.system.Shutdown() }
