package kafkalink

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/cajun-go/cajun/link/brokerlink"
	"github.com/cajun-go/cajun/link/brokerlink/brokertest"
)

// server is a Kafka cluster in this process. Its topics survive Kill.
type server struct {
	*kfake.Cluster
	dir   string
	ports []int
}

func start(t *testing.T) *server {
	s := &server{dir: t.TempDir(), ports: make([]int, 3)}
	if err := s.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Kill)
	for i, address := range s.ListenAddrs() {
		s.ports[i] = int(netip.MustParseAddrPort(address).Port())
	}
	return s
}

func (s *server) Kill() { s.Close() }

func (s *server) Start() (err error) {
	s.Cluster, err = kfake.NewCluster(kfake.Ports(s.ports...), kfake.DataDir(s.dir), kfake.AllowAutoTopicCreation(),
		kfake.DefaultNumPartitions(1))
	return err
}

func TestBroker(t *testing.T) {
	s := start(t)
	b := broker{brokers: s.ListenAddrs()}
	t.Run("LateMetadata", func(t *testing.T) { testLateMetadata(t, s, b) })
	t.Run("MissingTopic", func(t *testing.T) { testMissingTopic(t, s, b) })
	t.Run("RefusedRetention", func(t *testing.T) { testRefusedRetention(t, s, b) })
	t.Run("ShortPauses", func(t *testing.T) { testShortPauses(t, s, b) })
	t.Run("LateLeader", func(t *testing.T) { testLateLeader(t, s, b) })
	t.Run("LostRight", func(t *testing.T) { testLostRight(t, s, b) })
	t.Run("EarlierInbox", func(t *testing.T) { testEarlierInbox(t, s, b) })
	t.Run("StoppedTopic", func(t *testing.T) { testStoppedTopic(t, s, b) })
	testAll(t, b, connectAdmin(t, b), s)
}

// testAll runs the tests that the fake and Apache Kafka must both pass. The admin has all rights.
func testAll(t *testing.T, b broker, admin admin, s brokertest.Server) {
	t.Run("DeletedTopic", func(t *testing.T) { testDeletedTopic(t, admin, b) })
	t.Run("DeadNodes", func(t *testing.T) { testDeadNodes(t, admin, b) })
	t.Run("ManyCloses", func(t *testing.T) { testManyCloses(t, b) })
	t.Run("Retention", func(t *testing.T) {
		brokertest.Connect(t, b, "own")
		await(t, "short segments", func() bool { return admin.setting(t, prefix+"own", "segment.ms") == "600000" })
	})
	t.Run("Delivers", func(t *testing.T) {
		x, _ := brokertest.Connect(t, b, "delivers.x"), brokertest.Connect(t, b, "delivers.y")
		wantDelivers(t, x, "delivers.y", true)
		wantDelivers(t, x, "delivers.nobody", true)
	})
	t.Run("BrokerWithoutAddress", func(t *testing.T) {
		brokertest.Connect(t, broker{append([]string{"kafka..0:9092"}, b.brokers...), b.opts}, "second") // Go does not look up this name
	})
	t.Run("Link", func(t *testing.T) {
		brokertest.RunLink(t, b, func(c brokerlink.Conn) { c.(*conn).end() })
	})
	brokertest.Run(t, b, s)
}

// testManyCloses deletes many topics at once, so that the brokers are behind their controller.
func testManyCloses(t *testing.T, b broker) {
	var all sync.WaitGroup
	for i := range 12 {
		name := fmt.Sprint("closes.", i)
		all.Go(func() {
			t.Run(name, func(t *testing.T) {
				x := brokertest.Connect(t, b, name+".sender")
				y := brokertest.Connect(t, b, name)
				x.Send(name, "m")
				y.Await(1)
				if err := y.Close(); err != nil {
					t.Error(err)
				}
				x.AwaitNoInbox(name)
			})
		})
	}
	all.Wait()
}

// testLateMetadata sends to a topic that the brokers do not know yet.
func testLateMetadata(t *testing.T, s *server, b broker) {
	x := brokertest.Connect(t, b, "late.x")
	y := brokertest.Connect(t, b, "late.y")
	fromSender := func(r kmsg.Request) bool { return len(r.(*kmsg.MetadataRequest).Topics) == 2 }
	s.Fault(kfake.Fault{
		Keys: []kmsg.Key{kmsg.Metadata}, Topic: prefix + "late.y", When: fromSender,
		Err: kerr.UnknownTopicOrPartition, Count: 2,
	})
	x.Send("late.y", "m")
	y.Await(1)
}

// testMissingTopic checks that the client forgets a missing topic, because it would ask for it four times a second.
func testMissingTopic(t *testing.T, s *server, b broker) {
	in := brokertest.Connect(t, b, "missing")
	in.AwaitNoInbox("nobody")
	asked := s.Fault(kfake.Fault{Keys: []kmsg.Key{kmsg.Metadata}, Topic: prefix + "nobody", Observe: true, Count: -1})
	defer asked.Remove()
	ctx, cancel := context.WithTimeout(t.Context(), time.Second)
	defer cancel()
	if asked.Wait(ctx, 2) == nil {
		t.Error("the client still asks for the topic")
	}
}

// testShortPauses checks that the pauses between attempts do not grow, and that the client makes more than its default of 20 retries.
func testShortPauses(t *testing.T, s *server, b broker) {
	s.Fault(kfake.Fault{Keys: []kmsg.Key{kmsg.CreateTopics}, Topic: prefix + "pauses", Err: kerr.NotController, Count: 25})
	began := time.Now()
	brokertest.Connect(t, b, "pauses")
	if took := time.Since(began); took > 15*time.Second {
		t.Errorf("Connect took %v", took)
	}
}

// testLateLeader connects while the topic has no leader for longer than a message may wait.
func testLateLeader(t *testing.T, s *server, b broker) {
	fault := s.Fault(kfake.Fault{Keys: []kmsg.Key{kmsg.Produce}, Topic: prefix + "leader", Err: kerr.NotLeaderForPartition, Count: -1})
	defer time.AfterFunc(flushTimeout+2*time.Second, fault.Remove).Stop()
	brokertest.Connect(t, b, "leader")
	// At the timeout, the client may also return the last error of the broker. It returns this one at once.
	s.Fault(kfake.Fault{Keys: []kmsg.Key{kmsg.Produce}, Topic: prefix + "retriable", Err: kerr.CorruptMessage, Count: 1})
	brokertest.Connect(t, b, "retriable")
}

// testLostRight checks that a node without the right to read deletes only a topic that it has just created. A running node connects again
// once per second.
func testLostRight(t *testing.T, s *server, b broker) {
	running := brokertest.Connect(t, b, "running")
	defer s.Fault(kfake.Fault{Keys: []kmsg.Key{kmsg.Fetch}, Err: kerr.TopicAuthorizationFailed, Count: -1}).Remove()
	running.AwaitLost()
	for inbox, stays := range map[string]bool{"running": true, "starting": false} {
		wantRefusal(t, b, inbox, kerr.TopicAuthorizationFailed)
		if exists := s.TopicInfo(prefix+inbox) != nil; exists != stays {
			t.Errorf("the topic of the %s node exists: %v", inbox, exists)
		}
	}
}

// testEarlierInbox lets Kafka lose the mark and some messages before it, as after the crash of a leader. The client then reads the
// topic from its start.
func testEarlierInbox(t *testing.T, s *server, b broker) {
	const topic = prefix + "earlier"
	admin := connectAdmin(t, b)
	if _, err := admin.CreateTopic(t.Context(), 1, -1, nil, topic); err != nil {
		t.Fatal(err)
	}
	if err := admin.client.ProduceSync(t.Context(), &kgo.Record{Topic: topic, Value: []byte("old")}).FirstErr(); err != nil {
		t.Fatal(err)
	}
	s.ControlKey(kmsg.Produce.Int16(), func(r kmsg.Request) (kmsg.Response, error, bool) {
		stored := r.ResponseKind().(*kmsg.ProduceResponse)
		stored.Topics = []kmsg.ProduceResponseTopic{{Topic: topic, Partitions: []kmsg.ProduceResponseTopicPartition{{BaseOffset: 9}}}}
		return stored, nil, true
	})
	in := brokertest.Connect(t, b, "earlier")
	in.Send("earlier", "new")
	if got := in.Await(1); got[0] != "new" {
		t.Errorf("received %q", got)
	}
}

// testStoppedTopic stops one of two topics. If the end of a topic does not move, a follower is dead. If nobody tells it, the leader is.
func testStoppedTopic(t *testing.T, s *server, b broker) {
	x := brokertest.Connect(t, b, "stopped.x")
	y := brokertest.Connect(t, b, "stopped.y")
	for _, key := range []kmsg.Key{kmsg.Produce, kmsg.ListOffsets} {
		fault := s.Fault(kfake.Fault{Keys: []kmsg.Key{key}, Topic: prefix + "stopped.y", Err: kerr.NotLeaderForPartition, Count: -1})
		wantDelivers(t, x, "stopped.y", false)
		wantDelivers(t, y, "stopped.x", false)
		fault.Remove()
		wantDelivers(t, x, "stopped.y", true)
	}
}

func wantDelivers(t *testing.T, from *brokertest.Inbox, to string, want bool) {
	t.Helper()
	patience := 500 * time.Millisecond
	if want {
		patience = time.Minute
	}
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	if from.Conn.(*conn).Delivers(ctx, to) != want {
		t.Errorf("Delivers for %s is not %v", to, want)
	}
}

// testRefusedRetention checks that a topic keeps its other settings if the brokers refuse short segments.
func testRefusedRetention(t *testing.T, s *server, b broker) {
	s.Fault(kfake.Fault{Keys: []kmsg.Key{kmsg.CreateTopics}, Topic: prefix + "managed", Err: kerr.PolicyViolation, Count: 1})
	brokertest.Connect(t, b, "managed")
	settings := s.TopicInfo(prefix + "managed").Configs
	if ms := settings["segment.ms"]; (ms != nil && *ms == "600000") || settings["retention.ms"] == nil {
		t.Errorf("the topic has the settings %v", settings)
	}
	if size := settings["segment.bytes"]; size != nil && *size == "67108864" {
		t.Error("the second attempt still sets segment.bytes")
	}
}

func testDeletedTopic(t *testing.T, admin admin, b broker) {
	in := brokertest.Connect(t, b, "deleted")
	if _, err := admin.DeleteTopic(t.Context(), prefix+"deleted"); err != nil {
		t.Fatal(err)
	}
	in.AwaitLost()
}

// testDeadNodes checks that a new node deletes only the topics of nodes that were killed.
func testDeadNodes(t *testing.T, admin admin, b broker) {
	const dead, expired, restarted, alive, empty, another = prefix + "a", prefix + "b", prefix + "c", prefix + "d", prefix + "e", "another"
	for _, topic := range []string{dead, expired, restarted, alive, empty, another} {
		if _, err := admin.CreateTopic(t.Context(), 1, -1, nil, topic); err != nil {
			t.Fatal(err)
		}
		r := &kgo.Record{Topic: topic, Value: []byte("m")}
		if topic != alive && topic != expired {
			r.Timestamp = time.Now().Add(-2 * deadAfter)
		}
		if topic != empty {
			await(t, "a message in "+topic, func() bool { return admin.client.ProduceSync(t.Context(), r).FirstErr() == nil })
		}
	}
	// Kafka deletes the messages of a dead node long before deadAfter.
	var all kadm.Offsets
	all.AddOffset(expired, 0, -1, -1)
	if deleted, err := admin.DeleteRecords(t.Context(), all); err != nil || deleted.Error() != nil {
		t.Fatal(err, deleted.Error())
	}
	brokertest.Connect(t, b, strings.TrimPrefix(restarted, prefix))
	var topics kadm.TopicDetails
	await(t, "the deletion of the topics of dead nodes", func() bool {
		topics = admin.topics(t)
		return !topics.Has(dead) && !topics.Has(expired)
	})
	for _, topic := range []string{restarted, alive, empty, another} {
		if !topics.Has(topic) {
			t.Errorf("the topic %q was deleted", topic)
		}
	}
}

// wantRefusal checks that a node does not start, and gets the reason.
func wantRefusal(t *testing.T, b broker, inbox string, want error) {
	t.Helper()
	c, err := b.Connect(t.Context(), inbox, ignored{})
	if err == nil {
		_ = c.Close()
	}
	t.Log(err)
	if !errors.Is(err, want) {
		t.Errorf("Connect says %v, want %v", err, want)
	}
}

// ignored is a handler that does nothing.
type ignored struct{}

func (ignored) Receive([]byte) {}
func (ignored) NoInbox(string) {}
func (ignored) Lost(error)     {}

// admin is the client with which a test prepares and inspects the brokers.
type admin struct {
	*kadm.Client
	client *kgo.Client
}

func connectAdmin(t *testing.T, b broker) admin {
	t.Helper()
	client, err := kgo.NewClient(append([]kgo.Opt{kgo.SeedBrokers(b.brokers...), kgo.MetadataMinAge(10 * time.Millisecond)}, b.opts...)...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(client.Close)
	return admin{kadm.NewClient(client), client}
}

func (a admin) topics(t *testing.T) kadm.TopicDetails {
	t.Helper()
	topics, err := a.ListTopics(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return topics
}

// setting returns a setting of a topic, or "" if the broker does not know the topic yet.
func (a admin) setting(t *testing.T, topic, name string) string {
	t.Helper()
	described, err := a.DescribeTopicConfigs(t.Context(), topic)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range described[0].Configs {
		if c.Key == name {
			return c.MaybeValue()
		}
	}
	return ""
}

// await polls until the condition holds.
func await(t *testing.T, what string, holds func() bool) {
	t.Helper()
	timeout := time.After(time.Minute)
	tick := time.Tick(50 * time.Millisecond)
	for !holds() {
		select {
		case <-tick:
		case <-timeout:
			t.Fatalf("timeout while waiting for %s", what)
		}
	}
}
