// Package adminfake serves the API for operators with the data of an invented cluster. Tests of its clients use it.
package adminfake

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connecthttp"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/known/durationpb"
	"google.golang.org/protobuf/types/known/timestamppb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/admin/processview"
)

// The kinds of the invented cluster.
const (
	Account = "bank.v1.Account"
	Auction = "shop.v1.Auction"
)

// Service implements the API. The cluster has three nodes. One of them cannot reach another one. One actor is stuck.
type Service struct {
	adminv1connect.UnimplementedAdminServiceHandler
	adminv1connect.UnimplementedHomeServiceHandler
	adminv1connect.UnimplementedProcessServiceHandler
	began time.Time

	mu sync.Mutex
	// Dead are the dead letters. Resend and discard remove them.
	dead []*adminv1.DeadLetter
	// paused are the names of paused timers.
	paused []string
	// changes are the requests that have changed something, as "verb what".
	changes []string
}

// New returns the service of a cluster that has run for an hour.
func New() *Service {
	s := &Service{began: time.Now().Add(-time.Hour)}
	for i := range uint64(3) {
		s.dead = append(s.dead, &adminv1.DeadLetter{
			Kind: Account, Key: fmt.Sprintf("acc-%d", i), Id: 7 + i, ToKind: Auction, ToKey: "lamp", Method: "Refund",
			Error: "the payment provider answers 503", Attempts: 12, Since: s.at(10 * time.Minute),
			NextAttempt: s.at(61 * time.Minute), MaybeExecuted: i == 2,
			Request: &adminv1.ProcessValue{Json: fmt.Sprintf(`{"order":"o-%d","cents":"%d"}`, 81+i, 1200*(i+1)), Size: 9},
		})
	}
	return s
}

// Handler serves the API over Connect.
func (s *Service) Handler() http.Handler {
	mux := http.NewServeMux()
	server := connect.NewServer()
	adminv1connect.RegisterAdminServiceHandler(server, s)
	adminv1connect.RegisterProcessServiceHandler(server, s)
	connecthttp.Mount(mux, server)
	return mux
}

// Changes returns the requests that have changed something, such as "passivate bank.v1.Account/acc-1".
func (s *Service) Changes() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.changes)
}

func (s *Service) change(format string, args ...any) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.changes = append(s.changes, fmt.Sprintf(format, args...))
}

// at returns a time after the start of the cluster.
func (s *Service) at(d time.Duration) *timestamppb.Timestamp { return timestamppb.New(s.began.Add(d)) }

var nodes = []string{"shop-0", "shop-1", "shop-2"}

// GetCluster implements the API.
func (s *Service) GetCluster(_ context.Context, r *adminv1.GetClusterRequest) (*adminv1.GetClusterResponse, error) {
	c := &adminv1.GetClusterResponse{Name: "shop", AnsweredBy: nodes[0], GuardsChanges: true}
	for i, name := range nodes {
		m := &adminv1.Member{Session: "session-" + name, Name: name, Address: fmt.Sprintf("10.0.0.%d:7000", i+1),
			Version: "0.4.0", State: adminv1.MemberState_MEMBER_STATE_ACTIVE, Leader: i == 0,
			Load: &adminv1.NodeLoad{Started: s.at(0), Shards: 42, Actors: uint64(12_000 + 100*i), Running: uint64(i),
				Queued: uint64(4 * i), LeaseLeft: durationpb.New(4 * time.Second), HeapBytes: 200 << 20, Goroutines: 180}}
		m.Load.BusiestHomes = busiestHomes(i)
		if i == 1 {
			m.Gateway = "10.0.0.2:8080"
			m.Load.Unreachable = []*adminv1.UnreachablePeer{{Session: "session-shop-2", Name: "shop-2",
				Since: s.at(59 * time.Minute), Error: "dial tcp 10.0.0.3:7000: i/o timeout"}}
		}
		c.Members = append(c.Members, m)
	}
	for _, kind := range []string{Account, Auction} {
		c.Kinds = append(c.Kinds, &adminv1.Kind{Name: kind, Shards: 64, Owned: 63, Actors: 18_150, HasProcesses: kind == Auction,
			Methods: []string{"Get", "Refund", "Transfer"}})
		for n := range uint32(63) {
			shard := &adminv1.Shard{Kind: kind, Number: n, Owner: "session-" + nodes[n%3], Epoch: 3}
			if n == 5 {
				shard.Target = "session-" + nodes[1]
				shard.ServesCalls = new(false)
			}
			if r.GetWithShards() || shard.Target != "" {
				c.Shards = append(c.Shards, shard)
			}
		}
	}
	return c, nil
}

// ListIndexes implements the API. An index is being built, and one actor fails.
func (s *Service) ListIndexes(context.Context, *adminv1.ListIndexesRequest) (*adminv1.ListIndexesResponse, error) {
	return &adminv1.ListIndexesResponse{Kinds: []*adminv1.KindIndexes{
		{Kind: Account, Complete: []string{"*", "2:bytes"}, Refreshed: true,
			Pass: &adminv1.ActorPass{Activates: true, Began: s.at(0), Ended: s.at(20 * time.Minute),
				Done: 64, Shards: 64, Checked: 120_000, Stored: 118_200}},
		{Kind: Auction, Complete: []string{"*"}, Incomplete: []string{"3:bytes"}, Pass: &adminv1.ActorPass{
			Began: s.at(58 * time.Minute), Done: 48, Shards: 64, Checked: 9_000, Stored: 9_000,
			Failed: []*adminv1.FailedShard{{Number: 7, Actors: 1, Key: "lamp", Error: "the record cannot be read"}}}},
	}}, nil
}

// RefreshActors implements the API.
func (s *Service) RefreshActors(_ context.Context, r *adminv1.RefreshActorsRequest) (
	*adminv1.RefreshActorsResponse, error,
) {
	s.change("refresh %s", r.GetKind())
	return &adminv1.RefreshActorsResponse{Started: true}, nil
}

// ResumeCluster implements the API.
func (s *Service) ResumeCluster(context.Context, *adminv1.ResumeClusterRequest) (*adminv1.ResumeClusterResponse, error) {
	s.change("resume")
	return &adminv1.ResumeClusterResponse{WasPaused: true}, nil
}

// actor returns the actor with a number. The third one is stuck.
func (s *Service) actor(kind string, i int) *adminv1.Actor {
	a := &adminv1.Actor{Kind: kind, Key: fmt.Sprintf("acc-%03d", i), Node: nodes[i%3], Session: "session-" + nodes[i%3],
		Shard: uint32(i % 64), InMemory: i < 200}
	if i == 3 {
		a.Running, a.RunningSince = "Transfer", timestamppb.New(time.Now().Add(-40*time.Second))
		a.Queued, a.WaitingSince = 17, timestamppb.New(time.Now().Add(-39*time.Second))
		a.Blocks = 12
		a.BlocksSince = a.WaitingSince
		a.LastError = &adminv1.ActorError{Method: "Transfer", Text: "not enough money", Time: s.at(30 * time.Minute)}
	}
	return a
}

// ListActors implements the API.
func (s *Service) ListActors(_ context.Context, r *adminv1.ListActorsRequest) (*adminv1.ListActorsResponse, error) {
	if r.GetKind() != "" && r.GetKind() != Account && r.GetKind() != Auction {
		return nil, connect.Errorf(connect.CodeNotFound, "no node of cluster shop has ever hosted the kind %s", r.GetKind())
	}
	list := new(adminv1.ListActorsResponse)
	size := int(r.GetPageSize())
	if size == 0 {
		size = 100
	}
	for i := range 250 {
		a := s.actor(Account, i)
		switch {
		case r.GetBusy() && a.GetQueued() == 0, a.GetKey() <= r.GetPageToken(),
			!strings.HasPrefix(a.GetKey(), r.GetKeyPrefix()),
			r.GetNode() != "" && r.GetNode() != a.GetNode(), r.GetKind() == Auction:
			continue
		case len(list.Actors) == size:
			list.NextPageToken = list.Actors[size-1].GetKey()
			return list, nil
		}
		list.Actors = append(list.Actors, a)
	}
	return list, nil
}

// GetActor implements the API.
func (s *Service) GetActor(_ context.Context, r *adminv1.GetActorRequest) (*adminv1.GetActorResponse, error) {
	a := s.actor(r.GetKind(), 3)
	a.Key = r.GetKey()
	s.mu.Lock()
	dead := slices.Clone(s.dead[:min(1, len(s.dead))])
	s.mu.Unlock()
	reply := &adminv1.GetActorResponse{Actor: a, StateJson: `{"balance":"120","owner":"Ada"}`, Version: 42,
		Timers: s.timers(r.GetKind(), r.GetKey()), DeadLetters: dead, RememberedCalls: 3,
		Received: []*adminv1.StoredMessage{{Kind: r.GetKind(), Key: r.GetKey(), Method: "Deposit"}},
		Sent:     []*adminv1.StoredMessage{{Kind: Auction, Key: "lamp", Method: "Refund", Attempts: 2, Error: "unavailable"}}}
	for i := range 5 {
		call := &adminv1.RecentCall{Method: "Transfer",
			Began:  timestamppb.New(time.Now().Add(-time.Duration(i) * time.Minute)),
			Waited: durationpb.New(2 * time.Millisecond), Took: durationpb.New(7 * time.Millisecond), Code: "ok",
			Caller: nodes[i%3], CallId: fmt.Sprint("call-", i)}
		if i == 3 {
			call.Code = "failed_precondition"
			call.Error = "not enough money"
		}
		reply.RecentCalls = append(reply.RecentCalls, call)
	}
	reply.Processes = s.processes()
	return reply, nil
}

func (s *Service) processes() []*adminv1.Process {
	charge := &adminv1.ProcessStep{Name: "charge", Began: s.at(-50 * time.Hour), Ended: s.at(-50 * time.Hour)}
	all := []*adminv1.Process{
		{Number: 3, Method: "Fulfil", Started: s.at(-70 * time.Hour), Ended: s.at(-60 * time.Hour), Status: adminv1.Process_STATUS_ENDED,
			Steps: []*adminv1.ProcessStep{{Name: "charge", Began: s.at(-70 * time.Hour), Ended: s.at(-69 * time.Hour), Error: "declined"}}},
		{Id: 4, Method: "Fulfil", Started: s.at(-50 * time.Hour), Status: adminv1.Process_STATUS_WAITING, CanSkipWait: true, Steps: []*adminv1.ProcessStep{charge,
			{Name: "refund decision", Began: s.at(-49 * time.Hour), Due: s.at(600 * time.Hour), Type: adminv1.ProcessStep_TYPE_WAIT}}},
		{Id: 5, Method: "Remind", Started: s.at(-time.Hour), Status: adminv1.Process_STATUS_FAILING, Attempts: 7,
			Error: "mail: the server is away", NextRun: s.at(2 * time.Hour)},
		{Id: 6, Method: "Fulfil", Started: s.at(-time.Minute), Status: adminv1.Process_STATUS_QUEUED},
	}
	for _, p := range all {
		p.Number = max(p.GetNumber(), p.GetId())
		for _, step := range p.GetSteps() {
			step.Status = processview.StatusOf(step, p)
		}
	}
	return all
}

// ChangeProcess implements the API.
func (s *Service) ChangeProcess(_ context.Context, r *adminv1.ChangeProcessRequest) (*adminv1.ChangeProcessResponse, error) {
	verb := strings.ToLower(strings.TrimPrefix(r.GetChange().String(), "PROCESS_CHANGE_"))
	s.change("%s %s/%s/%d", verb, r.GetKind(), r.GetKey(), r.GetId())
	return &adminv1.ChangeProcessResponse{Found: true}, nil
}

func (s *Service) timers(kind, key string) []*adminv1.Timer {
	s.mu.Lock()
	defer s.mu.Unlock()
	day := durationpb.New(24 * time.Hour)
	return []*adminv1.Timer{
		{Kind: kind, Key: key, Name: "interest", Method: "AddInterest", Due: s.at(24*time.Hour + 30*time.Minute), Interval: day,
			Paused: slices.Contains(s.paused, "interest")},
		{Kind: kind, Key: key, Name: "statement", Method: "SendStatement", Due: s.at(10 * time.Hour), Interval: day,
			Calendar: "0 2 * * MON-FRI Europe/Berlin", Paused: slices.Contains(s.paused, "statement")},
	}
}

// ChangeTimer implements the API.
func (s *Service) ChangeTimer(_ context.Context, r *adminv1.ChangeTimerRequest) (*adminv1.ChangeTimerResponse, error) {
	if r.GetName() != "interest" && r.GetName() != "statement" {
		return new(adminv1.ChangeTimerResponse), nil
	}
	verb := strings.ToLower(strings.TrimPrefix(r.GetChange().String(), "TIMER_CHANGE_"))
	s.change("%s %s/%s/%s", verb, r.GetKind(), r.GetKey(), r.GetName())
	s.mu.Lock()
	defer s.mu.Unlock()
	switch verb {
	case "pause":
		s.paused = append(s.paused, r.GetName())
	case "resume":
		s.paused = slices.DeleteFunc(s.paused, func(name string) bool { return name == r.GetName() })
	}
	return &adminv1.ChangeTimerResponse{Found: true}, nil
}

// ListTimers implements the API.
func (s *Service) ListTimers(_ context.Context, r *adminv1.ListTimersRequest) (*adminv1.ListTimersResponse, error) {
	timers := slices.DeleteFunc(s.timers(r.GetKind(), "acc-001"), func(t *adminv1.Timer) bool { return r.GetPaused() && !t.GetPaused() })
	return &adminv1.ListTimersResponse{Timers: timers}, nil
}

// ListDeadLetters implements the API.
func (s *Service) ListDeadLetters(context.Context, *adminv1.ListDeadLettersRequest) (
	*adminv1.ListDeadLettersResponse, error,
) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return &adminv1.ListDeadLettersResponse{DeadLetters: slices.Clone(s.dead), Listed: timestamppb.Now()}, nil
}

// ListFailingMessages implements the API.
func (s *Service) ListFailingMessages(context.Context, *adminv1.ListFailingMessagesRequest) (
	*adminv1.ListFailingMessagesResponse, error,
) {
	now := time.Now()
	return &adminv1.ListFailingMessagesResponse{Messages: []*adminv1.FailingMessages{{Kind: Account, Key: "acc-007",
		Method: "SendReceipt", Count: 1, Attempts: 3, Error: "the mail server answers 421",
		Since: timestamppb.New(now.Add(-20 * time.Second)), NextAttempt: timestamppb.New(now.Add(5 * time.Second)),
		Node: nodes[1]}}, SlowSteps: []*adminv1.SlowStep{{Kind: Account, Key: "acc-008", Method: "Fulfil", Step: "charge",
		Since: timestamppb.New(now.Add(-5 * time.Minute)), Node: nodes[2]}}}, nil
}

// remove removes the selected dead letters.
func (s *Service) remove(verb string, sel *adminv1.DeadLetterSelection) (n uint32) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.dead = slices.DeleteFunc(s.dead, func(l *adminv1.DeadLetter) bool {
		fits := (sel.GetKind() == "" || sel.GetKind() == l.GetKind()) && (sel.GetKey() == "" || sel.GetKey() == l.GetKey()) &&
			(sel.GetId() == 0 || sel.GetId() == l.GetId()) && (sel.GetMethod() == "" || sel.GetMethod() == l.GetMethod())
		if fits {
			n++
			s.changes = append(s.changes, fmt.Sprintf("%s %s/%s/%d", verb, l.GetKind(), l.GetKey(), l.GetId()))
		}
		return fits
	})
	return n
}

// ResendDeadLetters implements the API.
func (s *Service) ResendDeadLetters(_ context.Context, r *adminv1.ResendDeadLettersRequest) (
	*adminv1.ResendDeadLettersResponse, error,
) {
	return &adminv1.ResendDeadLettersResponse{Resent: s.remove("resend", r.GetSelection())}, nil
}

// DiscardDeadLetters implements the API.
func (s *Service) DiscardDeadLetters(_ context.Context, r *adminv1.DiscardDeadLettersRequest) (
	*adminv1.DiscardDeadLettersResponse, error,
) {
	return &adminv1.DiscardDeadLettersResponse{Discarded: s.remove("discard", r.GetSelection())}, nil
}

// PassivateActor implements the API.
func (s *Service) PassivateActor(_ context.Context, r *adminv1.PassivateActorRequest) (
	*adminv1.PassivateActorResponse, error,
) {
	s.change("passivate %s/%s", r.GetKind(), r.GetKey())
	return &adminv1.PassivateActorResponse{WasInMemory: true}, nil
}

// GetStateSchemas implements the API. Only accounts have a state.
func (s *Service) GetStateSchemas(_ context.Context, r *adminv1.GetStateSchemasRequest) (
	*adminv1.GetStateSchemasResponse, error,
) {
	switch r.GetKind() {
	case Account:
		encoded, err := proto.Marshal(&statev1.StateSchema{Messages: []*statev1.SchemaMessage{{
			Name: "bank.v1.AccountState", Fields: []*statev1.SchemaField{{Number: 1, Name: "cents",
				Type: uint32(protoreflect.Int64Kind), Cardinality: statev1.SchemaCardinality_SCHEMA_CARDINALITY_SINGULAR}},
		}}})
		return &adminv1.GetStateSchemasResponse{Schemas: [][]byte{encoded}}, err
	case Auction:
		return new(adminv1.GetStateSchemasResponse), nil
	}
	return nil, connect.Errorf(connect.CodeNotFound, "no node of cluster shop has ever hosted the kind %s", r.GetKind())
}

// ResetStateSchemas implements the API.
func (s *Service) ResetStateSchemas(_ context.Context, r *adminv1.ResetStateSchemasRequest) (
	*adminv1.ResetStateSchemasResponse, error,
) {
	s.change("reset-schema %s", r.GetKind())
	return &adminv1.ResetStateSchemasResponse{WasKnown: r.GetKind() == Account}, nil
}

// DeleteActor implements the API. An actor that was deleted is not found again.
func (s *Service) DeleteActor(_ context.Context, r *adminv1.DeleteActorRequest) (*adminv1.DeleteActorResponse, error) {
	change := fmt.Sprintf("delete %s/%s", r.GetKind(), r.GetKey())
	found := !slices.Contains(s.Changes(), change)
	s.change("%s", change)
	return &adminv1.DeleteActorResponse{Found: &found}, nil
}

// DrainNode implements the API.
func (s *Service) DrainNode(_ context.Context, r *adminv1.DrainNodeRequest) (*adminv1.DrainNodeResponse, error) {
	if !slices.Contains(nodes, strings.TrimPrefix(r.GetNode(), "session-")) {
		return nil, connect.Errorf(connect.CodeNotFound, "the cluster has no node %q", r.GetNode())
	}
	change := "drain " + r.GetNode()
	others := uint32(len(nodes) - 1)
	drains := slices.Contains(s.Changes(), change)
	s.change("%s", change)
	return &adminv1.DrainNodeResponse{WasDraining: &drains, OtherHosts: &others}, nil
}

// GetStatistics implements the API. The counters rise with the time.
func (s *Service) GetStatistics(context.Context, *adminv1.GetStatisticsRequest) (
	*adminv1.GetStatisticsResponse, error,
) {
	reply := &adminv1.GetStatisticsResponse{Time: timestamppb.Now()}
	for i, node := range nodes {
		for j, method := range []string{"Get", "Refund", "Transfer"} {
			calls := uint64(time.Since(s.began).Seconds() * float64(50*(i+1)*(3-j)))
			reply.Methods = append(reply.Methods, &adminv1.MethodStatistics{Node: node, Kind: Account, Method: method,
				Calls:  map[string]uint64{"ok": calls * 99 / 100, "failed_precondition": calls / 100},
				Waited: histogram(calls, 0.0005), Took: histogram(calls, 0.002*float64(j+1))})
		}
	}
	return reply, nil
}

// histogram returns a histogram whose median is near the middle.
func histogram(n uint64, middle float64) *adminv1.Histogram {
	h := &adminv1.Histogram{SumSeconds: float64(n) * middle}
	for _, f := range []float64{0.25, 0.5, 1, 2, 4, 8} {
		h.Limits = append(h.Limits, f*middle)
	}
	for _, share := range []uint64{10, 20, 30, 20, 15, 4, 1} {
		h.Counts = append(h.Counts, n*share/100)
	}
	return h
}

// WatchEvents implements the API. A new event follows each second.
func (s *Service) WatchEvents(
	ctx context.Context, r *adminv1.WatchEventsRequest, stream adminv1connect.AdminServiceWatchEventsServerStream,
) error {
	all := []*adminv1.Event{
		{Type: adminv1.EventType_EVENT_TYPE_MEMBER_JOINED, Node: nodes[0], Text: "shop-2 has joined the cluster"},
		{Type: adminv1.EventType_EVENT_TYPE_SHARD_MOVED, Node: nodes[2], Text: "shard 5 moved from shop-0 to shop-2",
			Kind: Account, Shard: 5},
		{Type: adminv1.EventType_EVENT_TYPE_PANIC, Node: nodes[1], Text: "the handler of Transfer panicked", Kind: Account,
			Key: "acc-003", Detail: "runtime error: index out of range [3] with length 3"},
	}
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	for i := 0; ; i++ {
		e := all[i%len(all)]
		event := &adminv1.Event{Type: e.GetType(), Node: e.GetNode(), Text: e.GetText(), Detail: e.GetDetail(),
			Kind: e.GetKind(), Key: e.GetKey(),
			Shard: e.GetShard(), Time: timestamppb.Now()}
		if i >= int(r.GetHistory()) {
			if r.GetHistoryOnly() {
				return nil
			}
			select {
			case <-tick.C:
			case <-ctx.Done():
				return nil
			}
		}
		if err := stream.Send(&adminv1.WatchEventsResponse{Event: event}); err != nil {
			return err
		}
	}
}
