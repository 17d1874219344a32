//go:build slow

package cajunpg

import (
	"context"
	"log/slog"
	"testing"

	"github.com/cajun-go/cajun"
	greeterv1 "github.com/cajun-go/cajun/examples/gen/greeter/v1"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/metadata/memmeta"
)

// TestLostCommitLeavesMemory restarts the server without the latest commit. The node only reads, and its metadata show nothing.
// An actor without a state stays, unless it has stored a reply.
func TestLostCommitLeavesMemory(t *testing.T) {
	t.Parallel()
	server := pgtest.New(t, "fsync = off")
	k := newCounting()
	meta := memmeta.New()
	defer meta.Close()
	get := cajun.NewMethod[*greeterv1.GreetRequest, *greeterv1.GreetResponse](k.kind, "Get", cajun.MethodOptions{Immutable: true})
	read := func(c *counter, _ context.Context, _ *greeterv1.GreetRequest) (*greeterv1.GreetResponse, error) {
		return &greeterv1.GreetResponse{Greetings: c.state.AtMostOnce}, nil
	}
	spawn := func(_ *cajun.Self, s *greeterv1.GreeterState) (*counter, error) { return &counter{s}, nil }
	stateless := func(name string) counting {
		kind := &cajun.Kind{Name: name}
		return counting{kind, cajun.NewMethod[*greeterv1.GreetRequest, *greeterv1.GreetResponse](kind, "Add", cajun.MethodOptions{})}
	}
	plain := stateless("test.v1.Plain")
	once := stateless("test.v1.Once")
	spawnPlain := func(*cajun.Self) (*counter, error) { return &counter{new(greeterv1.GreeterState)}, nil }
	node, err := cajun.Start(pgtest.Deadline(t), cajun.WithMetadata(meta), State(server.Conn), cajun.WithLogger(slog.New(slog.DiscardHandler)),
		cajun.Host(plain.kind, spawnPlain, cajun.Handle(plain.add, (*counter).add)),
		cajun.Host(once.kind, spawnPlain, cajun.Handle(once.add, (*counter).add)),
		cajun.HostWithState(k.kind, spawn, cajun.Handle(k.add, (*counter).add), cajun.Handle(get, read)))
	if err != nil {
		t.Fatal(err)
	}
	defer node.Close()
	db := pgtest.Connect(t, server.Conn)
	plain.want(t, node, 1)
	keyed := func() uint64 {
		ctx := cajun.WithIdempotencyKey(pgtest.Deadline(t), "key")
		reply, _ := once.add.Call(ctx, cajun.NewPid(node, once.kind, "a"), &greeterv1.GreetRequest{})
		return reply.GetGreetings()
	}
	once.want(t, node, 1)
	if n := keyed(); n != 2 {
		t.Fatalf("the call with a key is number %d", n)
	}
	db.Do("delete from cajun.actors where kind = 'test.v1.Once'; delete from cajun.actor_rows where kind = 'test.v1.Once'")
	k.want(t, node, 1)
	db.Do("create table replicated as select * from cajun.actors where key = 'a'")
	k.want(t, node, 2)
	db.Do("update cajun.actors a set version = r.version, record = r.record from replicated r where a.key = 'a'")
	server.Kill()
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
	pgtest.Until(t, "a read shows what the server has", func() bool {
		reply, _ := get.Call(pgtest.Deadline(t), cajun.NewPid(node, k.kind, "a"), &greeterv1.GreetRequest{})
		return reply.GetGreetings() == 1
	})
	k.want(t, node, 2)
	pgtest.Until(t, "the lost reply has left the memory", func() bool { return keyed() == 1 })
	plain.want(t, node, 2)
}
