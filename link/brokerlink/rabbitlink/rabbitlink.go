// Package rabbitlink connects the nodes of a cluster through RabbitMQ. Package brokerlink describes what this means for
// security and for failures.
//
//	node, err := cajun.Start(ctx, store, cajun.WithTransport(rabbitlink.New("amqps://rabbit.example.com")))
//
// Each node has one connection, and a classic queue with the name of its inbox, of which it is the exclusive consumer. RabbitMQ
// deletes the queue when the process of the node ends. If the network fails, it does so after about 10 s. Only then can the node
// connect again. A node whose name is in use waits for up to 2 minutes, and then fails to start.
//
// The user of the node needs the permissions to configure and to read the queues, and to write to the exchange
// amq.default. If RabbitMQ is short of memory or disk space, it accepts no messages, and all streams of the nodes end.
//
// # Failure of a server
//
// A queue is on one server. If that server crashes, the streams of its nodes end. The nodes connect to another server, and replace
// their queues there within seconds. This needs a majority of the servers.
//
// If a server hangs, or its machine vanishes without closing the connections, that takes 15 s or more. Its nodes cannot be called
// meanwhile, so their actors can move to other nodes. When the server continues, their streams can end once more. A node stays with
// a server that it can reach, even if that server is cut off from the others.
//
// If a node ends while its server is down, its queue stays until that server starts again or is removed from the cluster. While a
// server is starting or cut off, RabbitMQ lets a second node take the name of a node there. Only one of them keeps it.
package rabbitlink

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"net/url"
	"strconv"
	"strings"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"

	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/link/brokerlink"
)

const (
	// heartbeat is the interval of the protocol's heartbeats. The connection is lost if the server is silent for three
	// intervals.
	heartbeat = 5 * time.Second
	// dialTimeout limits the time to look up the servers, the time to connect to one, and the time for its handshake.
	dialTimeout = 5 * time.Second
	// writeTimeout limits each write, because RabbitMQ stops reading while it is short of memory or disk space.
	writeTimeout = 5 * time.Second
	// connectTimeout limits Connect. It is longer than the time in which the servers usually give up one that hangs.
	connectTimeout = 2 * time.Minute
)

var errInvalid = errors.New("the URL is invalid: encode special characters of the password, for example / as %2F")

// New returns a link over RabbitMQ. An example of the URL is "amqps://user:password@host/vhost". For a cluster of servers,
// the host is a load balancer, or a name with the addresses of all servers. Each attempt to connect looks it up again, and tries
// the addresses in random order.
func New(url string) link.Transport { return brokerlink.New(newBroker(url)) }

type broker struct {
	url string
	// lookUp returns host:port of each server, in the order in which to try them.
	lookUp func(context.Context, amqp.URI) ([]string, error)
}

func newBroker(url string) broker { return broker{url, lookUp} }

// lookUp returns the addresses of a host in random order. A net.Dialer would always choose the first server that accepts
// connections, even if it hangs.
func lookUp(ctx context.Context, uri amqp.URI) ([]string, error) {
	ctx, cancel := context.WithTimeout(ctx, dialTimeout)
	defer cancel()
	hosts, err := net.DefaultResolver.LookupHost(ctx, uri.Host)
	if err != nil {
		return nil, err
	}
	var addresses []string
	for _, i := range rand.Perm(len(hosts)) {
		addresses = append(addresses, net.JoinHostPort(hosts[i], strconv.Itoa(uri.Port)))
	}
	return addresses, nil
}

// Connect implements brokerlink.Broker. It uses the first server on which the node gets its queue.
func (b broker) Connect(ctx context.Context, inbox string, in brokerlink.Handler) (brokerlink.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()
	uri, err := b.parse()
	if err != nil {
		return nil, failure(ctx, inbox, err)
	}
	addresses, err := b.lookUp(ctx, uri)
	if err != nil {
		return nil, failure(ctx, inbox, err)
	}

	var failures []error
	for _, address := range addresses {
		c, err := b.connect(ctx, address, queue{name: inbox})
		if errors.Is(err, errNotDurable) {
			c, err = b.connect(ctx, address, queue{name: inbox, isDurable: true})
		}
		if err == nil {
			c.start(in)
			return c, nil
		}
		failures = append(failures, err)
		if ctx.Err() != nil {
			break
		}
	}
	return nil, failure(ctx, inbox, errors.Join(failures...))
}

// parse returns the parts of the URL. Its errors do not contain the password.
func (b broker) parse() (amqp.URI, error) {
	u, err := url.Parse(b.url)
	if err != nil {
		return amqp.URI{}, errInvalid
	}
	// The error of a connection contains the host, which may belong to a password that is not encoded.
	if u.User == nil && strings.Contains(b.url, "@") {
		return amqp.URI{}, errInvalid
	}
	return amqp.ParseURI(b.url)
}

// connect connects to one server, and creates the queue there.
func (b broker) connect(ctx context.Context, address string, q queue) (*conn, error) {
	dialer := net.Dialer{Timeout: dialTimeout}
	tcp, err := dialer.DialContext(ctx, "tcp", address)
	if err != nil {
		return nil, err
	}
	// The calls of the client take no context.
	stop := context.AfterFunc(ctx, func() { _ = tcp.Close() })
	defer stop()

	connection, err := amqp.DialConfig(b.url, amqp.Config{
		Heartbeat: heartbeat,
		Dial: func(string, string) (net.Conn, error) {
			return socket{tcp}, tcp.SetDeadline(time.Now().Add(dialTimeout)) // The client removes the deadline later.
		},
	})
	if err != nil {
		_ = tcp.Close()
		return nil, err
	}

	c, err := q.open(ctx, connection)
	isCancelled := !stop()
	if err == nil && isCancelled {
		err = ctx.Err()
	}
	if err != nil {
		_ = connection.CloseDeadline(time.Now().Add(writeTimeout))
		return nil, err
	}
	return c, nil
}

func failure(ctx context.Context, inbox string, err error) error {
	if ctx.Err() != nil && !errors.Is(err, ctx.Err()) {
		err = fmt.Errorf("%w: %w", ctx.Err(), err)
	}
	return fmt.Errorf("rabbitlink: connecting to RabbitMQ with the queue %q: %w", inbox, err)
}

// A socket limits the time of writes.
type socket struct{ net.Conn }

func (s socket) Write(p []byte) (int, error) {
	if err := s.SetWriteDeadline(time.Now().Add(writeTimeout)); err != nil {
		return 0, err
	}
	return s.Conn.Write(p)
}
