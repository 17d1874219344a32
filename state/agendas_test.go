package state_test

import (
	"context"
	"fmt"
	"slices"
	"testing"

	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// keysByShard is a store with the sorted keys of actors that have agendas.
type keysByShard struct {
	keys [][]string
}

func (s keysByShard) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{AgendaShards: s.agendaShards, Agenda: s.agenda, WithoutAgendaQueries: true})
}

func (s keysByShard) agendaShards(_ context.Context, _ string, from uint32, limit int, _ statetest.AgendaShardsFunc) (found []uint32, err error) {
	for n := int(from); n < len(s.keys) && len(found) < limit; n++ {
		if len(s.keys[n]) > 0 {
			found = append(found, uint32(n))
		}
	}
	return found, nil
}

func (s keysByShard) agenda(_ context.Context, id state.Shard, after string, limit int, _ statetest.AgendaFunc) (page []state.Entry, err error) {
	for _, key := range s.keys[id.Number] {
		if key > after && len(page) < limit {
			page = append(page, state.Entry{Key: key})
		}
	}
	return page, nil
}

// TestAgendas checks that the list is complete over several pages of shards and of actors, from each position.
func TestAgendas(t *testing.T) {
	s := keysByShard{keys: make([][]string, 2500)}
	var all []state.Actor
	for n := range s.keys {
		for k := range map[int]int{0: 1, 7: 2000, 1200: 1000, 2499: 3}[n] + n%2 {
			key := fmt.Sprintf("%04d", k)
			s.keys[n] = append(s.keys[n], key)
			all = append(all, state.Actor{Shard: state.Shard{Kind: "k", Number: uint32(n)}, Key: key})
		}
	}
	for i := -1; i < len(all); i += 97 {
		after := state.Actor{}
		if i >= 0 {
			after = all[i]
		}
		var found []state.Actor
		err := state.Agendas(t.Context(), s.wrap(memstate.New()), "k", after, func(a state.Actor, _ state.Agenda) bool {
			found = append(found, a)
			return true
		})
		if err != nil || !slices.Equal(found, all[i+1:]) {
			t.Fatalf("after %v the list has %d actors and error %v, want %d", after, len(found), err, len(all)-i-1)
		}
	}
}
