package etcdclient

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/sleep"
)

const (
	// askEvery is the pause between two health checks of a member, while any member may have a fault.
	askEvery = 250 * time.Millisecond
	// calmPause is the pause between two health checks while all members answer. The members are
	// checked in turn, so their number does not matter. A node renews its lease more often.
	calmPause = 1500 * time.Millisecond
	// suspectAfter is the time after which a missing answer is a reason to check all members.
	suspectAfter = 250 * time.Millisecond
	// askTimeout is the timeout of a health check.
	askTimeout = 5 * time.Second
	// The client avoids a member that has not answered a health check for minSilence, and for slower
	// times the latency of another member. The second condition protects members that are slow
	// because they are busy. Closed connections would add to their load.
	minSilence = 1250 * time.Millisecond
	slower     = 10
	// maxMissed is the number of health checks that another member must have answered in the
	// meantime. This prevents false alarms after a pause of this process, when all members seem to
	// have been silent.
	maxMissed = 3
)

// errAvoided is the error of a connection to an avoided member.
var errAvoided = errors.New("this etcd member does not answer, and others do")

// members monitors the etcd members of one client. The client avoids members that do not answer
// while others do. Such members may be disconnected from the majority, stopped, or busy with a
// defragmentation.
//
// By itself, the client sends requests to all connected members in turn, and a member that is
// disconnected from the majority stays connected. So members checks each member regularly, over
// connections of its own, and more often as soon as a request or a check gets no answer. When a
// member stops answering, members closes the client's connection to it, which ends the requests that
// wait there. It refuses new connections until the member answers again. While no member answers, it
// changes nothing.
type members struct {
	log    *slog.Logger
	dialer net.Dialer
	cancel context.CancelFunc
	asking sync.WaitGroup
	known  chan struct{} // closed when every member has answered or is avoided

	mu    sync.Mutex
	all   []*member
	alarm time.Time // when the client last suspected that a member has a fault
}

// member is one endpoint. The mutex members.mu guards the fields below client.
type member struct {
	address string
	wake    sleep.Bell       // ends the pause before the next health check
	client  *clientv3.Client // for health checks
	// asked is the time of the first health check without an answer, or zero.
	asked time.Time
	// missed counts the health checks that each other member has answered since asked.
	missed map[*member]int
	// last is the time of the latest health check with an answer, or zero.
	last    time.Time
	avoided bool
	conn    net.Conn // the client's latest connection
}

// newMembers starts the health checks for the members of cfg. It returns nil if there is only one
// member.
func newMembers(cfg clientv3.Config, log *slog.Logger) (*members, error) {
	if len(cfg.Endpoints) < 2 || strings.HasPrefix(cfg.Endpoints[0], "unix") {
		return nil, nil
	}
	ctx, cancel := context.WithCancel(context.Background())
	m := &members{log: log, cancel: cancel, known: make(chan struct{}), alarm: time.Now()}
	for _, endpoint := range cfg.Endpoints {
		own := anonymous(cfg)
		own.Endpoints = []string{endpoint}
		own.Logger = zap.NewNop()
		own.LogConfig = nil // the client would log every failed health check
		own.DialOptions = append([]grpc.DialOption{grpc.WithContextDialer(m.connect)}, cfg.DialOptions...)
		client, err := clientv3.New(own)
		if err != nil {
			m.close()
			return nil, err
		}
		m.all = append(m.all, &member{address: address(endpoint), wake: sleep.NewBell(), client: client,
			missed: make(map[*member]int)})
	}
	for _, one := range m.all {
		m.asking.Go(func() { m.ask(ctx, one) })
	}
	return m, nil
}

// close ends the health checks. It does nothing if m is nil.
func (m *members) close() {
	if m == nil {
		return
	}
	m.cancel()
	m.asking.Wait()
	for _, one := range m.all {
		one.client.Close()
	}
}

// address returns the address that the etcd client dials for an endpoint.
func address(endpoint string) string {
	if u, err := url.Parse(endpoint); err == nil && (u.Scheme == "http" || u.Scheme == "https") {
		return u.Host
	}
	return endpoint
}

func (m *members) connect(ctx context.Context, address string) (net.Conn, error) {
	return m.dialer.DialContext(ctx, "tcp", address)
}

// dial connects the client to a member, unless the client avoids it.
func (m *members) dial(ctx context.Context, address string) (net.Conn, error) {
	one := m.find(address)
	if one == nil { // the endpoints of the client have changed
		return m.connect(ctx, address)
	}
	if m.avoids(one) {
		return nil, fmt.Errorf("%s: %w", address, errAvoided)
	}
	conn, err := m.connect(ctx, address)
	if err != nil {
		return nil, err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if one.avoided {
		conn.Close()
		return nil, fmt.Errorf("%s: %w", address, errAvoided)
	}
	one.conn = conn
	return conn, nil
}

func (m *members) find(address string) *member {
	for _, one := range m.all {
		if one.address == address {
			return one
		}
	}
	return nil
}

func (m *members) avoids(one *member) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return one.avoided
}

// ask checks a member regularly until ctx ends.
func (m *members) ask(ctx context.Context, one *member) {
	pause := time.NewTimer(0)
	defer pause.Stop()
	var asked time.Time
	for {
		select {
		case <-pause.C:
		case <-one.wake:
			pause.Reset(askEvery - time.Since(asked))
			continue
		case <-ctx.Done():
			return
		}
		var avoided bool
		asked, avoided = m.asks(one)
		attempt, cancel := context.WithTimeout(ctx, askTimeout)
		suspicion := time.AfterFunc(suspectAfter, m.suspect)
		if avoided {
			suspicion.Stop()
		}
		err := ask(attempt, one.client)
		suspicion.Stop()
		cancel()
		if answered(err) && rpctypes.ErrorDesc(err) != rpctypes.ErrorDesc(rpctypes.ErrGRPCNotSupportedForLearner) {
			m.answered(one, asked)
		}
		pause.Reset(m.pause(one))
	}
}

// asks records the begin of a health check. It returns the time, and whether the client avoids the
// member.
func (m *members) asks(one *member) (now time.Time, avoided bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	now = time.Now()
	if one.asked.IsZero() {
		one.asked = now
	}
	return now, one.avoided
}

// answered records the answer to a health check, and updates which members the client avoids.
func (m *members) answered(one *member, asked time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	defer m.noteKnown()
	now := time.Now()
	clear(one.missed)
	one.asked, one.last = time.Time{}, asked
	if one.avoided {
		one.avoided = false
		m.log.Info("an etcd member answers again", "address", one.address)
	}
	for _, other := range m.all {
		if other.avoided || other.asked.IsZero() {
			continue
		}
		other.missed[one]++
		patience := max(minSilence, slower*now.Sub(asked))
		if other.missed[one] < maxMissed || (!other.last.IsZero() && now.Sub(other.asked) < patience) {
			continue
		}
		other.avoided = true
		m.log.Warn("an etcd member does not answer, while others do: requests avoid it", "address", other.address)
		if other.conn != nil {
			other.conn.Close()
			other.conn = nil
		}
	}
}

// pause returns the time until the next health check of a member.
func (m *members) pause(one *member) time.Duration {
	m.mu.Lock()
	defer m.mu.Unlock()
	if one.avoided || !m.calm() {
		return askEvery
	}
	turn := calmPause * time.Duration(1+slices.Index(m.all, one))
	round := calmPause * time.Duration(len(m.all))
	return round - (time.Since(m.alarm)-turn+round)%round
}

// calm reports whether all members that the client uses have answered since the latest alarm. The
// caller holds m.mu.
func (m *members) calm() bool {
	invariant.Held(&m.mu)
	return !slices.ContainsFunc(m.all, func(one *member) bool { return !one.avoided && one.last.Before(m.alarm) })
}

// suspect checks all members soon, because one of them may have a fault.
func (m *members) suspect() {
	m.mu.Lock()
	defer m.mu.Unlock()
	if !m.calm() {
		return // the members are checked often already
	}
	m.alarm = time.Now()
	for _, one := range m.all {
		one.wake.Ring()
	}
}

// noteKnown closes m.known when all members have answered or are avoided. The caller holds m.mu.
func (m *members) noteKnown() {
	invariant.Held(&m.mu)

	for _, one := range m.all {
		if one.last.IsZero() && !one.avoided {
			return
		}
	}
	select {
	case <-m.known:
	default:
		close(m.known)
	}
}

// wait waits until every member has answered or is avoided, or until ctx ends. It does nothing if m
// is nil.
func (m *members) wait(ctx context.Context) {
	if m == nil {
		return
	}
	select {
	case <-m.known:
	case <-ctx.Done():
	}
}

// reachable returns connections to the members that answer, by their address. If m is nil, it returns
// the connection of the client.
func (m *members) reachable(client *clientv3.Client) map[string]*grpc.ClientConn {
	if m == nil {
		return map[string]*grpc.ClientConn{client.Endpoints()[0]: client.ActiveConnection()}
	}
	conns := make(map[string]*grpc.ClientConn)
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, one := range m.all {
		if !one.avoided {
			conns[one.address] = one.client.ActiveConnection()
		}
	}
	return conns
}
