package data

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/cajun-go/cajun"
	keepv1 "github.com/cajun-go/cajun/internal/test/searches/crashtest/gen/keep/v1"
	"github.com/cajun-go/cajun/internal/test/searches/crashtest/gen/keep/v1/keepv1cajun"
)

// Hosts returns the options for a node that hosts the actors of the databases.
func Hosts() cajun.Option {
	return cajun.Options(
		keepv1cajun.HostKeeper(func(self *cajun.Self, s *keepv1.KeeperState) (*keeper, error) { return &keeper{self, s}, nil }),
		keepv1cajun.HostGuest(func(_ *cajun.Self, s *keepv1.GuestState) (*guest, error) { return &guest{s}, nil }),
	)
}

type keeper struct {
	self  *cajun.Self
	state *keepv1.KeeperState
}

func (k *keeper) Add(_ context.Context, r *keepv1.AddRequest) (*keepv1.AddResponse, error) {
	k.state.Sum += r.GetN()
	return &keepv1.AddResponse{Sum: k.state.Sum}, nil
}

// Tell sends a message that fails for good, one that is retried, and one that succeeds. One timer is due soon, and the
// other one in 50 years.
func (k *keeper) Tell(ctx context.Context, r *keepv1.AddRequest) (*keepv1.AddResponse, error) {
	me, friend := keepv1cajun.NewKeeperPid(k.self, k.self.Key()), keepv1cajun.NewKeeperPid(k.self, k.self.Key()+"-friend")
	stranger := keepv1cajun.NewKeeperPid(k.self, k.self.Key()+"-stranger")
	err := errors.Join(friend.Hopeless(ctx, r), friend.Later(ctx, r), stranger.Broken(ctx, r), me.Hopeless(ctx, r),
		cajun.Schedule(ctx, me.Later, &keepv1.AddRequest{N: 1000}, cajun.Timer{Name: "soon", After: time.Minute}),
		cajun.Schedule(ctx, me.Later, r, cajun.Timer{Name: "far", After: 50 * 365 * 24 * time.Hour, Every: time.Hour}))
	return &keepv1.AddResponse{Sum: k.state.Sum}, err
}

func (k *keeper) Move(ctx context.Context, r *keepv1.AddRequest) (*keepv1.AddResponse, error) {
	k.state.Sum -= r.GetN()
	if _, err := keepv1cajun.NewKeeperPid(k.self, k.self.Key()+"-target").Add(ctx, r); err != nil {
		return nil, err
	}
	return &keepv1.AddResponse{Sum: k.state.Sum}, nil
}

func (k *keeper) Get(context.Context, *keepv1.GetRequest) (*keepv1.KeeperState, error) {
	return k.state, nil
}

func (k *keeper) Later(_ context.Context, r *keepv1.AddRequest) error {
	k.state.Sum += r.GetN()
	k.state.Log = append(k.state.Log, fmt.Sprint("later ", r.GetN()))
	return nil
}

func (k *keeper) Broken(context.Context, *keepv1.AddRequest) error {
	return errors.New("broken on purpose")
}

func (k *keeper) Hopeless(context.Context, *keepv1.AddRequest) error {
	return errors.New("hopeless on purpose")
}

type guest struct{ state *keepv1.GuestState }

func (g *guest) Greet(_ context.Context, r *keepv1.GreetRequest) (*keepv1.GuestState, error) {
	g.state.Name = r.GetName()
	return g.state, nil
}

// Fill stores everything that actors can store, and returns when all messages were tried.
func Fill(ctx context.Context, node *cajun.Node) error {
	a := keepv1cajun.NewKeeperPid(node, "a")
	for i := range int64(10) {
		if _, err := keepv1cajun.NewKeeperPid(node, fmt.Sprint("many-", i)).Add(ctx, &keepv1.AddRequest{N: i}); err != nil {
			return err
		}
	}
	_, err := a.Add(cajun.WithIdempotencyKey(ctx, "order-1"), &keepv1.AddRequest{N: 7})
	if err == nil {
		_, err = a.Tell(ctx, &keepv1.AddRequest{N: 5})
	}
	if err == nil {
		_, err = keepv1cajun.NewGuestPid(node, "ann").Greet(ctx, &keepv1.GreetRequest{Name: "Ann"})
	}
	if err != nil {
		return err
	}
	// A message from outside is stored by its receiver.
	if err := keepv1cajun.NewKeeperPid(node, "pending").Broken(ctx, &keepv1.AddRequest{N: 9}); err != nil {
		return err
	}
	for {
		dead := 0
		for _, err := range node.DeadLetters(ctx, keepv1cajun.KeeperKind) {
			if err != nil {
				return err
			}
			dead++
		}
		if dead == 2 {
			return nil
		}
		select {
		case <-time.After(100 * time.Millisecond):
		case <-ctx.Done():
			return fmt.Errorf("%d dead letters, want 2: %w", dead, ctx.Err())
		}
	}
}
