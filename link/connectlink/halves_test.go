package connectlink

import (
	"bytes"
	"crypto/tls"
	"errors"
	"io"
	"net/http"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connecthttp"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/link"
)

// TestOtherClients connects standard Connect clients that use only link.proto.
func TestOtherClients(t *testing.T) {
	overHTTP2 := new(http.Protocols)
	overHTTP2.SetUnencryptedHTTP2(true)
	for name, protocols := range map[string]*http.Protocols{"HTTP/1.1": nil, "HTTP/2": overHTTP2} {
		t.Run(name, func(t *testing.T) {
			node := openNode(t, "node", nil)
			client := &http.Client{Transport: &http.Transport{Protocols: protocols}}
			defer client.CloseIdleConnections()
			service := connecthttp.NewTransport(client, "http://"+node.Address())
			hello := &linkv1.Hello{Version: 1, Protocol: ownProtocol, Cluster: "c", From: "other", To: "node"}
			receive, err := service.NewClientStream(t.Context(), receiveSpec())
			if err != nil {
				t.Fatal(err)
			}
			var batch linkv1.Batch
			err = errors.Join(receive.Send(&linkv1.ReceiveRequest{Hello: hello}), receive.CloseSend(), receive.Receive(&batch))
			if err != nil || batch.GetHello().GetFrom() != "node" {
				t.Fatalf("the node answers %v, %v", &batch, err)
			}
			hello.Token = batch.GetHello().GetToken()
			send, err := service.NewClientStream(t.Context(), sendSpec())
			if err != nil {
				t.Fatal(err)
			}
			err = errors.Join(send.Send(&linkv1.Batch{Hello: hello}), send.Send(&linkv1.Batch{Requests: []*linkv1.Request{{Id: 8}}}))
			if err != nil {
				t.Fatal(err)
			}
			eventually(t, "the frame", func() bool { return len(node.received()) == 1 })
			if err := node.send(link.Peer{Session: "other"}, 9); err != nil {
				t.Fatal(err)
			}
			if err := receive.Receive(&batch); err != nil || batch.GetRequests()[0].GetId() != 9 {
				t.Fatalf("the node sends %v, %v", &batch, err)
			}
			if err := errors.Join(send.CloseSend(), send.Receive(&linkv1.SendResponse{})); err != nil {
				t.Errorf("the end of Send: %v", err)
			}
			if err := receive.Receive(&batch); !errors.Is(err, io.EOF) {
				t.Errorf("the end of Receive: %v", err)
			}
			eventually(t, "PeerDown", func() bool {
				err, down := node.down("other")
				if down && !errors.Is(err, errPeerClosed) {
					t.Fatalf("PeerDown says %v", err)
				}
				return down
			})
		})
	}
}

// TestReceiveCompletesItsBody checks that the HTTP body is complete when Receive ends.
func TestReceiveCompletesItsBody(t *testing.T) {
	node := openNode(t, "node", nil)
	client := &http.Client{Transport: &http.Transport{}}
	defer client.CloseIdleConnections()
	answer, err := client.Post("http://"+node.Address()+receiveProcedure, "application/connect+proto", bytes.NewReader(make([]byte, envelopePrefix)))
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	if body, err := io.ReadAll(answer.Body); err != nil || !bytes.Contains(body, []byte("begin with a Hello")) {
		t.Errorf("the body is %q, and its end %v", body, err)
	}
}

// TestSendBelongsToReceive checks that Send cannot join a stream of another session or certificate.
func TestSendBelongsToReceive(t *testing.T) {
	mine := mutualTLS(t)
	other := mutualTLS(t)
	node := openNode(t, "node", func(c *link.Config) {
		c.TLS = mine.Clone()
		c.TLS.ClientCAs = authoritiesOf(t, mine, other)
	})
	call := func(spec connect.Spec, certificate *tls.Config) connect.ClientStream {
		t.Helper()
		config := &tls.Config{RootCAs: mine.RootCAs, Certificates: certificate.Certificates}
		client := &http.Client{Transport: &http.Transport{TLSClientConfig: config}}
		t.Cleanup(client.CloseIdleConnections)
		stream, err := connecthttp.NewTransport(client, "https://"+node.Address()).NewClientStream(t.Context(), spec)
		if err != nil {
			t.Fatal(err)
		}
		return stream
	}
	hello := func(from, token string) *linkv1.Hello {
		return &linkv1.Hello{Version: link.Version, Protocol: ownProtocol, Cluster: "c", From: from, To: "node", Token: token}
	}
	receive := call(receiveSpec(), mine)
	var batch linkv1.Batch
	if err := errors.Join(receive.Send(&linkv1.ReceiveRequest{Hello: hello("peer", "")}), receive.Receive(&batch)); err != nil {
		t.Fatal(err)
	}
	token := batch.GetHello().GetToken()
	for _, test := range []struct {
		name        string
		hello       *linkv1.Hello
		certificate *tls.Config
		code        connect.Code
	}{
		{"another token", hello("peer", token+"x"), mine, connect.CodeFailedPrecondition},
		{"no token", hello("peer", ""), mine, connect.CodeFailedPrecondition},
		{"another session", hello("thief", token), mine, connect.CodeFailedPrecondition},
		{"another certificate", hello("peer", token), other, connect.CodeFailedPrecondition},
		{"the same", hello("peer", token), mine, 0},
		{"a second time", hello("peer", token), mine, connect.CodeFailedPrecondition},
	} {
		send := call(sendSpec(), test.certificate)
		if err := send.Send(&linkv1.Batch{Hello: test.hello, Requests: []*linkv1.Request{{Id: 1}}}); err != nil {
			t.Errorf("%s: %v", test.name, err)
		}
		if test.code == 0 {
			eventually(t, "the frame", func() bool { return len(node.received()) == 1 })
			continue
		}
		if err := send.Receive(&linkv1.SendResponse{}); connect.CodeOf(err) != test.code {
			t.Errorf("%s: the node says %v", test.name, err)
		}
	}
	if n := len(node.received()); n != 1 {
		t.Errorf("%d frames were delivered", n)
	}
}

// TestDialerGivesUp closes the connection of a node that has called Receive, but not Send. The other node must notice
// that at once, because it already sends frames on the stream.
func TestDialerGivesUp(t *testing.T) {
	for name, opts := range map[string][]Option{"HTTP/1.1": nil, "gRPC": {WithGRPC()}} {
		t.Run(name, func(t *testing.T) {
			node := openNode(t, "node", nil, WithDialTimeout(time.Hour))
			dialer := openNode(t, "dialer", nil, opts...)
			c, err := dialer.peers.dialer.dial(t.Context(), "node", node.Address())
			if err != nil {
				t.Fatal(err)
			}
			if err := node.send(dialer.peer(), 1); err != nil {
				t.Error(err)
			}
			c.abort()
			eventually(t, "PeerDown", func() bool {
				_, down := node.down("dialer")
				return down
			})
		})
	}
}

// TestCertificateChangesWhileDialing checks that both connections of a stream use the same certificate, even if it is
// replaced in between.
func TestCertificateChangesWhileDialing(t *testing.T) {
	first := mutualTLS(t)
	second := mutualTLS(t)
	node := openNode(t, "node", func(c *link.Config) {
		c.TLS = first.Clone()
		c.TLS.ClientCAs = authoritiesOf(t, first, second)
	})
	shown := 0
	dialer := openNode(t, "dialer", func(c *link.Config) {
		c.ClientOnly = true
		c.TLS = &tls.Config{RootCAs: first.RootCAs, GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) {
			shown++
			return &[]*tls.Config{first, second}[shown%2].Certificates[0], nil
		}}
	})
	dialer.mustReach(node)
}
