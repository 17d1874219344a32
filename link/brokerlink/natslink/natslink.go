// Package natslink connects the nodes of a cluster through NATS. See package brokerlink for failures and trust.
//
//	node, err := cajun.Start(ctx, store, cajun.WithTransport(natslink.New("tls://nats.example.com:4222")))
//
// A node receives messages with the subject "cajun.link.inbox.sender", and publishes to the same subjects. Dots in
// names are replaced by "=". So the user of a node needs the permission to publish and to subscribe to "cajun.link.>".
package natslink

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	neturl "net/url"
	"slices"
	"strings"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/link/brokerlink"
)

// New returns a transport that uses a NATS server. nats.Connect describes the url and the options. The url may list
// several servers of a cluster.
func New(url string, opts ...nats.Option) link.Transport { return brokerlink.New(broker{url, opts}) }

type broker struct {
	url  string
	opts []nats.Option
}

// Connect implements brokerlink.Broker. An attempt to connect ends after the time of nats.Timeout, because NATS does
// not take a context.
func (b broker) Connect(ctx context.Context, inbox string, in brokerlink.Handler) (brokerlink.Conn, error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	defaults := []nats.Option{
		nats.Name("cajun " + inbox), nats.PingInterval(time.Second), nats.FlusherTimeout(3 * time.Second),
	}
	nc, err := nats.Connect(b.url, slices.Concat(defaults, b.opts, []nats.Option{required})...)
	if errors.As(err, new(*neturl.Error)) { // it contains the password
		return nil, errors.New("natslink: the URL is invalid: encode special characters of the password, for example / as %2F")
	}
	if err != nil {
		return nil, err
	}
	c := &conn{nats: nc, inbox: token(inbox), in: in, ended: make(chan struct{})}
	if err := c.open(); err != nil {
		nc.Close()
		return nil, fmt.Errorf("natslink: %w", err)
	}
	return c, nil
}

// required changes the options that the link needs. NATS must not connect again by itself, because messages are lost in
// the meantime. It must return messages to their sender, which is how a node checks the server.
func required(o *nats.Options) error {
	o.AllowReconnect = false
	o.RetryOnFailedConnect = false
	o.NoEcho = false
	return nil
}

// closeTimeout limits the time for the server's answer during Close.
const closeTimeout = 250 * time.Millisecond

// conn implements brokerlink.Conn.
type conn struct {
	nats         *nats.Conn
	subscription *nats.Subscription
	inbox        string
	in           brokerlink.Handler
	ended        chan struct{} // closed after the last call of in
}

// receive handles a message, or the report that nobody subscribes to a subject.
func (c *conn) receive(m *nats.Msg) {
	if len(m.Data) > 0 {
		c.in.Receive(m.Data)
	} else if m.Header.Get("Status") == "503" {
		c.in.NoInbox(name(m.Subject[strings.LastIndexByte(m.Subject, '.')+1:]))
	}
}

// end is called when the subscription has ended, because the connection is closed or lost.
func (c *conn) end(string) {
	c.in.Lost(cmp.Or(c.nats.LastError(), errors.New("natslink: the connection is closed")))
	close(c.ended)
}

// open subscribes to the inbox. An empty message to this node shows whether it may publish.
func (c *conn) open() error {
	if limit := c.nats.MaxPayload(); limit < brokerlink.MaxPayload {
		return fmt.Errorf("the server takes messages of up to %d bytes: set its max_payload to %d or more", limit,
			brokerlink.MaxPayload)
	}
	var err error
	c.subscription, err = c.nats.Subscribe("cajun.link."+c.inbox+".*", c.receive)
	if err != nil {
		return err
	}
	c.subscription.SetClosedHandler(c.end)
	err = errors.Join(c.Publish(context.Background(), c.inbox, nil), c.nats.FlushTimeout(c.nats.Opts.Timeout))
	if refused := c.nats.LastError(); errors.Is(refused, nats.ErrPermissionViolation) {
		return fmt.Errorf("allow the user to publish and to subscribe to \"cajun.link.>\": %w", refused)
	}
	return err
}

// Publish implements brokerlink.Conn. If nobody subscribes, the server reports that to the reply subject. If the server
// takes no data, Publish fails after the time of nats.FlusherTimeout.
func (c *conn) Publish(_ context.Context, inbox string, message []byte) error {
	to := token(inbox)
	return c.nats.PublishRequest("cajun.link."+to+"."+c.inbox, "cajun.link."+c.inbox+"."+to, message)
}

// Close implements brokerlink.Conn. It waits until the server has ended the subscription, unless that takes too long.
func (c *conn) Close() error {
	if c.subscription.Unsubscribe() == nil {
		_ = c.nats.FlushTimeout(closeTimeout)
	}
	c.nats.Close()
	<-c.ended
	return nil
}

// token returns the name of an inbox as one token of a subject.
func token(inbox string) string { return strings.ReplaceAll(inbox, ".", "=") }

// name returns the name of an inbox from its token.
func name(token string) string { return strings.ReplaceAll(token, "=", ".") }
