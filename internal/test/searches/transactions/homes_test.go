package transactions

import (
	"fmt"
	"hash/crc32"
	"strings"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/runtime/engine"
)

// This file gives the actors of a history homes. Plans and checks use the keys without them.

// address returns the key of an actor with its home, if the history has homes.
func (s settings) address(key string) string {
	if s.Homes == 0 {
		return key
	}
	return fmt.Sprintf("home%d/%s", crc32.ChecksumIEEE([]byte(key))%uint32(s.Homes), key)
}

// withoutHome returns the key of an address.
func withoutHome(address string) string { return address[strings.IndexByte(address, '/')+1:] }

// withHomes returns the option that gives all kinds of a node the option home, if the history has homes.
func (s settings) withHomes() cajun.Option {
	return extend.WithConfig(func(c *engine.Config) error {
		for i, h := range c.Hosts {
			if kind := *h.Kind; s.Homes > 0 && strings.HasPrefix(kind.Name, "histories.") {
				kind.Home = "group"
				kind.Shards = 8
				c.Hosts[i].Kind = &kind
			}
		}
		return nil
	})
}
