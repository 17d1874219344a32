// Package kafkalink connects the nodes of a cluster through Kafka. It uses the protocol of Kafka 2.7, and is tested only with
// Apache Kafka 4.4.0. Package brokerlink describes what a broker means for security and for failures.
//
//	node, err := cajun.Start(ctx, store, cajun.WithTransport(kafkalink.New([]string{"kafka-0:9092"})))
//
// Each node creates a topic with one partition, and deletes it when it stops. The name of the topic is "cajun-link-"
// and the name of the inbox. A node that starts deletes the topics of killed nodes, which have no message of the last day left.
// The nodes need the permissions to create, describe, read, write and delete all topics with this prefix. They need no consumer group,
// and no automatic creation of topics.
//
// # Stored calls
//
// Kafka writes all requests and replies to its disks. A topic begins a new segment after 10 minutes, and keeps an old one for 10
// minutes. The brokers look for old segments every 5 minutes, so a call is deleted after about 25 minutes. Some managed services
// refuse settings of segments. Then their default applies, which is up to 7 days. With cajun.WithTLS, Kafka stores
// only encrypted data.
//
// # Failure of a broker
//
// The topics have the default number of replicas. Kafka delivers a message only when all replicas in sync have it. So the crash of
// one broker stops each topic with a replica there, until Kafka has removed the broker. That takes about as long as its setting
// broker.session.timeout.ms, which is 9 s by default, and longer if the broker was also the active controller. After about 4 s the nodes
// end their streams, and calls between them wait or fail until Kafka works again. A node that starts meanwhile waits for up to 30 s.
//
// The topics need a spare replica: default.replication.factor must be greater than min.insync.replicas, for example 3 and 2. Since
// Kafka 3.7, a topic with fewer replicas in sync than that minimum delivers nothing. Without a spare one, the calls to a node stop
// until the broker is back.
//
// A node that finds a stopped topic takes no silent node for dead until about 5 s after that. So while one topic stays stopped, the crash
// of a node can be noticed only at the end of its lease. If most nodes cannot reach a living node, its actors move to them.
//
// A broker that stops in order causes a pause of 1 to 3 s. Kafka may lose its last messages. Then the streams end and open
// again, and calls on them can fail.
package kafkalink

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/kversion"

	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/link/brokerlink"
)

const (
	// prefix is the start of the names of all topics.
	prefix = "cajun-link-"
	// probeInterval is the time without messages after which a node sends an empty message to itself. The connection is
	// lost after maxProbes without an answer.
	probeInterval = time.Second
	maxProbes     = 5
	// deadAfter is the time without messages after which the node of a topic is dead.
	deadAfter = 24 * time.Hour
	// flushTimeout limits the time to send a message, and the time of Close.
	flushTimeout = 5 * time.Second
	// openTimeout limits Connect. It is longer than the time in which Kafka usually removes a dead broker.
	openTimeout = 30 * time.Second
	// retryPause is the time between the attempts of the client. Its default grows to 5 s, and would prolong each outage.
	retryPause = 250 * time.Millisecond
	// checkPause is the time between the looks at the end of a topic.
	checkPause = 25 * time.Millisecond
)

// New returns a link over Kafka. The brokers are addresses like "host:9092". The options may set TLS and the user.
func New(brokers []string, opts ...kgo.Opt) link.Transport {
	return brokerlink.New(broker{brokers, opts})
}

type broker struct {
	brokers []string
	opts    []kgo.Opt
}

// Connect creates a topic with one partition.
func (b broker) Connect(ctx context.Context, inbox string, in brokerlink.Handler) (brokerlink.Conn, error) {
	defaults := []kgo.Opt{
		kgo.SeedBrokers(b.brokers...),
		kgo.RetryBackoffFn(func(int) time.Duration { return retryPause }), kgo.RequestRetries(int(openTimeout / retryPause)),
	}
	client, err := kgo.NewClient(slices.Concat(defaults, b.opts, []kgo.Opt{
		// Kafka 2.7 identifies a topic only by its name, and so does the client. Otherwise, the client cannot use a topic
		// that was deleted and created again.
		kgo.MaxVersions(kversion.V2_7_0()),
		// Only one request at a time keeps the order of messages without idempotent writes.
		kgo.DisableIdempotentWrite(), kgo.MaxProduceRequestsInflightPerBroker(1), kgo.RequiredAcks(kgo.LeaderAck()),
		kgo.ProducerLinger(0), kgo.ProducerBatchCompression(kgo.NoCompression()),
		// Messages to a topic without a leader must not fill the buffer.
		kgo.MaxBufferedBytes(64 << 20), kgo.RecordDeliveryTimeout(flushTimeout),
		// A broker may learn of a new topic late, so a topic is missing only if three answers say so.
		kgo.UnknownTopicRetries(2), kgo.MetadataMinAge(250 * time.Millisecond),
	})...)
	if err != nil {
		return nil, fmt.Errorf("kafkalink: %w", err)
	}
	c := &conn{topic: prefix + inbox, client: client, admin: kadm.NewClient(client), in: in}
	c.life, c.end = context.WithCancel(context.Background())
	c.close = sync.OnceValue(c.shutdown)
	first, err := c.open(ctx)
	if err != nil {
		c.end()
		client.Close()
		return nil, fmt.Errorf("kafkalink: %w", err)
	}
	c.running.Go(func() { c.receive(first) })
	c.running.Go(c.clean)
	return c, nil
}

type conn struct {
	topic   string
	client  *kgo.Client
	admin   *kadm.Client
	close   func() error
	running sync.WaitGroup

	// mu is held to call in. The handler is not called after life has ended.
	mu   sync.Mutex
	in   brokerlink.Handler
	life context.Context
	end  context.CancelFunc
}

// open creates the topic, and returns its first new messages. So the node only starts when its topic works.
func (c *conn) open(ctx context.Context) ([]*kgo.Record, error) {
	ctx, cancel := context.WithTimeout(ctx, openTimeout)
	defer cancel()
	err := c.create(ctx)
	created := err == nil
	if !created && !errors.Is(err, kerr.TopicAlreadyExists) {
		return nil, fmt.Errorf("creating the topic %q: %w", c.topic, err)
	}
	first, err := c.begin(ctx)
	if created && errors.Is(err, kerr.TopicAuthorizationFailed) {
		_, _ = c.admin.DeleteTopic(ctx, c.topic) // Otherwise, each attempt to start leaves a topic.
	}
	return first, err
}

// create creates the topic.
func (c *conn) create(ctx context.Context) error {
	settings := map[string]*string{
		"retention.ms":    kadm.StringPtr("600000"),
		"retention.bytes": kadm.StringPtr("268435456"),
		"segment.bytes":   kadm.StringPtr("67108864"),
		"segment.ms":      kadm.StringPtr("600000"), // Kafka deletes only whole segments, and probes keep the last one young
	}
	_, err := c.admin.CreateTopic(ctx, 1, -1, settings, c.topic)
	if errors.Is(err, kerr.PolicyViolation) || errors.Is(err, kerr.InvalidConfig) {
		// Some managed services, such as Amazon MSK Serverless, let a topic set only its retention.
		delete(settings, "segment.ms")
		delete(settings, "segment.bytes")
		_, err = c.admin.CreateTopic(ctx, 1, -1, settings, c.topic)
	}
	return err
}

// begin writes a mark, and returns the first messages from there, because the topic may contain messages to an earlier inbox.
// The offset of the mark is not enough: if a new leader has lost the mark, the client may begin at the start of the topic.
func (c *conn) begin(ctx context.Context) ([]*kgo.Record, error) {
	key := []byte(rand.Text())
	for attempt := 0; ; attempt++ {
		offset, err := c.mark(ctx, key)
		if err != nil {
			return nil, fmt.Errorf("writing to the topic %q: %w", c.topic, err)
		}
		if attempt == 0 {
			c.client.AddConsumePartitions(map[string]map[int32]kgo.Offset{c.topic: {0: kgo.NewOffset().At(offset)}})
		}
		records, err := c.poll(ctx, int(openTimeout/probeInterval))
		if err != nil {
			return nil, fmt.Errorf("reading the topic %q: %w", c.topic, err)
		}
		if i := slices.IndexFunc(records, func(r *kgo.Record) bool { return bytes.Equal(r.Key, key) }); i >= 0 {
			return records[i:], nil
		}
	}
}

// mark writes an empty message with a key, and returns its offset. It retries until ctx ends, because the brokers may learn of a new
// topic late, and its leader may be a dead broker that Kafka has not removed yet.
func (c *conn) mark(ctx context.Context, key []byte) (int64, error) {
	for {
		r := &kgo.Record{Topic: c.topic, Key: key}
		err := c.client.ProduceSync(ctx, r).FirstErr()
		if refusal, ok := errors.AsType[*kerr.Error](err); err == nil || (ok && !refusal.Retriable) {
			return r.Offset, err
		}
		select {
		case <-time.After(retryPause):
		case <-ctx.Done():
			return 0, fmt.Errorf("%w; the last attempt: %w", ctx.Err(), err)
		}
	}
}

// poll waits for the next messages. It sends at most the given number of probes, and then returns an error.
func (c *conn) poll(ctx context.Context, probes int) ([]*kgo.Record, error) {
	for ; ; probes-- {
		interval, cancel := context.WithTimeout(ctx, probeInterval)
		fetched := c.client.PollFetches(interval)
		cancel()
		if err := fetched.Err(); !errors.Is(err, context.DeadlineExceeded) || probes == 0 || ctx.Err() != nil {
			return fetched.Records(), err
		}
		c.publish(c.topic, nil)
	}
}

// receive passes these messages and all later ones to the handler, until the connection ends.
func (c *conn) receive(records []*kgo.Record) {
	var err error
	for ; err == nil; records, err = c.poll(c.life, maxProbes) {
		for _, r := range records {
			if len(r.Value) > 0 {
				c.call(func(in brokerlink.Handler) { in.Receive(r.Value) })
			}
		}
	}
	c.call(func(in brokerlink.Handler) {
		c.end()
		in.Lost(fmt.Errorf("kafkalink: the topic %q does not answer: %w", c.topic, err))
	})
}

// call calls the handler, unless the connection has ended.
func (c *conn) call(f func(in brokerlink.Handler)) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.life.Err() == nil {
		f(c.in)
	}
}

// clean deletes the topics of nodes that were killed. A topic without any messages may belong to a new node. If clean
// fails, the next node tries it again.
func (c *conn) clean() {
	topics, err := c.admin.ListTopics(c.life)
	if err != nil {
		return
	}
	names := slices.DeleteFunc(topics.Names(), func(name string) bool { return !strings.HasPrefix(name, prefix) })
	ends, err := c.admin.ListEndOffsets(c.life, names...)
	if err != nil {
		return
	}
	// This request comes second, because a new topic may get its first message between the requests.
	recent, err := c.admin.ListOffsetsAfterMilli(c.life, time.Now().Add(-deadAfter).UnixMilli(), names...)
	if err != nil {
		return
	}
	var dead []string
	recent.Each(func(o kadm.ListedOffset) {
		end, _ := ends.Lookup(o.Topic, o.Partition)
		if strings.HasPrefix(o.Topic, prefix) && o.Err == nil && o.Timestamp < 0 && end.Offset > 0 {
			dead = append(dead, o.Topic)
		}
	})
	_, _ = c.admin.DeleteTopics(c.life, dead...)
}

func (c *conn) Publish(ctx context.Context, inbox string, message []byte) error {
	if c.life.Err() != nil {
		return net.ErrClosed
	}
	if ctx.Err() != nil {
		return ctx.Err()
	}
	c.publish(prefix+inbox, bytes.Clone(message))
	return nil
}

// publish queues a message. It does not use the context of the caller, because its end would delete queued messages.
func (c *conn) publish(topic string, message []byte) {
	c.client.TryProduce(context.Background(), &kgo.Record{Topic: topic, Value: message}, func(_ *kgo.Record, err error) {
		if errors.Is(err, kerr.UnknownTopicOrPartition) {
			c.client.PurgeTopicsFromProducing(topic) // Otherwise, the client asks for the topic forever.
			c.call(func(in brokerlink.Handler) { in.NoInbox(strings.TrimPrefix(topic, prefix)) })
		}
	})
}

// Delivers implements the optional method of brokerlink.Conn. The end of a topic moves only when all replicas in sync have a new message.
func (c *conn) Delivers(ctx context.Context, inbox string) bool {
	for _, topic := range []string{prefix + inbox, c.topic} {
		before, err := c.endOf(ctx, topic)
		c.publish(topic, nil)
		for end := before; err == nil && end == before; end, err = c.endOf(ctx, topic) {
			select {
			case <-time.After(checkPause):
			case <-ctx.Done():
				return false
			}
		}
		if err != nil {
			return errors.Is(err, kerr.UnknownTopicOrPartition)
		}
	}
	return true
}

// endOf returns the offset up to which the node of a topic can read.
func (c *conn) endOf(ctx context.Context, topic string) (int64, error) {
	ends, err := c.admin.ListEndOffsets(ctx, topic)
	end, _ := ends.Lookup(topic, 0)
	return end.Offset, errors.Join(err, ends.Error())
}

func (c *conn) Close() error { return c.close() }

func (c *conn) shutdown() (err error) {
	c.mu.Lock()
	lost := c.life.Err() != nil
	c.end()
	c.mu.Unlock()
	if !lost {
		ctx, cancel := context.WithTimeout(context.Background(), flushTimeout)
		defer cancel()
		_ = c.client.Flush(ctx)
		err = c.deleteTopic(ctx)
	}
	c.client.Close()
	c.running.Wait()
	return err
}

// deleteTopic deletes the topic, and waits for its leader. That broker learns of the deletion after the controller has answered, and accepts
// messages until then. Their senders would not hear that the inbox is missing.
func (c *conn) deleteTopic(ctx context.Context) error {
	leader, _, _ := c.client.PartitionLeader(c.topic, 0)
	if _, err := c.admin.DeleteTopic(ctx, c.topic); err != nil {
		return err
	}
	for leader >= 0 && c.isLeader(ctx, leader) {
		select {
		case <-time.After(checkPause):
		case <-ctx.Done():
			return nil // Kafka finishes the deletion by itself
		}
	}
	return nil
}

// isLeader reports whether a broker answers for the topic. Its metadata would not tell that, because it updates those first.
func (c *conn) isLeader(ctx context.Context, broker int32) bool {
	end := kmsg.NewListOffsetsRequestTopicPartition()
	end.Timestamp = -1
	request := kmsg.NewPtrListOffsetsRequest()
	request.Topics = []kmsg.ListOffsetsRequestTopic{{Topic: c.topic, Partitions: []kmsg.ListOffsetsRequestTopicPartition{end}}}
	reply, err := request.RequestWith(ctx, c.client.Broker(int(broker)))
	return err == nil && len(reply.Topics) == 1 && len(reply.Topics[0].Partitions) == 1 && reply.Topics[0].Partitions[0].ErrorCode == 0
}
