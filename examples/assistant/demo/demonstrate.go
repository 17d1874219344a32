// Package demo demonstrates the assistant: it simulates users and a language model, kills nodes, and audits the answers and the budgets.
package demo

import (
	"context"
	"errors"
	"math/rand/v2"
	"os"
	"sync"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/examples/gen/assistant/v1/assistantv1cajun"
	"github.com/cajun-go/cajun/examples/internal/harness"
	"github.com/cajun-go/cajun/internal/sleep"
)

const askEvery = 100 * time.Millisecond

// Run runs the program, and returns its exit code.
func Run(args []string, start harness.StartNode) int {
	s, err := parse(args, os.Stdout)
	return harness.Main("assistant", err, func(ctx context.Context) error {
		if s.Name == "" {
			return demonstrate(ctx, s)
		}
		return s.Serve(ctx, func(ctx context.Context, cluster cajun.Option) (*cajun.Node, error) {
			if s.Previous {
				cluster = cajun.Options(cluster, cajun.WithProcessVersion(assistantv1cajun.ConversationPid.Ask, 1))
			}
			return start(ctx, cluster)
		})
	})
}

// demonstrate runs the example: the nodes, the users, the kills, the deployment, and the audit.
func demonstrate(ctx context.Context, s harness.Settings) error {
	began := time.Now()
	harness.Say("Starting %d nodes of cluster %s …", s.Nodes, s.Cluster)
	stopStore, err := s.Store.Open(ctx, "")
	if err != nil {
		return err
	}
	defer stopStore()
	nodes, err := s.StartNodes(ctx, "-"+harness.PreviousFlag)
	defer harness.Stop(nodes)
	if err != nil {
		return err
	}
	client, err := s.StartClient(ctx, "users")
	if err != nil {
		return err
	}
	defer client.Close()

	harness.Say("Asking questions for %v, while a node is killed every %v …", s.Duration, s.KillEvery)
	r, err := Audit(ctx, client, nodes, func(f *Faults) error {
		return s.KillInRounds(ctx, func(round int) (err error) {
			if s.IsMiddle(round) {
				f.Deployment, err = nodes.Deploy(ctx)
			}
			done, killErr := nodes[rand.IntN(len(nodes))].Kill()
			if done {
				f.Killed++
			}
			return errors.Join(err, killErr)
		})
	})
	if err != nil {
		return err
	}
	r.Elapsed = time.Since(began).Milliseconds()
	err = r.SetVerdict()
	err = errors.Join(r.print(os.Stdout, s.JSON), err)
	if s.Console != "" {
		harness.Say("The cluster runs until Ctrl-C. See http://%s, or: go run ./cmd/cajun processes Conversation -a %s", s.Console, s.Console)
		<-ctx.Done()
	}
	return err
}

// Faults records what has happened to the nodes.
type Faults struct {
	Killed     int
	Deployment harness.Deployment
}

// Audit asks questions until faults returns. Then it waits for their ends, and checks them.
func Audit(ctx context.Context, client *cajun.Node, nodes harness.Group, faults func(*Faults) error) (*Report, error) {
	var questions []*question
	var users sync.WaitGroup
	asking, enough := context.WithCancel(ctx)
	users.Go(func() {
		for all := scripts(); sleep.For(asking, askEvery); {
			q := &question{script: all[len(questions)%len(all)], number: len(questions)}
			questions = append(questions, q)
			users.Go(func() { q.ask(ctx, client) })
		}
	})
	var f Faults
	err := faults(&f)
	enough()
	users.Wait()
	if err := errors.Join(err, ctx.Err()); err != nil {
		return nil, err
	}
	e, err := collect(ctx, client, questions)
	if err != nil {
		return nil, err
	}
	e.deployment = f.Deployment
	return newReport(e, f.Killed, nodes), nil
}
