package servertls

import (
	"crypto/tls"
	"log/slog"
	"net/http"
)

// Prepare sets a server up for HTTP/1.1 and HTTP/2, with TLS unless config is nil. Logged describes the name. The server's
// listener has to add TLS with its TLSConfig, as input.Listener does.
func Prepare(server *http.Server, config *tls.Config, name string, logger *slog.Logger) {
	server.ErrorLog = slog.NewLogLogger(logger.Handler(), slog.LevelDebug)
	server.Protocols = new(http.Protocols)
	server.Protocols.SetHTTP1(true)
	if config == nil {
		server.Protocols.SetUnencryptedHTTP2(true)
		return
	}
	server.Protocols.SetHTTP2(true)
	server.TLSConfig = WithProtocols(Logged(config, name, logger))
}
