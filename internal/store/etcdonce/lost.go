package etcdonce

import (
	"context"
	"slices"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/cajun-go/cajun/internal/sleep"
)

const (
	// suspectAfter is how long a transaction may take before the client checks for a new etcd
	// leader.
	suspectAfter = 500 * time.Millisecond
	// lookTimeout is the timeout of one check.
	lookTimeout = 500 * time.Millisecond
	// lastChance is how long the client still waits for the transaction after it has detected a new
	// leader.
	lastChance = 500 * time.Millisecond
)

// errLost is the error of a transaction that etcd has probably lost.
var errLost = status.Error(codes.Unavailable,
	"etcd elected a new leader and did not answer the transaction, which may or may not have been applied")

// watchLeader calls lost if etcd elects a new leader after the client has sent the transaction. The
// returned function ends the watch and waits for it. Transactions that only read need no watch,
// because a member answers them after the election of a new leader.
//
// A member forwards each transaction to the leader once. If the leader dies or steps down before it
// has replicated the transaction, the member gets no answer. It then waits for its own timeout,
// which is seven seconds by default, although the cluster works again after one or two seconds.
func (k *kv) watchLeader(ctx context.Context, in *pb.TxnRequest, lost func()) (stop func()) {
	key := anyKey(in)
	if key == nil || !writes(in) {
		return func() {}
	}
	ctx, cancel := context.WithCancel(ctx)
	done := make(chan struct{})
	before := k.term.Load()
	timer := time.AfterFunc(suspectAfter, func() {
		defer close(done)
		if k.awaitNewLeader(ctx, key, before) && sleep.For(ctx, lastChance) {
			lost()
		}
	})
	return func() {
		cancel()
		if !timer.Stop() {
			<-done
		}
	}
}

// awaitNewLeader returns true when etcd answers in a later term than before, and false when ctx
// ends.
func (k *kv) awaitNewLeader(ctx context.Context, key []byte, before uint64) bool {
	backoff := sleep.Backoff{First: 100 * time.Millisecond, Longest: 400 * time.Millisecond}
	for looks := 1; ; looks++ {
		attempt, cancel := context.WithTimeout(ctx, lookTimeout)
		resp, err := k.KVClient.Range(attempt, &pb.RangeRequest{Key: key, CountOnly: true})
		cancel()
		if err == nil {
			term := resp.GetHeader().GetRaftTerm()
			k.learn(term)
			if before != 0 && term > before {
				return true
			}
			before = term
		}
		if !backoff.Wait(ctx, looks) {
			return false
		}
	}
}

// learn records the term of an answer.
func (k *kv) learn(term uint64) {
	for known := k.term.Load(); term > known && !k.term.CompareAndSwap(known, term); known = k.term.Load() {
	}
}

// writes reports whether the transaction may write.
func writes(in *pb.TxnRequest) bool {
	return slices.ContainsFunc(slices.Concat(in.GetSuccess(), in.GetFailure()), func(op *pb.RequestOp) bool {
		return op.GetRequestPut() != nil || op.GetRequestDeleteRange() != nil || (op.GetRequestTxn() != nil &&
			writes(op.GetRequestTxn()))
	})
}

// anyKey returns a key that the transaction reads or writes, or nil. The client has the permission
// to read this key.
func anyKey(in *pb.TxnRequest) []byte {
	if len(in.GetCompare()) > 0 {
		return in.GetCompare()[0].GetKey()
	}
	for _, op := range in.GetSuccess() {
		switch {
		case op.GetRequestPut() != nil:
			return op.GetRequestPut().GetKey()
		case op.GetRequestDeleteRange() != nil:
			return op.GetRequestDeleteRange().GetKey()
		case op.GetRequestRange() != nil:
			return op.GetRequestRange().GetKey()
		case op.GetRequestTxn() != nil:
			return anyKey(op.GetRequestTxn())
		}
	}
	return nil
}
