package bench

import (
	"context"
	"encoding/binary"
	"net"
	"sync"
)

// channelMeters is what a program does without a framework: a goroutine and a channel for each actor, and the frames of tcpEnd. It has no
// routing, encoding, timeouts or supervision. Its goroutines end with the process.
type channelMeters struct {
	mu        sync.Mutex
	mailboxes map[string]chan channelCall
	// listener is that of a server. end is the connection of a client, and replies has a channel for each of its callers.
	listener net.Listener
	end      *tcpEnd
	replies  []chan int64
}

// channelCall is a request, or a one-way call if reply is nil.
type channelCall struct{ reply func(count int64) }

// requestBit marks the ID of a frame as a request. The rest of the ID is the number of the actor.
const requestBit = meterCallers

func startChannelMeters(setup meterSetup) (_ meterNode, err error) {
	n := &channelMeters{mailboxes: make(map[string]chan channelCall)}
	switch setup.Role {
	case serverRole:
		n.listener, err = net.Listen("tcp", "127.0.0.1:0")
		if err == nil {
			go n.serve()
		}
	case clientRole:
		err = n.dial(setup.Server)
	}
	return n, err
}

// serve passes the frames of one client on to the actors.
func (n *channelMeters) serve() {
	conn, err := n.listener.Accept()
	if err != nil {
		return
	}
	end := newTCPEnd(conn)
	defer end.close()
	go end.write()

	mailboxes := make([]chan channelCall, meterCallers)
	requests := make([]channelCall, meterCallers)
	for i := range mailboxes {
		mailboxes[i] = n.mailbox(meterKey(i))
		payload := make([]byte, meterPayload)
		requests[i].reply = func(count int64) {
			binary.LittleEndian.PutUint64(payload, uint64(count))
			end.send(uint64(i), payload)
		}
	}

	end.read(func(id uint64, _ []byte) {
		i := id &^ requestBit
		if id&requestBit != 0 {
			mailboxes[i] <- requests[i]
		} else {
			mailboxes[i] <- channelCall{}
		}
	})
}

func (n *channelMeters) dial(server string) error {
	conn, err := net.Dial("tcp", server)
	if err != nil {
		return err
	}

	n.end = newTCPEnd(conn)
	for range meterCallers {
		n.replies = append(n.replies, make(chan int64, 1))
	}
	go n.end.write()
	go n.end.read(func(id uint64, payload []byte) { n.replies[id] <- int64(binary.LittleEndian.Uint64(payload)) })
	return nil
}

// mailbox returns the channel of an actor, which it starts if necessary. The first actors get the calls, and the later ones stay idle.
func (n *channelMeters) mailbox(key string) chan channelCall {
	n.mu.Lock()
	defer n.mu.Unlock()
	if known := n.mailboxes[key]; known != nil {
		return known
	}

	capacity := 1
	if len(n.mailboxes) < meterCallers {
		capacity = 1024
	}
	mailbox := make(chan channelCall, capacity)
	n.mailboxes[key] = mailbox
	go runChannelMeter(mailbox)
	return mailbox
}

func runChannelMeter(mailbox <-chan channelCall) {
	var count int64
	for c := range mailbox {
		if c.reply == nil {
			count++
		} else {
			c.reply(count)
		}
	}
}

func (n *channelMeters) activate(key string) error {
	_, err := channelCallsTo(n.mailbox(key)).total()
	return err
}

func (n *channelMeters) meter(i int) meterCalls {
	if n.end == nil {
		return channelCallsTo(n.mailbox(meterKey(i)))
	}

	payload := make([]byte, meterPayload)
	return meterCalls{
		count: func() error {
			n.end.send(uint64(i), payload)
			return nil
		},
		total: func() (int64, error) {
			n.end.send(uint64(i)|requestBit, payload)
			return <-n.replies[i], nil
		},
	}
}

func channelCallsTo(mailbox chan<- channelCall) meterCalls {
	replies := make(chan int64, 1)
	request := channelCall{reply: func(count int64) { replies <- count }}
	return meterCalls{
		count: func() error {
			mailbox <- channelCall{}
			return nil
		},
		total: func() (int64, error) {
			mailbox <- request
			return <-replies, nil
		},
		totalInTime: func() (int64, error) {
			ctx, cancel := context.WithTimeout(context.Background(), meterDeadline)
			defer cancel()

			mailbox <- request // it has room, because its only caller waits for each reply
			select {
			case count := <-replies:
				return count, nil
			case <-ctx.Done():
				return 0, ctx.Err()
			}
		},
	}
}

func (n *channelMeters) address() string {
	if n.listener == nil {
		return ""
	}
	return n.listener.Addr().String()
}

func (n *channelMeters) close() {
	if n.listener != nil {
		n.listener.Close()
	}
	if n.end != nil {
		n.end.close()
	}
}
