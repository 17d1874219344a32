package servertls

import (
	"crypto/tls"
	"slices"
)

// WithProtocols returns a copy of config that offers HTTP/2 and HTTP/1.1 first, followed by the other protocols of
// config.NextProtos. It also changes the configurations that config.GetConfigForClient returns.
// Otherwise an HTTP/2 server would use only HTTP/1.1 for clients with such a configuration.
func WithProtocols(config *tls.Config) *tls.Config {
	protocols := []string{"h2", "http/1.1"}
	own := config.Clone()
	own.NextProtos = protocols
	for _, p := range config.NextProtos {
		if !slices.Contains(protocols, p) {
			own.NextProtos = append(own.NextProtos, p)
		}
	}
	if choose := config.GetConfigForClient; choose != nil {
		own.GetConfigForClient = func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
			chosen, err := choose(hello)
			if chosen == nil || err != nil {
				return nil, err // crypto/tls continues with own
			}
			return WithProtocols(chosen), nil
		}
	}
	return own
}
