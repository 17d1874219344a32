package engine

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/cluster/drop"
	"github.com/cajun-go/cajun/internal/cluster/storedwork"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/actor"
)

// This file registers the kinds of a node, and finds out under which names their data is stored.

// hostKinds fills n.hosted and n.declared.
func (n *Parts) hostKinds(ctx context.Context) error {
	if err := n.refuseMovedKinds(ctx); err != nil {
		return err
	}
	identities, err := n.registerKinds(ctx)
	if err != nil {
		return err
	}
	var earlier map[string]declared.Lineage
	err = n.withStepTimeout(ctx, func(ctx context.Context) (err error) {
		earlier, err = repeatFor(ctx, n, func(ctx context.Context) (map[string]declared.Lineage, error) {
			return n.earlierPrograms(ctx, identities)
		})
		return err
	})
	if err != nil {
		return err
	}
	n.declared = make(map[string]map[declared.Part]*statev1.StateSchema)
	for i, identity := range identities {
		host := n.host(n.config.Hosts[i])
		n.declared[identity] = actor.Declare(host).Schemas(n.withRunning(earlier[identity], identity))
		n.hosted[identity] = actor.NewHosted(host, identity, n.declared[identity][declared.Service].GetService())
	}
	return nil
}

// withRunning adds the service of the oldest host to a lineage. That is the program beside which this one has to work. It need not be the latest
// one, which may have been stopped again.
func (n *Parts) withRunning(h declared.Lineage, identity string) declared.Lineage {
	for m := range n.view.Snapshot().All() {
		if m.Hosts(identity) {
			running := &statev1.StateSchema{Service: declared.OfMember(m.Services[identity], m.Kinds[identity])}
			return declared.Lineage{declared.Service: append(slices.Clip(h[declared.Service]), running)}
		}
	}
	return h
}

// registerKinds registers the kinds that this node hosts in the cluster, and returns their identities. It drops empty kinds that are in the way.
func (n *Parts) registerKinds(ctx context.Context) (identities []string, err error) {
	var specs []placement.KindSpec
	rounds := 1
	for _, h := range n.config.Hosts {
		specs = append(specs, placement.KindSpec{Names: append([]string{h.Kind.Name}, h.Kind.Aliases...), Shards: h.Kind.ShardCount(), Home: h.Kind.Home})
		rounds += 1 + len(h.Kind.Aliases)
	}
	register := func(ctx context.Context) ([]string, error) {
		return placement.Register(ctx, n.config.Metadata, n.space, n.config.State, specs)
	}
	for range rounds {
		err = n.withStepTimeout(ctx, func(ctx context.Context) (err error) {
			identities, err = repeatFor(ctx, n, register)
			return err
		})
		obstacle := new(placement.InTheWayError)
		if !errors.As(err, &obstacle) || n.config.State == nil {
			break
		}
		if failure := n.dropAnEmptyKind(ctx, obstacle.Kinds); errors.As(failure, new(*drop.RefusedError)) {
			return nil, fmt.Errorf("%w\n%w", err, failure)
		} else if failure != nil { // another node may have dropped it meanwhile
			err = fmt.Errorf("%w\n%w", err, failure)
		}
	}
	return identities, err
}

// dropAnEmptyKind drops the first of some kinds that has no actors and no hosts. The error has the reason for each.
func (n *Parts) dropAnEmptyKind(ctx context.Context, identities []string) error {
	var refusals []error
	for _, identity := range identities {
		err := n.withStepTimeout(ctx, n.dropping(identity).CheckEmpty)
		if err == nil {
			n.awaitEndOfHosts(ctx, []storedwork.Target{{Kind: identity, Part: declared.Whole}})
			err = n.withStepTimeout(ctx, n.dropping(identity).DropIfEmpty)
		}
		if err == nil {
			n.logger.Info("the start has dropped an empty actor type, because this program needs its name", "kind", identity)
		}
		if !errors.As(err, new(*drop.RefusedError)) {
			return err
		}
		refusals = append(refusals, err)
	}
	return errors.Join(refusals...)
}

func (n *Parts) dropping(identity string) drop.Kind {
	return drop.Kind{Identity: identity, Metadata: n.config.Metadata, Space: n.space, State: n.config.State, View: n.view}
}

// earlierPrograms returns the services of earlier programs for the hosted kinds.
func (n *Parts) earlierPrograms(ctx context.Context, identities []string) (map[string]declared.Lineage, error) {
	if n.config.State == nil {
		return nil, nil
	}
	services, err := declared.LoadServices(ctx, n.config.State, identities)
	if err != nil {
		return nil, err
	}
	return n.adoptPublished(ctx, identities, declared.ByKind(services))
}

// placedKinds returns the hosted kinds for package placement.
func (n *Parts) placedKinds() (kinds []placement.HostedKind) {
	for _, identity := range slices.Sorted(maps.Keys(n.hosted)) {
		kinds = append(kinds, placement.HostedKind{Identity: identity, Shards: n.hosted[identity].Spec().ShardCount()})
	}
	return kinds
}
