package pgclient

import (
	"context"
	"net"

	"github.com/jackc/pgx/v5/pgconn"
)

// This file sends cancel requests to the right server. pgx sends them to the remote address of a connection, except for the network "unix":
// there it takes the first host of the connection string. After a failover to another host, requests that have timed out would keep their
// connections and locks.

// socketNetwork replaces the network "unix" in the remote address of a connection.
const socketNetwork = "unix socket"

// rememberingSockets returns a function like dial whose connections to Unix sockets know their paths.
func rememberingSockets(dial pgconn.DialFunc) pgconn.DialFunc {
	return func(ctx context.Context, network, address string) (net.Conn, error) {
		if network != "unix" && network != socketNetwork {
			return dial(ctx, network, address)
		}
		c, err := dial(ctx, "unix", address)
		if err != nil {
			return nil, err
		}
		return socketConn{Conn: c, path: address}, nil
	}
}

type socketConn struct {
	net.Conn
	path string
}

// RemoteAddr implements net.Conn.
func (c socketConn) RemoteAddr() net.Addr { return &net.UnixAddr{Net: socketNetwork, Name: c.path} }
