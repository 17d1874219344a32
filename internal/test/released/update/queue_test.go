//go:build unix

package update

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/thorough"
	"github.com/cajun-go/cajun/metadata/embedetcd"
)

type (
	number = wrapperspb.Int64Value
	text   = wrapperspb.StringValue
)

// post is program/post.go after the method Put has got a queue.
type post struct {
	*library
	senders, boxes *cajun.Kind
	pass           *cajun.Method[*number, *number]
	put            *cajun.OneWay[*number]
	read           *cajun.Method[*number, *text]
	// sent lists the numbers that each sender has passed on, and last is the latest one.
	sent string
	last int64
}

// postKeys is the number of senders, and of boxes. Both versions get some of each.
const postKeys = 8

func newPost(l *library) *post {
	p := &post{library: l, senders: &cajun.Kind{Name: "update.v1.Sender", Shards: 8, Delivery: guarantee.ExactlyOnce},
		boxes: &cajun.Kind{Name: "update.v1.Box", Shards: 8, Delivery: guarantee.ExactlyOnce}}
	p.pass = cajun.NewMethod[*number, *number](p.senders, "Pass", cajun.MethodOptions{})
	p.put = cajun.NewOneWay[*number](p.boxes, "Put", cajun.MethodOptions{Queue: &cajun.QueueOptions{StrictOrder: true}})
	p.read = cajun.NewMethod[*number, *text](p.boxes, "Read", cajun.MethodOptions{})
	return p
}

func (p *post) host() cajun.Option {
	return cajun.Options(
		cajun.Host(p.senders, func(self *cajun.Self) (*cajun.Self, error) { return self, nil },
			cajun.Handle(p.pass, func(self *cajun.Self, ctx context.Context, n *number) (*number, error) {
				return n, p.put.Send(ctx, cajun.NewPid(self, p.boxes, self.Key()), n)
			})),
		cajun.HostWithState(p.boxes, func(_ *cajun.Self, list *text) (*text, error) { return list, nil },
			cajun.HandleOneWay(p.put, func(list *text, _ context.Context, n *number) error {
				list.Value += fmt.Sprint(n.GetValue(), " ")
				return nil
			}),
			cajun.Handle(p.read, func(list *text, _ context.Context, _ *number) (*text, error) {
				return wrapperspb.String(list.GetValue()), nil
			})))
}

// send lets each sender pass some more numbers on.
func (p *post) send(n int) {
	p.t.Helper()
	for range n {
		p.last++
		p.sent += fmt.Sprint(p.last, " ")
		for key := range postKeys {
			if _, err := p.pass.Call(p.t.Context(), cajun.NewPid(p.client, p.senders, fmt.Sprint(key)), wrapperspb.Int64(p.last)); err != nil {
				p.t.Fatal(err)
			}
		}
	}
}

// await waits until each box has all numbers in order.
func (p *post) await() {
	p.t.Helper()
	ctx, cancel := context.WithTimeout(p.t.Context(), patience)
	defer cancel()
	for key := 0; key < postKeys; {
		list, err := p.read.Call(ctx, cajun.NewPid(p.client, p.boxes, fmt.Sprint(key)), new(number))
		if list.GetValue() == p.sent {
			key++
		} else if err != nil || !strings.HasPrefix(p.sent, list.GetValue()) || !pause(ctx, 10*time.Millisecond) {
			p.t.Fatalf("box %d has %q, %v; want %q", key, list.GetValue(), err, p.sent)
		}
	}
}

// TestFirstQueue gives a method a queue in a rolling update, while actors of both versions send messages to it. Released nodes come back later.
func TestFirstQueue(t *testing.T) {
	t.Parallel()
	thorough.Only(t, "it compiles an earlier release")
	quiet := slog.New(slog.DiscardHandler)
	etcd, err := embedetcd.Start(t.Context(), t.TempDir(), embedetcd.WithLogger(quiet))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { etcd.Close() })
	p := newPost(&library{t: t, released: compile(t, withoutRows), address: etcd.Config().Endpoints[0],
		options: cajun.Options(cajunetcd.With(etcd.Config()), cajun.WithLogger(quiet))})
	old := p.startOld("-post", "Sender,Box")
	p.client = p.startNode(cajun.WithClientOnly())
	p.send(3)
	node := p.startNode(p.host())
	p.send(10)
	if err := node.Drain(t.Context()); err != nil { // there is a way back until the first element
		t.Fatal(err)
	}
	p.send(3)
	p.startNode(p.host())
	p.send(10)
	old.terminate()
	p.send(3)
	p.await()
	wantRefusal(t, "this release of Cajun does not know them", p.released, "-post", "Sender,Box", "-etcd", p.address)

	old = p.startOld("-post", "Sender") // its messages wait at their senders
	p.send(10)
	short, cancel := context.WithTimeout(t.Context(), time.Second)
	defer cancel()
	if err := p.put.Send(short, cajun.NewPid(p.client, p.boxes, "0"), new(number)); err == nil || !strings.Contains(err.Error(), "while node old runs v0.3.0") {
		t.Fatalf("beside the released node, a message returns %v", err)
	}
	old.terminate()
	p.await()
}
