package recipes

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"io"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	recipesv1 "github.com/cajun-go/cajun/examples/gen/recipes/v1"
	"github.com/cajun-go/cajun/examples/gen/recipes/v1/recipesv1cajun"
)

type tenant struct{ state *recipesv1.TenantState }

func newTenant(_ *cajun.Self, state *recipesv1.TenantState) (*tenant, error) {
	return &tenant{state}, nil
}

func (t *tenant) Set(_ context.Context, r *recipesv1.TenantState) (*emptypb.Empty, error) {
	t.state.IsOpen = r.GetIsOpen()
	return &emptypb.Empty{}, nil
}

func (t *tenant) Get(context.Context, *emptypb.Empty) (*recipesv1.TenantState, error) {
	return proto.CloneOf(t.state), nil
}

// signUp opens a tenant. Its ID is new and has no slash, so it finds nothing of an earlier tenant.
func signUp(ctx context.Context, node *cajun.Node) (id string, err error) {
	id = rand.Text()
	_, err = recipesv1cajun.NewTenantPid(node, id).Set(ctx, &recipesv1.TenantState{IsOpen: true})
	return id, err
}

// isOpen asks the tenant of an actor, within the transaction of the handler.
func isOpen(ctx context.Context, self *cajun.Self) (bool, error) {
	state, err := recipesv1cajun.NewTenantPid(self, self.Home()).Get(ctx, &emptypb.Empty{})
	return state.GetIsOpen(), err
}

func (p *project) AddTask(ctx context.Context, t *recipesv1.Task) (*recipesv1.Task, error) {
	if ok, err := isOpen(ctx, p.self); err != nil {
		return nil, err
	} else if !ok {
		return nil, connect.NewError(connect.CodeNotFound, "the tenant does not exist")
	}
	if err := p.rows.Tasks.Append(ctx, t); err != nil {
		return nil, err
	}
	return t, cajun.Schedule(ctx, p.pid().Remind, t, cajun.Timer{Name: fmt.Sprint("task ", t.Number), At: t.GetDue().AsTime()})
}

func (p *project) Remind(ctx context.Context, t *recipesv1.Task) error {
	if ok, err := isOpen(ctx, p.self); !ok {
		return err // nil for a closed tenant: an error would keep the request, first for retries and then as a dead letter
	}
	p.state.Reminders++
	return p.pid().Mail(ctx, t)
}

type project struct {
	self  *cajun.Self
	state *recipesv1.ProjectState
	rows  recipesv1cajun.ProjectCollections
}

func newProject(self *cajun.Self, state *recipesv1.ProjectState) (*project, error) {
	return &project{self, state, recipesv1cajun.NewProjectCollections(self)}, nil
}

func (p *project) pid() recipesv1cajun.ProjectPid {
	return recipesv1cajun.NewProjectPid(p.self, p.self.Key())
}

// A mailer is the outside service that sends reminders.
type mailer func(ctx context.Context, key, text string) error

func (send mailer) Mail(p *cajun.Process[*project], t *recipesv1.Task) error {
	return p.Step("send", func(ctx context.Context, key string) error { return send(ctx, key, t.GetTitle()) })
}

type departure struct{ state *recipesv1.DepartureState }

func newDeparture(_ *cajun.Self, state *recipesv1.DepartureState) (*departure, error) {
	return &departure{state}, nil
}

func (d *departure) Progress(context.Context, *emptypb.Empty) (*recipesv1.DepartureState, error) {
	return proto.CloneOf(d.state), nil
}

// An archive stores a file where all nodes find it, such as in a bucket. It returns nil only if write did, and all is stored.
type archive func(ctx context.Context, name string, write func(io.Writer) error) error

func (store archive) Run(p *cajun.Process[*departure], _ *emptypb.Empty) error {
	home := p.Home("tenant", p.Key())
	err := p.Step("close", func(ctx context.Context, key string) error {
		ctx = cajun.WithIdempotencyKey(ctx, key)
		_, err := recipesv1cajun.NewTenantPid(p, p.Key()).Set(ctx, &recipesv1.TenantState{IsOpen: false})
		return err
	})
	if err != nil {
		return err
	}
	name, err := cajun.Step(p, "export", func(ctx context.Context, key string) (string, error) {
		_ = key // an attempt that was given up may still write, so each has its own file
		name := p.Key() + "/" + rand.Text() + ".jsonl"
		return name, store(ctx, name, func(w io.Writer) error { return home.Export(ctx, w) })
	})
	if err != nil {
		return err
	}
	err = p.Turn("exported", func(_ context.Context, d *departure) error {
		d.state.Export = cmp.Or(d.state.Export, name) // a second process has exported an empty home
		return nil
	})
	if err != nil {
		return err
	}
	err = p.Step("delete", func(ctx context.Context, key string) error {
		_ = key // a second attempt deletes the rest
		return home.Delete(ctx)
	})
	if err != nil {
		return err
	}
	return p.Turn("deleted", func(_ context.Context, d *departure) error {
		d.state.IsDeleted = true
		return nil
	})
}
