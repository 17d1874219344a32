package etcdclient

import (
	"context"
	"errors"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// ask makes a linearizable read. A member can answer it only while it reaches a majority.
func ask(ctx context.Context, client *clientv3.Client) error {
	_, err := etcdserverpb.NewKVClient(client.ActiveConnection()).Range(ctx,
		&etcdserverpb.RangeRequest{Key: []byte("/cajun"), CountOnly: true}, grpc.WaitForReady(true))
	return err
}

// answered reports whether an error comes from a member that works. A denied permission is such an
// error, because the member checks permissions only after it has reached a majority.
func answered(err error) bool {
	if errors.Is(err, context.DeadlineExceeded) || errors.Is(err, context.Canceled) {
		return false
	}
	code := status.Code(err)
	if e := (rpctypes.EtcdError{}); errors.As(err, &e) {
		code = e.Code()
	}
	return code != codes.Unavailable && code != codes.DeadlineExceeded && code != codes.Canceled
}

// anonymous returns cfg without credentials.
func anonymous(cfg clientv3.Config) clientv3.Config {
	cfg.Username = ""
	cfg.Password = ""
	cfg.Token = ""
	return cfg
}
