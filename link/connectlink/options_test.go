package connectlink

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"strings"
	"testing"
	"time"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/link"
)

// stalled is a receiver that takes no frame until its channel is closed.
type stalled chan struct{}

func (s stalled) Receive(string, link.Frame) { <-s }
func (stalled) PeerDown(string, error)       {}

// TestWithSendBuffer counts the bytes that Send accepts for a peer that does not read.
func TestWithSendBuffer(t *testing.T) {
	const frame = 1 << 10
	for _, buffer := range []int{64 << 10, 2 << 20} {
		bubble.Test(t, func(t *testing.T) {
			network := WithNetwork(&pipes{listeners: make(map[string]*pipeListener)})
			receiver := make(stalled)
			defer close(receiver)
			a := openNode(t, "a", func(c *link.Config) { c.Listen = "a" }, network, WithSendBuffer(buffer))
			b := openNode(t, "b", func(c *link.Config) {
				c.Listen = "b"
				c.Receiver = receiver
			}, network)
			accepted := 0
			for ; accepted < 4*buffer; accepted += frame {
				time.Sleep(time.Microsecond) // of fake time, so that the writer takes what it can
				ctx, cancel := context.WithTimeout(t.Context(), time.Second)
				err := a.Send(ctx, b.peer(), link.Frame{Request: &link.Request{ID: 1, Payload: make([]byte, frame)}})
				cancel()
				if errors.Is(err, context.DeadlineExceeded) {
					break
				} else if err != nil {
					t.Fatal(err)
				}
			}
			if accepted < buffer*3/4 || accepted > buffer*3/2 {
				t.Errorf("with a buffer of %d bytes, Send waits after %d bytes", buffer, accepted)
			}
		})
	}
}

func TestLogger(t *testing.T) {
	var log bytes.Buffer
	node := openNode(t, "node", func(c *link.Config) { c.Logger = slog.New(slog.NewTextHandler(&log, nil)) })
	hello := helloBatch(t, &linkv1.Hello{Version: link.Version, Protocol: ownProtocol, Cluster: "c", From: "other", To: "node"})
	wire := dialRaw(t, node.Address())
	if err := errors.Join(wire.Send(hello), wire.Send([]byte("nonsense"))); err != nil {
		t.Fatal(err)
	}
	refusal := receiveError(wire)
	node.Close()
	if !strings.Contains(log.String(), "has sent an invalid frame") {
		t.Errorf("the node says %v, and its log is\n%s", refusal, &log)
	}
}
