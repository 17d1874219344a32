package connectlink

import (
	"fmt"
	"math"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/link"
)

// codeWrongPeer is the code with which a node refuses streams to another session or cluster.
const codeWrongPeer = connect.CodeNotFound

const (
	// maxMaxMessage is the upper limit for MaxMessage. It ensures that the size of a batch fits into its length prefix
	// and into an int on 32-bit machines.
	maxMaxMessage = 1 << 30
	// maxHello is the maximum length of each name in a Hello, in bytes.
	maxHello = 1 << 10
)

var errSecondHello = fmt.Errorf("%w: a second Hello", link.ErrMalformed)

// batchLimit returns the maximum size of a batch for a receiver that accepts payloads of maxMessage bytes.
func batchLimit(maxMessage int) int { return maxMessage + link.MaxOverhead + 64 }

// newHello returns the first batch that the node with this configuration sends to a session.
func newHello(cfg *link.Config, to, token string) ([]byte, error) {
	return appendHello(nil, &linkv1.Hello{
		Version: link.Version, Cluster: cfg.Cluster, From: cfg.Session, To: to,
		MaxMessage: toUint32(cfg.MaxMessage), Token: token, Protocol: uint32(protocol.Own),
	})
}

// appendHello appends a batch that contains only a Hello.
func appendHello(b []byte, h *linkv1.Hello) ([]byte, error) {
	encoded, err := proto.Marshal(h)
	if err != nil {
		return nil, fmt.Errorf("connectlink: the name of the cluster or of a session cannot be encoded: %w", err)
	}
	b = protowire.AppendTag(b, link.BatchHello, protowire.BytesType)
	return protowire.AppendBytes(b, encoded), nil
}

// firstBatch is the first message of a stream in either direction. It must begin with a Hello, and may contain frames
// after it.
type firstBatch []byte

func (b firstBatch) hello() (*linkv1.Hello, error) {
	var hello *linkv1.Hello
	err := link.WalkBatch(b, func(field protowire.Number, content []byte) error {
		if field != link.BatchHello {
			return nil
		}
		if hello != nil {
			return errSecondHello
		}
		hello = &linkv1.Hello{}
		if err := proto.Unmarshal(content, hello); err != nil {
			return fmt.Errorf("%w: %w", link.ErrMalformed, err)
		}
		return nil
	})
	switch {
	case err != nil:
		return nil, err
	case hello == nil:
		return nil, fmt.Errorf("%w: a stream must begin with a Hello", link.ErrMalformed)
	case len(hello.Cluster) > maxHello || len(hello.From) > maxHello || len(hello.To) > maxHello:
		return nil, fmt.Errorf("%w: a name of more than %d bytes in Hello", link.ErrTooLarge, maxHello)
	case hello.From == "":
		return nil, fmt.Errorf("%w: a Hello from no session", link.ErrMalformed)
	}
	if hello.MaxMessage == 0 {
		hello.MaxMessage = link.DefaultMaxMessage
	}
	hello.MaxMessage = min(hello.MaxMessage, maxMaxMessage)
	return hello, nil
}

// checkHello refuses peers that must not connect to the node with this configuration. session is the expected session
// of the peer.
func checkHello(cfg *link.Config, h *linkv1.Hello, session string) error {
	if err := protocol.Check(h.From, protocol.Version(h.Protocol), cfg.Session, protocol.Own); err != nil {
		return connect.NewError(connect.CodeFailedPrecondition, err.Error())
	}
	switch {
	case h.Version != link.Version:
		return connect.Errorf(connect.CodeFailedPrecondition,
			"the session %q speaks version %d of the link, %q speaks %d: run releases that share a version",
			h.From, h.Version, cfg.Session, link.Version)
	case h.Cluster != cfg.Cluster:
		return connect.Errorf(codeWrongPeer, "the session %q belongs to the cluster %q, %q to %q",
			h.From, h.Cluster, cfg.Session, cfg.Cluster)
	case h.To != cfg.Session:
		return connect.Errorf(codeWrongPeer, "the session %q looks for %q, but this is %q",
			h.From, h.To, cfg.Session)
	case h.From != session:
		return connect.Errorf(codeWrongPeer, "%q answers instead of %q", h.From, session)
	}
	return nil
}

func toUint32(n int) uint32 { return uint32(min(uint64(n), math.MaxUint32)) }
