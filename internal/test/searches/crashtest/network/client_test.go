//go:build slow && linux

package network

import (
	"context"
	"encoding/json"
	"fmt"
	"sync"
	"time"

	"github.com/cajun-go/cajun"
	greeterv1 "github.com/cajun-go/cajun/examples/gen/greeter/v1"
	"github.com/cajun-go/cajun/examples/gen/greeter/v1/greeterv1cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/searches/crashtest/internal/process"
)

const (
	// actors is the number of actors that the client calls.
	actors = 24
	// callPause is the pause between two calls of one actor.
	callPause = 50 * time.Millisecond
	// callTimeout is longer than a fault, so that EXACTLY_ONCE calls succeed after it.
	callTimeout = time.Minute
)

// record contains the results of the calls to one actor.
type record struct {
	Key string
	// Node is the node that answered last. Owner is the node that answered last when the current
	// measurement began.
	Node, Owner string
	// Gap is the longest time without a successful call since then.
	Gap time.Duration
	// Acknowledged counts the calls that took effect, and Unknown the calls that may have taken
	// effect.
	Acknowledged, Unknown uint64
	// Errors contains the texts of the first errors.
	Errors []string

	last time.Time
}

// view is the client's answer to its parent.
type view struct {
	Leader  string // name of the leading node
	Members []string
	Actors  []record
}

// client calls actors continuously, and measures the time without an answer for each actor.
type client struct {
	node    *cajun.Node
	mu      sync.Mutex
	records []record
}

// clientMain runs the client. It answers "measure" and "view" with a view, and "audit" with the
// violations that it finds.
func clientMain() int {
	out := &process.Speaker{}
	var s nodeSettings
	if err := process.Settings(&s); err != nil {
		out.Say("failed %v", err)
		return 1
	}
	node, err := cajun.Start(context.Background(), s.options(), cajun.WithClientOnly())
	if err != nil {
		out.Say("failed %v", err)
		return 1
	}
	defer node.Close()
	c := &client{node: node, records: make([]record, actors)}
	ctx, stop := context.WithCancel(context.Background())
	var work sync.WaitGroup
	for i := range c.records {
		c.records[i] = record{Key: fmt.Sprint("actor-", i), last: time.Now()}
		work.Go(func() { c.load(ctx, &c.records[i]) })
	}
	out.Say("ready %s", node.ID())
	answer(out, func(question string) string {
		if question == "audit" {
			stop()
			work.Wait()
			return c.audit()
		}
		return c.view(question == "measure")
	})
	stop()
	work.Wait()
	return 0
}

// load calls one actor continuously.
func (c *client) load(ctx context.Context, r *record) {
	pause := time.NewTicker(callPause)
	defer pause.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-pause.C:
		}
		call, cancel := context.WithTimeout(cajun.WithLevel(context.Background(), guarantee.ExactlyOnce), callTimeout)
		reply, err := greeterv1cajun.NewGreeterPid(c.node, r.Key).Greet(call, &greeterv1.GreetRequest{})
		cancel()
		c.mu.Lock()
		if err == nil {
			now := time.Now()
			r.Acknowledged++
			r.Gap = max(r.Gap, now.Sub(r.last))
			r.Node = reply.GetNode()
			r.last = now
		} else {
			if cajun.OutcomeOf(err) == guarantee.MaybeExecuted {
				r.Unknown++
			}
			if len(r.Errors) < 3 {
				r.Errors = append(r.Errors, err.Error())
			}
		}
		c.mu.Unlock()
	}
}

// view returns the results of the client. If measure is true, it starts a new measurement.
func (c *client) view(measure bool) string {
	cluster := c.node.Cluster()
	v := view{Actors: make([]record, len(c.records))}
	for _, m := range cluster.Members {
		v.Members = append(v.Members, m.Name)
		if m.Session == cluster.Leader {
			v.Leader = m.Name
		}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	now := time.Now()
	for i := range c.records {
		r := &c.records[i]
		if measure {
			r.Owner = r.Node
			r.Gap = 0
			r.last = now
			r.Errors = nil
		}
		v.Actors[i] = *r
		v.Actors[i].Gap = max(r.Gap, now.Sub(r.last))
	}
	text, err := json.Marshal(v)
	if err != nil {
		return err.Error()
	}
	return string(text)
}

// audit compares the counters of the actors with the results of the calls.
func (c *client) audit() string {
	text := ""
	for _, r := range c.records {
		ctx, cancel := context.WithTimeout(cajun.WithLevel(context.Background(), guarantee.AtLeastOnce), callTimeout)
		reply, err := greeterv1cajun.NewGreeterPid(c.node, r.Key).Tally(ctx, &greeterv1.TallyRequest{})
		cancel()
		if n := reply.GetExactlyOnce(); err != nil || n < r.Acknowledged || n > r.Acknowledged+r.Unknown {
			text += fmt.Sprintf("%s counts %d, with %d acknowledged and %d unknown: %v; ", r.Key, n, r.Acknowledged, r.Unknown, err)
		}
	}
	return text
}
