package kafkalink

import (
	"context"
	"net/netip"
	"strings"
	"testing"
	"time"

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
	t.Run("DeletedTopic", func(t *testing.T) { testDeletedTopic(t, s, b) })
	t.Run("DeadNodes", func(t *testing.T) { testDeadNodes(t, s, b) })
	t.Run("Retention", func(t *testing.T) { testRetention(t, s, b) })
	t.Run("BrokerWithoutAddress", func(t *testing.T) {
		brokertest.Connect(t, broker{brokers: append([]string{"kafka..0:9092"}, b.brokers...)}, "second") // Go does not look up this name
	})
	t.Run("Link", func(t *testing.T) {
		brokertest.RunLink(t, b, func(c brokerlink.Conn) { c.(*conn).end() })
	})
	brokertest.Run(t, b, s)
}

// testLateMetadata sends to a topic that the brokers do not know yet.
func testLateMetadata(t *testing.T, s *server, b broker) {
	x, y := brokertest.Connect(t, b, "late.x"), brokertest.Connect(t, b, "late.y")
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

// testRetention checks that a topic has short segments, unless the brokers refuse them.
func testRetention(t *testing.T, s *server, b broker) {
	s.Fault(kfake.Fault{Keys: []kmsg.Key{kmsg.CreateTopics}, Topic: prefix + "managed", Err: kerr.PolicyViolation, Count: 1})
	for inbox, want := range map[string]bool{"own": true, "managed": false} {
		brokertest.Connect(t, b, inbox)
		settings := s.TopicInfo(prefix + inbox).Configs
		if ms := settings["segment.ms"]; (ms != nil && *ms == "600000") != want || settings["retention.ms"] == nil {
			t.Errorf("%s has the settings %v", inbox, settings)
		}
	}
}

func testDeletedTopic(t *testing.T, s *server, b broker) {
	in := brokertest.Connect(t, b, "deleted")
	if err := s.DeleteTopic(prefix + "deleted"); err != nil {
		t.Fatal(err)
	}
	in.AwaitLost()
}

// testDeadNodes checks that a new node deletes only the topics of nodes that were killed.
func testDeadNodes(t *testing.T, s *server, b broker) {
	client, err := kgo.NewClient(kgo.SeedBrokers(b.brokers...), kgo.AllowAutoTopicCreation())
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	const dead, restarted, alive, empty, another = prefix + "a", prefix + "b", prefix + "c", prefix + "d", "another"
	for _, topic := range []string{dead, restarted, alive, another} {
		r := &kgo.Record{Topic: topic, Value: []byte("m")}
		if topic != alive {
			r.Timestamp = time.Now().Add(-2 * deadAfter)
		}
		if err := client.ProduceSync(t.Context(), r).FirstErr(); err != nil {
			t.Fatal(err)
		}
	}
	if err := s.CreateTopic(empty, 1, nil); err != nil {
		t.Fatal(err)
	}
	brokertest.Connect(t, b, strings.TrimPrefix(restarted, prefix))
	timeout, tick := time.After(10*time.Second), time.Tick(10*time.Millisecond)
	for s.TopicInfo(dead) != nil {
		select {
		case <-tick:
		case <-timeout:
			t.Fatal("the topic of a dead node still exists")
		}
	}
	for _, topic := range []string{restarted, alive, empty, another} {
		if s.TopicInfo(topic) == nil {
			t.Errorf("the topic %q was deleted", topic)
		}
	}
}
