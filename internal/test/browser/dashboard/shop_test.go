//go:build slow

package dashboard

import (
	"context"
	"fmt"
	"math"
	"net/http"
	"net/http/httptest"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connecthttp"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/timestamppb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	"github.com/cajun-go/cajun/internal/test/support/adminfake"
)

// hostile is a key that runs a script in pages that insert it as HTML.
const hostile = `<img src=x onerror="document.title='hacked'">`

// shop is the invented cluster with more busy actors and with calls that vary.
type shop struct {
	*adminfake.Service
	address string

	mu sync.Mutex
	// down is the answer of the server to all requests for the API. missing is a node that does not answer.
	down    int
	missing string
	// blind hides all keys and states.
	blind bool
	// paused is set if timers and stored messages are paused until an operator resumes them.
	paused bool
	// lanes are those of the node shop-1.
	lanes []*adminv1.Lane
	// stalled is the background work that keeps failing.
	stalled []*adminv1.StalledWork
	// slowSteps are added to those of the cluster.
	slowSteps []*adminv1.SlowStep
	// key is the key of a busy actor.
	key   string
	calls map[string]uint64
	steps int
	// requests counts the requests of each method. Running has those without an answer, and most its highest value.
	requests, running, most map[string]int
}

// newShop serves the console of the invented cluster.
func newShop(t testing.TB) *shop {
	s := &shop{Service: adminfake.New(), key: "sofa-0418", calls: make(map[string]uint64), requests: make(map[string]int),
		running: make(map[string]int), most: make(map[string]int)}
	mux := http.NewServeMux()
	server := connect.NewServer()
	adminv1connect.RegisterAdminServiceHandler(server, s)
	adminv1connect.RegisterProcessServiceHandler(server, s)
	connecthttp.Mount(mux, server)
	outer := http.NewServeMux()
	outer.Handle("/", pageFiles(t))
	outer.Handle("/cajun.admin.v1.AdminService/", s.count(mux))
	outer.Handle("/cajun.admin.v1.ProcessService/", s.count(mux))
	site := httptest.NewServer(outer)
	t.Cleanup(site.Close)
	t.Cleanup(site.CloseClientConnections)
	s.address = site.URL
	return s
}

func (s *shop) count(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		method := path.Base(r.URL.Path)
		s.mu.Lock()
		down := s.down
		s.requests[method]++
		s.running[method]++
		s.most[method] = max(s.most[method], s.running[method])
		s.mu.Unlock()
		if down != 0 {
			http.Error(w, "down", down)
		} else {
			next.ServeHTTP(w, r)
		}
		s.mu.Lock()
		defer s.mu.Unlock()
		s.running[method]--
	})
}

// set changes the behaviour of the cluster.
func (s *shop) set(change func(*shop)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	change(s)
}

func (s *shop) ListFailingMessages(ctx context.Context, r *adminv1.ListFailingMessagesRequest) (*adminv1.ListFailingMessagesResponse, error) {
	reply, err := s.Service.ListFailingMessages(ctx, r)
	s.mu.Lock()
	defer s.mu.Unlock()
	reply.Stalled = s.stalled
	reply.SlowSteps = append(reply.SlowSteps, s.slowSteps...)
	return reply, err
}

func (s *shop) GetCluster(ctx context.Context, r *adminv1.GetClusterRequest) (*adminv1.GetClusterResponse, error) {
	reply, err := s.Service.GetCluster(ctx, r)
	s.mu.Lock()
	defer s.mu.Unlock()
	reply.Paused = s.paused && !slices.Contains(s.Changes(), "resume")
	reply.Kinds[1].Processes = []string{"Ship"}
	reply.Members[1].Load.Lanes = s.lanes
	for _, m := range reply.GetMembers() {
		if m.GetName() == s.missing {
			m.Load, reply.Missing = nil, []string{m.GetName()}
		}
	}
	return reply, err
}

func (s *shop) ListActors(ctx context.Context, r *adminv1.ListActorsRequest) (*adminv1.ListActorsResponse, error) {
	s.mu.Lock()
	blind := s.blind
	key := s.key
	s.mu.Unlock()
	reply, err := s.Service.ListActors(ctx, r)
	if err != nil || !r.GetBusy() {
		for _, a := range reply.GetActors() {
			if blind {
				a.Key = ""
			}
		}
		return reply, err
	}
	ago := func(d time.Duration) *timestamppb.Timestamp { return timestamppb.New(time.Now().Add(-d)) }
	for i, key := range []string{"lamp-1874", "vase-0032", key, "clock-5510", "chair-0907", "lamp-0021"} {
		wait := time.Duration(2100>>(2*i)) * time.Millisecond
		if !strings.HasPrefix(key, r.GetKeyPrefix()) {
			continue
		}
		reply.Actors = append(reply.Actors, &adminv1.Actor{Kind: adminfake.Auction, Key: key, Node: fmt.Sprint("shop-", i%3),
			Session: fmt.Sprint("session-shop-", i%3), Shard: uint32(9 * i), InMemory: true, Running: "Bid",
			RunningSince: ago(wait / 8), Queued: uint32(64 >> i), WaitingSince: ago(wait), Locked: i == 3})
	}
	if blind {
		for _, a := range reply.Actors {
			a.Key = ""
		}
	}
	return reply, nil
}

func (s *shop) GetActor(ctx context.Context, r *adminv1.GetActorRequest) (*adminv1.GetActorResponse, error) {
	reply, err := s.Service.GetActor(ctx, r)
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.blind {
		reply = proto.CloneOf(reply)
		reply.StateJson = ""
	}
	return reply, err
}

// share returns the part of the calls in the bucket with a limit.
func share(limit, median float64) float64 {
	distance := math.Log2(limit/median) / 1.3
	return 0.3 * math.Exp(-distance*distance/2)
}

// GetStatistics returns counters that rise by 5 seconds with each request, so that a test gets a long history quickly.
func (s *shop) GetStatistics(context.Context, *adminv1.GetStatisticsRequest) (*adminv1.GetStatisticsResponse, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.steps++
	now := time.Now().Add(time.Duration(s.steps) * 5 * time.Second)
	reply := &adminv1.GetStatisticsResponse{Time: timestamppb.New(now)}
	for i, m := range []struct {
		kind, method, code string
		rate, took, failed float64
	}{
		{adminfake.Account, "Get", "not_found", 900, 0.0002, 0.002},
		{adminfake.Account, "Transfer", "failed_precondition", 420, 0.004, 0.012},
		{adminfake.Account, "Refund", "unavailable", 12, 0.09, 0.15}, {adminfake.Auction, "Bid", "aborted", 260, 0.006, 0.02},
		{adminfake.Auction, "Get", "not_found", 640, 0.0002, 0},
		{adminfake.Auction, "Close", "deadline_exceeded", 3, 0.02, 0.01},
	} {
		x := float64(s.steps + 9*i)
		wave := 1 + 0.3*math.Sin(x/17) + 0.08*math.Sin(x*2.3) + 0.05*math.Sin(x*5.1)
		add := func(what string, n float64) uint64 {
			s.calls[m.kind+m.method+what] += uint64(n)
			return s.calls[m.kind+m.method+what]
		}
		n := 5 * m.rate * wave
		slow := math.Pow(math.Abs(math.Sin(x/23)), 8)
		took := &adminv1.Histogram{}
		waited := &adminv1.Histogram{}
		for j := range 18 {
			limit := 0.00005 * math.Pow(2, float64(j))
			if j < 17 {
				took.Limits, waited.Limits = append(took.Limits, limit), append(waited.Limits, limit)
			}
			took.Counts = append(took.Counts, add(fmt.Sprint("took", j), n*share(limit, m.took*(1+slow))))
			waited.Counts = append(waited.Counts, add(fmt.Sprint("waited", j), n*share(limit, 0.0001*wave*wave*(1+3*slow))))
		}
		calls := map[string]uint64{"ok": add("ok", n*(1-m.failed)), m.code: add(m.code, n*m.failed*(1+slow))}
		reply.Methods = append(reply.Methods, &adminv1.MethodStatistics{Node: fmt.Sprint("shop-", i%3), Kind: m.kind,
			Method: m.method, Calls: calls, Took: took, Waited: waited})
	}
	return reply, nil
}
