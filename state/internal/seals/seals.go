// Package seals divides the seals of one call among the transactions of a store.
package seals

import (
	"cmp"

	"github.com/cajun-go/cajun/state"
)

// InGroups implements state.Store.Seal. It calls send with groups of up to size valid seals, and send returns the result
// of each. No group has a shard twice, because databases accept each key only once per request. If refusal is not nil,
// it is the result of all seals.
func InGroups(seals []state.Seal, size int, refusal error, send func(group []state.Seal) []error) []error {
	errs := make([]error, len(seals))
	var group []state.Seal
	positions := make(map[state.Shard]int) // of the seals in the group
	flush := func() {
		if len(group) > 0 {
			for n, err := range send(group) {
				errs[positions[group[n].Shard]] = err
			}
		}
		group = nil
		clear(positions)
	}
	for i, seal := range seals {
		errs[i] = cmp.Or(refusal, seal.Check())
		if errs[i] != nil {
			continue
		}
		if _, twice := positions[seal.Shard]; twice || len(group) == size {
			flush()
		}
		group, positions[seal.Shard] = append(group, seal), i
	}
	flush()
	return errs
}
