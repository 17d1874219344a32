//go:build slow

package kafkalink

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/cajun-go/cajun/internal/testserver"
	"github.com/cajun-go/cajun/link"
)

// maxOwnStall is the time for the links to work again after Kafka has recovered from a crash. A node repeats a dial once per
// second, and pauses for half a second after a failed one.
const maxOwnStall = 4 * time.Second

// maxOrderlyPause is shorter than each stall after a crash.
const maxOrderlyPause = 7 * time.Second

// testCrash kills one of three brokers while nodes send to each other, and another node starts. It logs how long Kafka and the links
// need to recover, and starts the broker again.
func testCrash(t *testing.T, c testserver.KafkaCluster, id int) {
	others := slices.Delete(c.Addresses(), id, id+1)
	admin := connectAdmin(t, broker{brokers: others})
	await(t, "all replicas", func() bool { return admin.hasBrokers(t, len(c)) })
	nodes := startRing(t, c.Addresses(), 6)
	await(t, "frames before the crash", func() bool { return nodes.passed(time.Now().Add(-time.Second)) })

	c[id].Kill()
	killed := time.Now()
	var starting sync.WaitGroup
	defer starting.Wait()
	for i := range len(c) { // Kafka puts most of these topics on the dead broker, too.
		starting.Go(func() {
			late, err := broker{brokers: c.Addresses()}.Connect(t.Context(), fmt.Sprintf("late-%d-%d", id, i), ignored{})
			if err != nil {
				t.Errorf("a node does not start: %v", err)
				return
			}
			t.Logf("a node has started after %.1f s", time.Since(killed).Seconds())
			_ = late.Close()
		})
	}
	await(t, "Kafka to remove the broker", func() bool { return admin.hasBrokers(t, len(c)-1) })
	removed := time.Since(killed)
	nodes.awaitTopics(t, others)
	recovered := time.Now()
	await(t, "frames after the crash", func() bool { return nodes.passed(recovered) })
	own := time.Since(recovered)
	t.Logf("Kafka has removed the broker after %.1f s, all topics work after %.1f s, and all links %.1f s later",
		removed.Seconds(), recovered.Sub(killed).Seconds(), own.Seconds())
	for _, m := range nodes {
		if m.refused.Load() > killed.UnixNano() {
			t.Errorf("%s has taken a living node for dead", m.session)
		}
	}
	if own > maxOwnStall {
		t.Errorf("the links need more than %v", maxOwnStall)
	}
	if err := c[id].Start(); err != nil {
		t.Fatal(err)
	}
}

// testOrderlyStop stops one of three brokers with SIGTERM while nodes send to each other. Streams may end, because Kafka can lose
// the last messages of a leader.
func testOrderlyStop(t *testing.T, c testserver.KafkaCluster) {
	admin := connectAdmin(t, broker{brokers: c.Addresses()[1:]})
	await(t, "all replicas", func() bool { return admin.hasBrokers(t, len(c)) })
	nodes := startRing(t, c.Addresses(), 6)
	await(t, "frames before the stop", func() bool { return nodes.passed(time.Now().Add(-time.Second)) })
	for _, m := range nodes {
		m.pause.Store(0)
	}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	if err := c[0].Terminate(ctx); err != nil {
		t.Fatal(err)
	}
	stopped := time.Now()
	await(t, "frames after the stop", func() bool { return nodes.passed(stopped) })
	var longest time.Duration
	for _, m := range nodes {
		longest = max(longest, time.Duration(m.pause.Load()))
	}
	t.Logf("the longest pause of a link was %.1f s", longest.Seconds())
	if longest > maxOrderlyPause {
		t.Errorf("a link has paused for more than %v", maxOrderlyPause)
	}
}

// hasBrokers reports whether the cluster has this number of brokers, and exactly their replicas are in sync.
func (a admin) hasBrokers(t *testing.T, count int) bool {
	ctx, cancel := context.WithTimeout(t.Context(), 200*time.Millisecond) // The client may ask the dead broker, and then waits.
	defer cancel()
	m, err := a.Metadata(ctx)
	all := err == nil && len(m.Brokers) == count
	m.Topics.EachPartition(func(p kadm.PartitionDetail) {
		for _, id := range p.Replicas {
			all = all && slices.Contains(p.ISR, id) == slices.Contains(m.Brokers.NodeIDs(), id)
		}
	})
	return all
}

// A ring contains nodes of which each one sends frames to the next one.
type ring []*member

// A member is a node of a ring. It implements link.Receiver.
type member struct {
	link.Endpoint
	session string
	// latest is the time when the latest frame that has arrived was sent. refused is the time of the latest link.ErrRefused. Both are in
	// Unix nanoseconds.
	latest, refused atomic.Int64
	// pause is the longest time from the sending of a frame until the arrival of the next one.
	pause atomic.Int64
}

func startRing(t *testing.T, brokers []string, size int) (r ring) {
	for i := range size {
		m := &member{session: fmt.Sprint("ring-", i)}
		var err error
		m.Endpoint, err = New(brokers).Open(t.Context(), link.Config{Cluster: "ring", Session: m.session, Receiver: m,
			Logger: slog.New(slog.NewTextHandler(t.Output(), nil))})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = m.Close() })
		r = append(r, m)
	}
	var sending sync.WaitGroup
	t.Cleanup(sending.Wait)
	for i, m := range r {
		sending.Go(func() { m.send(t.Context(), r[(i+1)%size]) })
	}
	return r
}

// passed reports whether each node has got a frame that was sent after a time.
func (r ring) passed(after time.Time) bool {
	return !slices.ContainsFunc(r, func(m *member) bool { return m.latest.Load() < after.UnixNano() })
}

// awaitTopics waits until each topic has stored a message on all replicas in sync. Only then can Kafka deliver again, and a new leader can
// need seconds for that. The nodes ignore empty messages.
func (r ring) awaitTopics(t *testing.T, brokers []string) {
	plain := connectAdmin(t, broker{brokers, []kgo.Opt{kgo.DisableIdempotentWrite(), kgo.RequiredAcks(kgo.AllISRAcks()),
		kgo.RetryBackoffFn(func(int) time.Duration { return 50 * time.Millisecond })}})
	var records []*kgo.Record
	for _, m := range r {
		records = append(records, &kgo.Record{Topic: prefix + m.session})
	}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	if err := plain.client.ProduceSync(ctx, records...).FirstErr(); err != nil {
		t.Fatal(err)
	}
}

// send sends frames until ctx ends. The ID of a frame is the time.
func (m *member) send(ctx context.Context, to *member) {
	for tick := time.Tick(50 * time.Millisecond); ; {
		select {
		case <-ctx.Done():
			return
		case <-tick:
		}
		frame := link.Frame{Request: &link.Request{ID: uint64(time.Now().UnixNano()), Kind: "kind", Key: "key", Method: "method"}}
		if err := m.Send(ctx, link.Peer{Session: to.session, Address: to.Address()}, frame); errors.Is(err, link.ErrRefused) {
			m.refused.Store(time.Now().UnixNano())
		}
	}
}

func (m *member) Receive(_ string, f link.Frame) {
	if before := m.latest.Swap(int64(f.Request.ID)); before > 0 {
		m.pause.Store(max(m.pause.Load(), time.Now().UnixNano()-before))
	}
}

func (m *member) PeerDown(string, error) {}
