package input

import (
	"context"
	"crypto/tls"
	"fmt"
)

// secureConn is TLS on a Conn, to which it shows the decrypted frames. The server recognizes TLS by the methods of tls.Conn.
type secureConn struct {
	*tls.Conn
	inner *Conn
}

// HandshakeContext ends a connection that has chosen a protocol other than HTTP, such as that of ACME. The server does that only for
// a tls.Conn itself. The configuration for such a protocol may ask for no client certificate.
func (c *secureConn) HandshakeContext(ctx context.Context) error {
	if err := c.Conn.HandshakeContext(ctx); err != nil {
		return err
	}
	switch protocol := c.ConnectionState().NegotiatedProtocol; protocol {
	case "", "http/1.0", "http/1.1", "h2":
		return nil
	default:
		return fmt.Errorf("the protocol %q has no requests", protocol)
	}
}

// Read implements net.Conn.
func (c *secureConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	c.inner.frames.follow(p[:n])
	return n, err
}
