package actor

import (
	"context"
	"errors"
	"fmt"

	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// uniqueFields tells a journal what it has to know about the unique fields of all kinds.
func (n *node) uniqueFields() journal.Unique {
	return journal.Unique{
		Admit: func(ctx context.Context, kind string) error {
			return n.excludeOlderHosts(ctx, kind, aUniqueValue).Err()
		},
		Field: func(kind, index string) string {
			if k := n.Kinds[kind]; k != nil {
				for _, x := range k.spec.Indexes {
					if x.Name == index {
						return x.Fields
					}
				}
			}
			return "value in field " + index
		},
	}
}

// claimAll stores a turn of the upkeep, which also claims the values of all unique fields. The earlier turns are
// stored first. The error names the other actor if two have the same value.
func (d *durable) claimAll(t journal.Delta) (err error) {
	n := d.activation.shard.node
	n.workers.Yield(d.activation)
	_ = d.participant.Settle() // the hand-over returns the error
	d.participant.Lock()
	d.journal.ClaimAll()
	d.participant.Unlock()
	t.Alone = true
	d.stageDelta(t, func(result error) { err = result })
	_ = d.participant.Settle()
	if err != nil {
		d.activation.retryBackground()
	}
	taken := new(journal.TakenError)
	if !errors.As(err, &taken) {
		return err
	}
	ctx, cancel := context.WithTimeout(d.activation.shard.ctx, loadTimeout)
	defer cancel()
	found, failure := n.State.Find(ctx, state.Range{Kind: taken.Kind, Index: taken.Entry.Index, From: state.Position{Value: taken.Entry.Value}, Limit: 1})
	if failure != nil || len(found) == 0 || found[0].Value != taken.Entry.Value {
		return taken
	}
	return fmt.Errorf("the actor %q has the same %s: change one of the two", found[0].Actor.Key, taken.Field)
}
