package harness

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strings"

	"github.com/cajun-go/cajun/metadata/embedetcd"
)

// Open starts an etcd if the Store is zero, and stores its address. The etcd listens on the given address, or on a free
// port if that is empty.
func (a *Store) Open(ctx context.Context, address string) (stop func(), err error) {
	if *a != (Store{}) {
		return func() {}, nil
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
		return nil, err
	}
	a.Etcd = strings.Join(server.Config().Endpoints, ",")
	return func() { server.Close() }, nil
}
