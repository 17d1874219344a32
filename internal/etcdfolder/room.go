package etcdfolder

import (
	"context"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/internal/etcdembed"
	"github.com/cajun-go/cajun/internal/etcdonce"
)

// refuseWithoutRoom refuses transactions that put keys while the disk of the folder dir is almost full, because etcd would end the
// process on a full disk. The room must hold as many writes of this size as can be unsaved, in the log and in the database. So small
// writes, which delete actors and keep the node alive, go on when large ones are refused.
func refuseWithoutRoom(dir string) grpc.UnaryClientInterceptor {
	return func(ctx context.Context, method string, request, reply any, conn *grpc.ClientConn, send grpc.UnaryInvoker,
		opts ...grpc.CallOption) error {
		if txn, ok := request.(*pb.TxnRequest); ok && puts(txn) {
			if err := etcdembed.CheckRoom(dir, etcdembed.WriteRoom+2*etcdembed.Unsaved*int64(proto.Size(txn))); err != nil {
				return etcdonce.NoRoomError{Reason: err}
			}
		}
		return send(ctx, method, request, reply, conn, opts...)
	}
}

// puts reports whether a transaction can put a key.
func puts(txn *pb.TxnRequest) bool {
	isPut := func(op *pb.RequestOp) bool { return op.GetRequestPut() != nil || puts(op.GetRequestTxn()) }
	return slices.ContainsFunc(txn.GetSuccess(), isPut) || slices.ContainsFunc(txn.GetFailure(), isPut)
}
