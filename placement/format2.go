package placement

import (
	"context"
	"fmt"
	"maps"
	"slices"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/state"
)

// This file has what only nodes of release v0.2.0 need.

// newerHostsOnly replaces HashName in the record of a kind whose actors have processes or unique fields. Nodes of releases before
// protocol 3 cannot load the former, and would not free the values of the latter. They refuse to host a kind with another hash
// function than theirs, and their error contains this text. They can still call the actors.
const newerHostsOnly = HashName + " and with processes or unique fields (this release of Cajun does not know them: use a newer one)"

// hashOf returns the name of the hash function of a kind.
func hashOf(k *statev1.Kind) string {
	if k.GetHash() == newerHostsOnly {
		return HashName
	}
	return k.GetHash()
}

// ExcludeOlderHosts records in both stores that nodes before protocol 3 must not host a kind. After an error, one of them may be
// written, and a retry is safe.
func ExcludeOlderHosts(ctx context.Context, store metadata.Store, space metadata.Space, records state.Store, identity string) error {
	for {
		known, guard, err := listKinds(ctx, store, space)
		if err != nil {
			return err
		}
		copied, version, err := loadKinds(ctx, records)
		switch {
		case err != nil:
			return err
		case known[identity] == nil || copied[identity] == nil:
			return fmt.Errorf("placement: the kind %q is not registered", identity)
		case known[identity].GetHash() != newerHostsOnly:
			known[identity].Hash = newerHostsOnly
			err = putKinds(ctx, store, space, guard, known, []string{identity})
		case copied[identity].GetHash() != newerHostsOnly:
			copied[identity].Hash = newerHostsOnly
			err = copyKinds(ctx, records, version, copied, []string{identity}, slices.Collect(maps.Keys(copied)))
		default:
			return nil
		}
		if err != nil { // a conflict is none
			return err
		}
	}
}
