package harness

import (
	"errors"
	"flag"
	"fmt"
	"slices"
	"strings"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	"github.com/cajun-go/cajun/cajunpg"
)

// Store is the address of an etcd or of a PostgreSQL database. The zero Store stands for an etcd that the example
// has to start.
type Store struct{ Etcd, Postgres string }

// addFlags adds the flags -etcd and -postgres.
func (a *Store) addFlags(f *flag.FlagSet) {
	f.StringVar(&a.Etcd, "etcd", "", "endpoints of etcd, separated by commas; default: start an etcd")
	f.StringVar(&a.Postgres, "postgres", "", "URL of a PostgreSQL database, to use in place of etcd")
}

// Check returns an error if the flags are invalid.
func (a Store) Check() error {
	switch {
	case a.Etcd != "" && a.Postgres != "":
		return errors.New("-etcd and -postgres: choose one of them")
	case a.Etcd != "" && slices.Contains(a.endpoints(), ""):
		return fmt.Errorf("-etcd %q: there is an empty endpoint: use http://host:port, separated by commas", a.Etcd)
	}
	return nil
}

// Args returns the flags for another process of the cluster.
func (a Store) Args() []string {
	if a.Postgres != "" {
		return []string{"-postgres", a.Postgres}
	}
	return []string{"-etcd", a.Etcd}
}

// String returns the flags for messages. A URL may contain a password, so a placeholder replaces it.
func (a Store) String() string {
	if a.Postgres != "" {
		return "-postgres URL"
	}
	return "-etcd " + a.Etcd
}

// Option returns the option for a node whose metadata and state are at the address.
func (a Store) Option() cajun.Option {
	if a.Postgres != "" {
		return cajunpg.With(a.Postgres)
	}
	return cajunetcd.With(clientv3.Config{Endpoints: a.endpoints()})
}

// State returns the option for a node whose metadata is in another store.
func (a Store) State() cajun.Option {
	if a.Postgres != "" {
		return cajunpg.State(a.Postgres)
	}
	return cajunetcd.State(clientv3.Config{Endpoints: a.endpoints()})
}

func (a Store) endpoints() []string {
	endpoints := strings.Split(a.Etcd, ",")
	for i := range endpoints {
		endpoints[i] = strings.TrimSpace(endpoints[i])
	}
	return endpoints
}
