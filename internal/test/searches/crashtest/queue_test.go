//go:build slow && unix

package crashtest

import (
	"context"
	"os"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/searches/crashtest/internal/process"
)

type number = wrapperspb.Int64Value

// An importer adds up the numbers in its queue. One of them ends its node.
var (
	importers  = &cajun.Kind{Name: "crash.v1.Importer", Delivery: guarantee.ExactlyOnce, Shards: 4}
	importOne  = cajun.NewOneWay[*number](importers, "Import", cajun.MethodOptions{Retry: once.Retry, Queue: new(cajun.QueueOptions)})
	importMany = cajun.NewMethod[*number, *number](importers, "Fill", cajun.MethodOptions{})
)

type importerPid struct{ cajun.Pid }

func (p importerPid) Import(ctx context.Context, n *number) error {
	return importOne.Send(ctx, p.Pid, n)
}

const backlog, poisoned = 2000, 700

type importer struct {
	*cajun.Self
	sum *number
}

func hostImporters(hosts bool) cajun.Option {
	if !hosts {
		return cajun.Options()
	}
	return cajun.HostWithState(importers, func(self *cajun.Self, sum *number) (importer, error) { return importer{self, sum}, nil },
		cajun.HandleOneWay(importOne, func(i importer, _ context.Context, n *number) error {
			if n.GetValue() == poisoned {
				os.Exit(3)
			}
			i.sum.Value += n.GetValue()
			return nil
		}),
		// It adds the hundred numbers up to its request, and returns the sum so far.
		cajun.Handle(importMany, func(i importer, ctx context.Context, last *number) (_ *number, err error) {
			for n := max(last.GetValue()-99, 1); n <= last.GetValue() && err == nil; n++ {
				err = importOne.Send(ctx, cajun.NewPid(i, importers, i.Key()), wrapperspb.Int64(n))
			}
			return wrapperspb.Int64(i.sum.GetValue()), err
		}))
}

// TestPoisonInBacklog checks that only the element becomes a dead letter which ends its nodes, and that each other one counts once.
func TestPoisonInBacklog(t *testing.T) {
	t.Parallel()
	c := start(t, 1, usualTTL) // this node hosts no importers
	c.hasQueues = true
	c.add()
	c.add()
	ctx := t.Context()
	pid := cajun.NewPid(c.caller, importers, "i")
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	queue := cajun.QueueOf(importerPid{pid}.Import)
	must(queue.Pause(ctx))
	for last := int64(100); last <= backlog; last += 100 {
		_, err := importMany.Call(ctx, pid, wrapperspb.Int64(last))
		must(err)
	}
	resumed := make(chan error, 1) // the node may end before it answers
	go func() { resumed <- queue.Resume(ctx) }()
	crashes := 0
	began := time.Now()
	c.eventually("the queue is empty", func() bool {
		for i, node := range c.nodes {
			select {
			case <-node.Ended():
				crashes++
				c.nodes[i] = process.Launch(t, roleNode, nodeName(i), c.settings(i))
			default:
			}
		}
		short, cancel := context.WithTimeout(ctx, glance(began))
		defer cancel()
		status, err := queue.Status(short)
		return err == nil && status.Length == 0
	})
	must(<-resumed)
	sum, err := importMany.Call(ctx, pid, new(number))
	must(err)
	if sum.GetValue() != backlog*(backlog+1)/2-poisoned || crashes < 4 || crashes > 8 {
		t.Errorf("after %d crashes, the sum is %d", crashes, sum.GetValue())
	}
	var letters []cajun.DeadLetter
	for letter, err := range c.caller.DeadLetters(ctx, importers.Name) {
		must(err)
		letters = append(letters, letter)
	}
	if len(letters) != 1 || !strings.Contains(letters[0].Reason, "its node crashed") {
		t.Errorf("the dead letters: %+v", letters)
	}
}
