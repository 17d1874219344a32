package etcdstate

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"

	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/state"
)

// Limits implements state.Store. The limits are valid for etcd's default settings. They also keep a request below
// etcd's maximum size if every key has its full length and every byte must be escaped. If the same call also purges a span around
// hundreds of long keys that it puts, Commit can return state.ErrTooLarge.
func (s *Store) Limits() state.Limits { return limits() }

// Commit implements state.Store with one transaction, which is sent once.
//
// An actor's version is etcd's own version of the record's key. This is the number of puts since the key was created,
// or 0 if the key does not exist. Only a commit puts a record, and it does so exactly once, so the version counts
// commits. A removal deletes the key, so the next life of the actor begins with version 0.
//
// Versions repeat only after a removal. A delayed commit of an earlier life cannot match them, because the caller
// removes only actors whose earlier commits cannot be applied any more (see state.Commit.Remove).
//
// A snapshot that etcdctl restores keeps the versions. A copy key by key does not, which is harmless, because no
// reference to a version survives the node that holds it.
func (s *Store) Commit(ctx context.Context, commits []state.Commit) error {
	if err := s.refuse(limits().Check(commits)); err != nil {
		return err
	}
	if len(commits) == 0 {
		return nil
	}
	request := s.keys.commitRequest(commits)
	if size := proto.Size(request); size > maxRequest {
		return fmt.Errorf("%w: the request has %d bytes with its overhead, of at most %d", state.ErrTooLarge, size,
			maxRequest)
	}
	resp, err := s.kv.Send(ctx, request)
	if err != nil {
		err = s.describe(ctx, err)
		if errors.Is(err, state.ErrFull) {
			return s.afterNoSpace(ctx, commits, err)
		}
		return fmt.Errorf("state: the commit may or may not have been applied: %w", err)
	}
	if resp.GetSucceeded() {
		return nil
	}
	refusal, err := s.refusal(ctx, commits)
	if err != nil {
		return fmt.Errorf("state: etcd refused the commit, and the reason could not be read: %w", err)
	}
	if refusal == nil {
		return errors.New("state: etcd refused a commit whose conditions all hold")
	}
	return refusal
}

// afterNoSpace finds out whether commits were applied although etcd has answered "no space". Etcd gives that answer
// instead of a write, but also after the write that has used up the space. In both cases etcd has finished the
// transaction, so a read shows the result. Only a new owner could remove the actors before that read, because Commit
// has not returned yet, and the read compares the fence.
func (s *Store) afterNoSpace(ctx context.Context, commits []state.Commit, full error) error {
	unknown := func(err error) error {
		if errors.Is(err, state.ErrFull) { // otherwise the error would promise that nothing was written
			err = errors.New(err.Error())
		}
		return fmt.Errorf("state: the commit may or may not have been applied: etcd is full, and could not be read after "+
			"that: %w", err)
	}
	refusal, err := s.refusal(ctx, commits)
	if err != nil {
		return unknown(err)
	}
	if refusal == nil {
		return full // all versions are unchanged
	}
	// One transaction writes all commits, so the first one that puts a record shows the result of all. There is one,
	// because etcd executes removals and checks also without space.
	written := slices.IndexFunc(commits, func(c state.Commit) bool { return !c.Check && !c.Remove })
	if written < 0 {
		return unknown(errors.New("no commit needed space"))
	}
	first := &commits[written]
	found, err := s.send(ctx, clientv3.OpTxn(
		[]clientv3.Cmp{clientv3.Compare(clientv3.Value(s.keys.fence(first.Actor.Shard)), "=", encodeFence(first.Fence))},
		[]clientv3.Op{clientv3.OpGet(s.keys.record(first.Actor))}, nil))
	if err != nil {
		return unknown(err)
	}
	if !found.Succeeded {
		return unknown(errors.New("the shard has a new owner"))
	}
	var version int64
	var record []byte
	if kvs := found.Responses[0].GetResponseRange().Kvs; len(kvs) > 0 {
		version, record = kvs[0].Version, kvs[0].Value
	}
	switch next := int64(first.Version) + 1; {
	case version > next:
		return unknown(errors.New("the actor has changed since"))
	case version == next && bytes.Equal(record, first.Record):
		return nil // this write has used up the space
	}
	return refusal
}

// refusal reads the fences and versions of the commits. It returns the error of the first commit whose fence or version
// differs, or nil if there is none. The read can happen after etcd has refused the commits, because a fence never
// returns to a former value. A version does so only after a removal. If the read finds no failed condition for this
// reason, the result is nil.
func (s *Store) refusal(ctx context.Context, commits []state.Commit) (refusal, err error) {
	reads := make([]clientv3.Op, 0, 2*len(commits))
	for i := range commits {
		actor := commits[i].Actor
		reads = append(reads, clientv3.OpGet(s.keys.fence(actor.Shard)),
			clientv3.OpGet(s.keys.record(actor), clientv3.WithKeysOnly()))
	}
	resp, err := s.send(ctx, clientv3.OpTxn(nil, reads, nil))
	if err != nil {
		return nil, err
	}
	for i := range commits {
		c := &commits[i]
		fence := value(resp.Responses[2*i].GetResponseRange())
		if fence == nil || string(fence) != encodeFence(c.Fence) {
			return fenced(c.Actor.Shard, fence), nil
		}
		var version int64
		if kvs := resp.Responses[2*i+1].GetResponseRange().Kvs; len(kvs) > 0 {
			version = kvs[0].Version
		}
		if version != int64(c.Version) {
			return &state.ConflictError{Actor: c.Actor, Expected: c.Version}, nil
		}
	}
	return nil, nil
}
