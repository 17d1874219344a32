package servertls

import (
	"crypto/tls"
	"log/slog"
	"net"
	"net/http"
)

// Prepare sets a server up for HTTP/1.1 and HTTP/2, with TLS unless config is nil. Logged describes the name. The returned
// function serves a listener until the server is closed.
func Prepare(server *http.Server, config *tls.Config, name string, logger *slog.Logger) (serve func(net.Listener) error) {
	server.ErrorLog = slog.NewLogLogger(logger.Handler(), slog.LevelDebug)
	server.Protocols = new(http.Protocols)
	server.Protocols.SetHTTP1(true)
	if config == nil {
		server.Protocols.SetUnencryptedHTTP2(true)
		return server.Serve
	}
	server.Protocols.SetHTTP2(true)
	server.TLSConfig = WithProtocols(Logged(config, name, logger))
	return func(l net.Listener) error { return server.ServeTLS(l, "", "") }
}
