package query

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"time"

	"google.golang.org/protobuf/proto"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/index"
	"github.com/cajun-go/cajun/runtime/dispatch"
	"github.com/cajun-go/cajun/state"
)

// askTimeout bounds the answer of one node. Then the next node is asked.
const askTimeout = 5 * time.Second

// IndexBuildingError is the error of a query whose index does not contain all actors yet. An index is built in the
// background after it was added to a kind that already has data. Try again later.
type IndexBuildingError struct {
	// Kind is the name of the kind. Index contains the indexed fields, or is empty for the list of all actors.
	Kind, Index string
	// Done is the number of shards whose actors are in the index. Total is the number of all shards.
	Done, Total int
}

func (e *IndexBuildingError) Error() string {
	name := "the list of the stored actors of " + e.Kind
	if e.Index != "" {
		name = fmt.Sprintf("the index over %s of %s", e.Index, e.Kind)
	}
	return fmt.Sprintf("%s is being built: %d of %d shards are complete; try again later", name, e.Done, e.Total)
}

// search is a question about a range of an index.
type search struct {
	*dispatch.Dispatcher
	part state.Range
	// building is set if the index does not contain all actors. Then the question has no answer.
	building *adminv1.IndexProgress
	// leave gives up the search's place among the node's running work. It is nil for the question of another node.
	leave func()
}

// A searchFunc answers a search.
type searchFunc func(context.Context, *search) *rpc.Failure

// runSearch answers a question with the node's state store, or else with the help of another node. It sets r.Kind and r.Index.
// It is no method, so that a Query does not lead to the Dispatcher. See "Compile time" in docs/architecture.md.
// The answer contains every change that was acknowledged before the call, and in a handler all earlier turns of its actor.
// Without a timeout, that of calls applies.
func runSearch(ctx context.Context, q Query, r state.Range, timeout time.Duration, here, elsewhere searchFunc) error {
	d, identity, err := dispatch.ResolveKind(ctx, q.caller, q.kind)
	if err != nil {
		return err
	}
	if !q.hasBegun {
		if fail := actor.BeginQuery(ctx, q.kind.Name, identity); fail != nil {
			return fail.Err()
		}
	}
	r.Kind = identity
	r.Index = q.index.Name
	limited, cancel := context.WithTimeout(ctx, cmp.Or(timeout, d.CallTimeout))
	defer cancel()
	leave, fail := d.Actors.AdmitQuery(limited, dispatch.ClientOf(ctx, timeout))
	defer leave()
	if fail != nil {
		return rpc.CallerError(ctx, time.Time{}, fail.Err())
	}
	s := &search{Dispatcher: d, part: r, leave: leave}
	if d.State == nil {
		here = elsewhere
	}
	fail = here(limited, s)
	if s.building != nil {
		building := &IndexBuildingError{Kind: q.kind.Name, Index: q.index.Fields, Done: int(s.building.GetDone()), Total: int(s.building.GetShards())}
		fail = rpc.Unavailable("%v", building).WithCause(building)
	}
	return rpc.CallerError(ctx, time.Time{}, fail.Err())
}

// whileComplete runs read with the range, see refresh.Refresher.While. It sets s.building if the index does not contain all actors.
func (s *search) whileComplete(ctx context.Context, read func(part state.Range, isComplete func() bool) error) *rpc.Failure {
	if s.State == nil {
		return rpc.FailedPrecondition("node %s has no state store to look for actors in", s.Node)
	}
	if home, isOne := index.HomeIn(s.part); isOne {
		if kind, _ := s.Table.Kind(s.part.Kind); kind.Home != "" {
			s.part.Shard = new(kind.ShardOf(home))
		}
	}
	complete, done, shards, err := s.Indexes.While(ctx, s.part.Kind, s.part.Index,
		func(witness *state.Witness, isComplete func() bool) error {
			part := s.part
			part.Witness = witness
			return read(part, isComplete)
		})
	if err != nil {
		return rpc.Unavailable("the state store cannot list the actors of %s: %v", s.part.Kind, err).WithCause(err)
	}
	if !complete {
		s.building = &adminv1.IndexProgress{Done: uint32(done), Shards: uint32(shards)}
	}
	return nil
}

// askAny asks one node after the other, and returns the first one that answers. It begins with the nodes that host the kind,
// because they have a state store if the kind has a state.
func (s *search) askAny(ctx context.Context, question, answer proto.Message) (*member.Member, *rpc.Failure) {
	var hosts, others []*member.Member
	for m := range s.View.Snapshot().All() {
		switch {
		case m.Session == s.Session.ID() || m.ClientOnly:
		case m.Hosts(s.part.Kind):
			hosts = append(hosts, m)
		default:
			others = append(others, m)
		}
	}
	latest := rpc.FailedPrecondition("node %s has no state store to look for actors in, and cluster %q has no other node "+
		"that could: start one, or use WithState", s.Node, s.Cluster)
	for _, to := range append(hosts, others...) {
		latest = s.ask(ctx, to, question, answer)
		if latest == nil {
			return to, nil
		}
	}
	return nil, latest
}

func (s *search) ask(ctx context.Context, to *member.Member, question, answer proto.Message) *rpc.Failure {
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	return s.Ask(ctx, to, question, answer)
}

// encode returns the range for another node.
func (s *search) encode() *adminv1.FindActors {
	r := s.part
	return &adminv1.FindActors{
		Kind: r.Kind, Index: r.Index, FromValue: []byte(r.From.Value), FromKey: r.From.Key,
		ToValue: []byte(r.To.Value), ToKey: r.To.Key, Descending: r.Descending, Limit: uint32(min(r.Limit, math.MaxInt32)),
	}
}

// decodeSearch returns the search of another node.
func decodeSearch(d *dispatch.Dispatcher, r *adminv1.FindActors) *search {
	return &search{Dispatcher: d, part: state.Range{
		Kind: r.GetKind(), Index: r.GetIndex(), From: state.Position{Value: string(r.GetFromValue()), Key: r.GetFromKey()},
		To:         state.Position{Value: string(r.GetToValue()), Key: r.GetToKey()},
		Descending: r.GetDescending(), Limit: int(r.GetLimit()),
	}}
}

func encodeFound(f entry) *adminv1.FoundActor {
	return &adminv1.FoundActor{Value: []byte(f.Value), Shard: f.Actor.Shard.Number, Key: f.Actor.Key, State: f.State}
}

func (s *search) decodeFound(f *adminv1.FoundActor) entry {
	actor := state.Actor{Shard: state.Shard{Kind: s.part.Kind, Number: f.GetShard()}, Key: f.GetKey()}
	return entry{state.Found{Value: string(f.GetValue()), Actor: actor}, f.GetState()}
}

// entry is an entry of an index. Query.readEntries adds the encoded state of its actor.
type entry struct {
	state.Found
	State []byte
}
