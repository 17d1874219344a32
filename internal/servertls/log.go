package servertls

import (
	"crypto/tls"
	"log/slog"
	"sync"
	"time"
)

// logPause is the minimum time between two warnings of a log. Clients can cause the warnings, for example by requests
// for an unknown server name.
const logPause = time.Minute

// log logs a warning when the user's functions return no certificate.
type log struct {
	// server is the name of the server in the warnings.
	server string
	logger *slog.Logger
	mu     sync.Mutex
	last   time.Time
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
	if err == nil {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.last.IsZero() && time.Since(l.last) < logPause {
		return
	}
	l.last = time.Now()
	l.logger.Warn("the "+l.server+" has no certificate for a client", "function", function, "name", hello.ServerName,
		"error", err)
}
