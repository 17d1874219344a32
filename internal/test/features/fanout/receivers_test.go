package fanout

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/gen/crowd/v1/crowdv1cajun"
)

func leave(key string) function {
	return func(ctx context.Context, s *stage) error { return s.Tickets.Delete(ctx, key) }
}

// TestRowsChangedAfterSendAll changes rows in the transaction of a SendAll. Ann and bob have tickets before, and only they get the message.
func TestRowsChangedAfterSendAll(t *testing.T) {
	deleteRange := func(ctx context.Context, s *stage) error { return s.Tickets.From("a").DeleteAll(ctx) }
	for name, change := range map[string]function{
		"single rows":    steps(leave("ann"), join("bob"), join("cay"), leave("dan")),
		"back and forth": steps(leave("ann"), join("ann"), leave("bob"), join("bob"), leave("bob"), join("cay"), leave("cay"), join("dan"), join("dan")),
		"deleted range":  steps(deleteRange, join("ann"), leave("bob"), join("cay"), leave("dan")),
		"deleted actor":  steps(leave("ann"), join("cay"), func(ctx context.Context, s *stage) error { return s.self.Delete(ctx) }),
	} {
		send := steps(join("bob"), post(note(1)))
		for way, f := range map[string]function{
			"same call":  call("room", send, change),
			"later call": steps(call("room", send), call("room", change)),
			"undone call": steps(call("room", send), func(ctx context.Context, s *stage) error {
				_ = call("other", call("room", change), has(-1))(ctx, s)
				return nil
			}),
			"next owner": steps(call("room", tell("eve", rest(1000)), send), call("room", change)),
		} {
			onNodes(t, name+"/"+way, func(_ *testing.T, c *crowd) {
				c.run("room", join("ann"))
				c.run("root", f)
				if way == "next owner" {
					owner := c.Owner(crowdv1cajun.NewStagePid(c.Client(), "room"))
					c.Kill(owner)
					c.Restart(owner)
					pass(30 * time.Second)
				}
				pass(time.Second)
				for key, digit := range map[string]int64{"ann": 1, "bob": 1, "cay": 0, "dan": 0} {
					c.run(key, has(digit))
				}
			})
		}
	}
}

func TestTooManyRowsChangedAfterSendAll(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		err := start(t, 1).try("room", steps(post(), func(ctx context.Context, s *stage) (err error) {
			for i := 0; i < 200 && err == nil; i++ {
				err = join(fmt.Sprintf("%0400d", i))(ctx, s)
			}
			return err
		}))
		if err == nil || !strings.Contains(err.Error(), "before SendAll") {
			t.Errorf("got %v", err)
		}
	})
}

// TestFullReceiver has a receiver whose queue is full. An ordinary message has waited for it for long.
func TestFullReceiver(t *testing.T) {
	all := func(digit int64) function {
		return func(ctx context.Context, s *stage) error {
			return cajun.SendAll(ctx, crowdv1cajun.StagePid.Work, s.crowd.request(note(digit)), cajun.Keys{"ann", "bob"})
		}
	}
	onNodes(t, "", func(_ *testing.T, c *crowd) {
		resume := c.pauseQueue("ann")
		c.run("room", steps(work("ann", note(1)), work("ann", note(2))))
		pass(30 * time.Second)
		c.run("room", steps(all(3), work("ann", note(4)), all(5), work("ann", note(6))))
		pass(50 * time.Millisecond)
		c.run("bob", has(35))
		resume()
		c.run("ann", has(123456))
	})
}

// TestOperatorEndsSendAll ends one that is in its first page, and one that waits behind it.
func TestOperatorEndsSendAll(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := start(t, 2)
		last := fanKey(twoPages - 1)
		c.sell("a", twoPages)
		g := c.hold(fanKey(0), 1)
		admin := extend.Engine(c.Node(0)).Admin()
		c.run("a", steps(singToAll, singToAll, func(ctx context.Context, s *stage) error {
			return errors.Join(s.sing(ctx, cajun.Keys{last}), crowdv1cajun.NewFanPid(s.self, last).Hear(ctx, s.next()))
		}))
		<-g.reached
		shown, err := admin.GetActor(t.Context(), &adminv1.GetActorRequest{Kind: crowdv1cajun.StageKind, Key: "a"})
		if err != nil {
			t.Fatal(err)
		}
		discard := func(id uint64, want uint32) {
			r, err := admin.DiscardDeadLetters(t.Context(), &adminv1.DiscardDeadLettersRequest{
				Selection: &adminv1.DeadLetterSelection{Kind: crowdv1cajun.StageKind, Key: "a", Id: id}})
			if err != nil || r.GetDiscarded() != want {
				t.Fatalf("the ID %d has ended %v, want %d: %v", id, r, want, err)
			}
		}
		discard(0, 0)
		for _, m := range shown.GetSent()[:2] {
			discard(m.GetId(), 1)
			discard(m.GetId(), 0)
		}
		close(g.opened)
		pass(time.Second)
		c.want(fanKey(0), 1)
		c.want(last, 3, 4)
	})
}
