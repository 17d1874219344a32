package servertls

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"sync"
)

// WithOwnHello calls f with the ClientHello of a client that dials this node, and returns the error of f. So functions
// of the user return the certificate that the node presents to such clients.
//
// The ClientHello comes from a handshake in memory, because functions may use all of it. For example,
// SupportsCertificate needs the ciphers and curves, and only crypto/tls can set Context.
func WithOwnHello(ctx context.Context, host string, f func(*tls.ClientHelloInfo) error) error {
	name, _, err := net.SplitHostPort(host)
	if err != nil || name == "" {
		name = "127.0.0.1" // crypto/tls requires a name, and does not send an address
	}
	near, far := net.Pipe()
	client := tls.Client(near, &tls.Config{ServerName: name, NextProtos: []string{"http/1.1"},
		MinVersion: tls.VersionTLS12})
	greeted := false
	server := tls.Server(far, &tls.Config{MinVersion: tls.VersionTLS12,
		GetConfigForClient: func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
			greeted = true
			err = f(hello)
			return nil, errGreeted
		}})
	var dialing sync.WaitGroup
	dialing.Go(func() { _ = client.HandshakeContext(ctx) })
	ended := server.HandshakeContext(ctx)
	_ = far.Close()
	dialing.Wait()
	if !greeted {
		return ended
	}
	return err
}

// errGreeted ends the handshake of WithOwnHello.
var errGreeted = errors.New("the ClientHello was read")
