package tpcc

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"time"
)

// Recovery is how long a cluster has needed until its homes were together and even again.
type Recovery struct {
	// AfterJoin counts from the start of the new process.
	AfterKill, AfterJoin time.Duration
}

// Kill kills a random node with SIGKILL and starts a new one, several times, each after so many transactions. It ends with the audit.
// The terminals are on a client node, so that they outlive the kills. No transaction may fail, and each must be stored once.
func Kill(ctx context.Context, server string, of Case, kills int, transactions int64) (all []Recovery, err error) {
	c, err := startCluster(ctx, server, of)
	defer c.close(ctx)
	if err != nil {
		return nil, err
	}
	var acknowledged tally
	err = c.asClient(ctx, func(s system) error {
		for range kills {
			r, done, err := c.killUnderLoad(ctx, s.(actors), of.Terminals, transactions)
			if err != nil {
				return err
			}
			acknowledged.add(done)
			all = append(all, r)
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	return all, c.audit(ctx, acknowledged)
}

func (c *cluster) killUnderLoad(ctx context.Context, client actors, terminals int, transactions int64) (r Recovery, done tally, err error) {
	var warehouses []int32
	for w := range c.Scale.Warehouses {
		warehouses = append(warehouses, w+1)
	}
	var begun atomic.Int64
	var isOver atomic.Bool
	due := make(chan struct{})
	ended := make(chan struct{})
	var failure error
	go func() {
		defer close(ended)
		done, failure = drive(ctx, client, c.Scale, warehouses, terminals, func() bool {
			if begun.Add(1) == transactions {
				close(due)
			}
			return isOver.Load()
		})
	}()
	select {
	case <-due:
		r, err = c.replace(ctx, client, rand.IntN(len(c.processes)))
	case <-ended:
	}
	isOver.Store(true)
	<-ended
	return r, done, errors.Join(err, failure)
}

// replace kills a worker, and starts a new one when the others have taken its homes.
func (c *cluster) replace(ctx context.Context, client actors, i int) (r Recovery, err error) {
	killed := time.Now()
	c.processes[i].kill()
	c.processes = slices.Delete(c.processes, i, i+1)
	if err := c.settle(ctx, client); err != nil {
		return r, err
	}
	started := time.Now()
	p, err := startProcess(ctx, c.settings)
	if err != nil {
		return r, err
	}
	c.processes = append(c.processes, p)
	err = c.settle(ctx, client)
	return Recovery{AfterKill: started.Sub(killed), AfterJoin: time.Since(started)}, err
}
