package member

import (
	"net"

	"github.com/cajun-go/cajun/internal/hosts"
)

// HasLoopbackAddress reports whether the member advertises a loopback address. The addresses of links without TCP are none.
func (m *Member) HasLoopbackAddress() bool {
	host, _, err := net.SplitHostPort(m.Address)
	return err == nil && hosts.IsLoopback(host)
}

// IsHiddenFrom reports whether the member advertises a loopback address, and other has another loopback interface. It returns false
// if the interface of one of them is unknown.
func (m *Member) IsHiddenFrom(other *Member) bool {
	areKnown := m.Loopback != "" && other.Loopback != ""
	return areKnown && m.Loopback != other.Loopback && m.HasLoopbackAddress()
}
