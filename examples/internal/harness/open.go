package store

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strings"

	"github.com/cajun-go/cajun/metadata/embedetcd"
)

// Open returns the address of the cluster's store. The zero Address starts an etcd at the given address, or on a free port
// if that is empty.
func (a Address) Open(ctx context.Context, address string) (Address, func(), error) {
	if a != (Address{}) {
		return a, func() {}, nil
	}
	var opts []embedetcd.Option
	if address != "" {
		opts = append(opts, embedetcd.WithClientAddress(address))
	}
	server, err := embedetcd.Start(ctx, "", opts...)
	if err != nil {
		err = fmt.Errorf("the embedded etcd did not start: %w", err)
		if listen := (*net.OpError)(nil); address != "" && errors.As(err, &listen) && listen.Op == "listen" {
			err = fmt.Errorf("%w: if another cluster runs there, join it with -etcd http://%s", err, address)
		}
		return Address{}, nil, err
	}
	return Address{Etcd: strings.Join(server.Config().Endpoints, ",")}, func() { server.Close() }, nil
}
