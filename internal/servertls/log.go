package servertls

import (
	"crypto/tls"
	"log/slog"

	"github.com/cajun-go/cajun/internal/seldom"
)

// log logs a warning when the user's functions return no certificate.
type log struct {
	// server is the name of the server in the warnings.
	server string
	logger *slog.Logger
	// warning is limited because clients can cause it, for example by requests for an unknown server name.
	warning seldom.Warning
}

// Logged returns a copy of config that logs the errors of its functions. Clients get only "internal error", and
// http.Server logs all failed handshakes alike. The name of the server is part of the text, such as "gateway".
func Logged(config *tls.Config, server string, logger *slog.Logger) *tls.Config {
	return (&log{server: server, logger: logger}).watch(config)
}

// watch returns a copy of config that logs the errors of its functions.
func (l *log) watch(config *tls.Config) *tls.Config {
	if config == nil {
		return nil
	}
	own := config.Clone()
	if get := config.GetCertificate; get != nil {
		own.GetCertificate = func(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
			certificate, err := get(hello)
			l.note("GetCertificate", hello, err)
			return certificate, err
		}
	}
	if choose := config.GetConfigForClient; choose != nil {
		own.GetConfigForClient = func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
			chosen, err := choose(hello)
			l.note("GetConfigForClient", hello, err)
			return l.watch(chosen), err
		}
	}
	return own
}

func (l *log) note(function string, hello *tls.ClientHelloInfo, err error) {
	if err == nil || !l.warning.Allow() {
		return
	}
	l.logger.Warn("the "+l.server+" has no certificate for a client", "function", function, "name", hello.ServerName,
		"error", err)
}
