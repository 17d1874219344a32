package gateway

import (
	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/internal/hosts"
)

// hostNames contains the host names that a gateway accepts in requests.
type hostNames struct {
	any   bool
	names []string
}

// check refuses a request for an unknown host.
func (h hostNames) check(host string) error {
	if h.any || hosts.Allows(host, h.names...) {
		return nil
	}
	return refuse(connect.CodePermissionDenied,
		"the gateway does not accept the host name %.100q: use localhost or an IP address, or add the name with "+
			"gateway.WithHosts", host)
}
