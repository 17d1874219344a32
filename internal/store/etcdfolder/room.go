package etcdfolder

import (
	"context"
	"log/slog"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/internal/seldom"
	"github.com/cajun-go/cajun/internal/store/etcdembed"
	"github.com/cajun-go/cajun/internal/store/etcdonce"
)

// refuseWithoutRoom refuses transactions that put keys while the disk of the folder dir is almost full, because etcd would end the
// process on a full disk. The room must hold as many writes of this size as can be unsaved, in the log and in the database. So small
// writes, which delete actors and keep the node alive, go on when large ones are refused. Callers learn only that the store is full,
// so the log gets the reason.
func refuseWithoutRoom(dir string, log *slog.Logger) grpc.UnaryClientInterceptor {
	var warning seldom.Warning
	return func(ctx context.Context, method string, request, reply any, conn *grpc.ClientConn, send grpc.UnaryInvoker,
		opts ...grpc.CallOption) error {
		if txn, ok := request.(*pb.TxnRequest); ok && puts(txn) {
			if err := etcdembed.CheckRoom(dir, etcdembed.WriteRoom+2*etcdembed.Unsaved*int64(proto.Size(txn))); err != nil {
				if warning.Allow() {
					log.Error("the folder refuses changes", "error", err)
				}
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
