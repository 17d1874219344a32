package etcdembed

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/client/pkg/v3/fileutil"
	"go.etcd.io/etcd/server/v3/etcdserver"
	etcdlease "go.etcd.io/etcd/server/v3/lease"
	"go.etcd.io/etcd/server/v3/storage/mvcc"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/internal/sleep"
)

const (
	// upkeepPause is the least time between two rounds of the upkeep.
	upkeepPause = 50 * time.Millisecond
	// readerGrace is the age of the youngest revision that a compaction removes. A new watch needs 100 ms to catch up. It is also how long
	// a compaction waits for the next request of a read that has several.
	readerGrace = 250 * time.Millisecond
	// slack is the waste in the database that is not worth a compaction or a defragmentation.
	slack = 2 << 20
	// keptSnapshots is the number of snapshot files that stay. They only mark positions in the log, and are small.
	keptSnapshots = 5
)

// upkeep keeps the files of a server in proportion to its data. etcd's own jobs go by the clock: they never run in a program that ends
// within a minute, and they leave all that a busy program writes in that time.
//
// A compaction and a defragmentation each read the whole database. So each waits for waste in proportion to the data.
type upkeep struct {
	server    *etcdserver.EtcdServer
	dir       string
	retention time.Duration
	// readsPast is set by each read of a certain revision. Such a read begins again after a compaction.
	readsPast atomic.Bool
	log       *slog.Logger
	written   sleep.Bell
	// requested is the sum of the sizes of the requests that may have written.
	requested atomic.Int64
	// compacted is the smallest size of the data since the latest compaction, without the younger bytes that this had to leave.
	compacted, younger int64
	// keepsSize is true after a defragmentation has failed. Each attempt stops all requests, so the next one waits for the next start.
	keepsSize bool
}

func (u *upkeep) data() string { return filepath.Join(u.dir, dataFolder) }

// intercept wakes the upkeep after each request that may have written. So an idle server needs no timer.
func (u *upkeep) intercept(ctx context.Context, request any, _ *grpc.UnaryServerInfo, handle grpc.UnaryHandler) (any, error) {
	if hasRevision(request) {
		u.readsPast.Store(true)
	} else if _, isRead := request.(*pb.RangeRequest); !isRead {
		defer u.written.Ring()
		if m, ok := request.(proto.Message); ok {
			defer u.requested.Add(int64(proto.Size(m)))
		}
	}
	return handle(ctx, request)
}

// hasRevision reports whether a request reads a certain revision.
func hasRevision(request any) bool {
	switch r := request.(type) {
	case *pb.RangeRequest:
		return r.GetRevision() > 0
	case *pb.TxnRequest:
		return slices.ContainsFunc(r.GetSuccess(), func(op *pb.RequestOp) bool { return op.GetRequestRange().GetRevision() > 0 })
	}
	return false
}

// atStart removes what earlier starts have left, and lets a server that was full take writes again.
func (u *upkeep) atStart(ctx context.Context) error {
	u.removeOldFiles()
	// etcd keeps a copy of a file of the log whose torn end it has cut off.
	if err := removeUnlocked(logFolder(u.data()), ".broken", 0); err != nil {
		return err
	}
	var full []*pb.AlarmMember
	for _, a := range u.server.Alarms() {
		if a.GetAlarm() == pb.AlarmType_NOSPACE {
			full = append(full, a)
		}
	}
	old := u.server.KV().Rev()
	err := error(nil)
	if u.retention > 0 && len(full) == 0 {
		old, err = u.outdatedRevision()
	}
	if err == nil && old > 0 {
		err = u.compact(ctx, old)
	}
	if err != nil {
		return err
	}
	if db := u.server.Backend(); len(full) > 0 || db.Size() > 2*db.SizeInUse()+slack {
		u.defragment()
	}
	for _, a := range full { // if the data are still too large, the next write raises the alarm again
		_, err := u.server.Alarm(ctx, &pb.AlarmRequest{Action: pb.AlarmRequest_DEACTIVATE, MemberID: a.GetMemberID(), Alarm: a.GetAlarm()})
		if err != nil {
			return fmt.Errorf("clear the alarm of the quota: %w", err)
		}
	}
	return nil
}

// endLeases removes a node that has run inside of the process of a server with this folder, and was killed. It cannot be alive, because
// this server has the lock. It ends the endless leases. With all, it also ends the others, which an older folder may have,
// and which each start of etcd renews.
func (u *upkeep) endLeases(ctx context.Context, all bool) error {
	list, err := u.server.LeaseLeases(ctx, new(pb.LeaseLeasesRequest))
	for _, l := range list.GetLeases() {
		lease, failure := u.server.LeaseTimeToLive(ctx, &pb.LeaseTimeToLiveRequest{ID: l.GetID()})
		if failure == nil && (all || lease.GetGrantedTTL() == int64(protocol.EndlessLease/time.Second)) {
			_, failure = u.server.LeaseRevoke(ctx, &pb.LeaseRevokeRequest{ID: l.GetID()})
		}
		if !errors.Is(failure, etcdlease.ErrLeaseNotFound) { // it may have expired meanwhile
			err = errors.Join(err, failure)
		}
	}
	return err
}

// outdatedRevision returns a revision that is older than the retention, or 0. An earlier start has written it to a file, whose time tells
// its age. If that file has done its job, the present revision replaces it.
func (u *upkeep) outdatedRevision() (int64, error) {
	name := filepath.Join(u.data(), "revision")
	now := u.server.KV().Rev()
	if info, err := os.Stat(name); err == nil && time.Since(info.ModTime()) < u.retention {
		return 0, nil
	}
	text, _ := os.ReadFile(name) // without it, the old revisions stay for one more run
	noted, _ := strconv.ParseInt(string(text), 10, 64)
	return min(noted, now), os.WriteFile(name, strconv.AppendInt(nil, now, 10), fileutil.PrivateFileMode)
}

// run works after writes until ctx ends.
func (u *upkeep) run(ctx context.Context) {
	for u.written.Wait(ctx) {
		u.removeOldFiles()
		if u.retention == 0 {
			u.shrink(ctx)
		}
		sleep.For(ctx, upkeepPause)
	}
}

// shrink compacts the database when its content has doubled. It defragments a file that is mostly empty. That stops all requests, so
// the file keeps the room that usual writes fill between two compactions.
func (u *upkeep) shrink(ctx context.Context) {
	db := u.server.Backend()
	u.compacted = min(u.compacted, max(db.SizeInUse()-u.younger, 0)) // the size falls late if a reader holds freed pages
	if db.SizeInUse() > 2*u.compacted+slack {
		requested := u.requested.Load()
		revision := u.server.KV().Rev()
		before := db.SizeInUse()
		u.readsPast.Store(false)
		if !sleep.For(ctx, readerGrace) || u.readsPast.Load() {
			return // etcd's own compaction follows within two minutes
		}
		grown := max(db.SizeInUse()-before, 0)
		if err := u.compact(ctx, revision); err != nil && ctx.Err() == nil {
			u.log.Warn("old revisions stay in the folder until the next attempt", "error", err)
		}
		// Younger revisions may be waste, too. The size does not show those that have come during the compaction, but the requests do.
		u.younger = max(grown, u.requested.Load()-requested)
	}
	if ctx.Err() == nil && db.Size() > 4*db.SizeInUse()+32*slack {
		u.defragment()
	}
}

// compact removes the revisions before one, and waits until their room is free.
func (u *upkeep) compact(ctx context.Context, revision int64) error {
	_, err := u.server.Compact(ctx, &pb.CompactionRequest{Revision: revision, Physical: true})
	if err != nil && !errors.Is(err, mvcc.ErrCompacted) {
		return fmt.Errorf("remove old revisions: %w", err)
	}
	u.server.Backend().ForceCommit() // the pages that a commit frees count as free after the next one
	u.compacted = u.server.Backend().SizeInUse()
	return nil
}

// defragment copies the database into a smaller file, if the disk has room for both.
func (u *upkeep) defragment() {
	if u.keepsSize || CheckRoom(u.dir, u.server.Backend().SizeInUse()+WriteRoom) != nil {
		return
	}
	// etcd does not wait until the name of the new file is on the disk. The old file would need parts of the log that go next.
	if err := errors.Join(u.server.Defragment(), syncNames(filepath.Dir(databaseFile(u.data())))); err != nil {
		u.keepsSize = true
		u.log.Warn("the database of the folder keeps its size until the next start", "error", err)
	}
}

// removeOldFiles removes the files of the log whose entries are in the database. etcd holds a lock on each file that it still needs.
func (u *upkeep) removeOldFiles() {
	data := u.data()
	err := errors.Join(removeUnlocked(logFolder(data), ".wal", 1), removeUnlocked(filepath.Dir(databaseFile(data)), ".snap", keptSnapshots))
	if err != nil {
		u.log.Warn("old files stay in the folder until the next attempt", "error", err)
	}
}

// removeUnlocked removes the files with a suffix in the order of their names. It stops at a locked file, or when keep files are left.
func removeUnlocked(dir, suffix string, keep int) error {
	files, err := filesIn(dir, func(name string) bool { return strings.HasSuffix(name, suffix) })
	if err != nil {
		return err
	}
	for _, name := range files[:max(len(files)-keep, 0)] {
		file, err := fileutil.TryLockFile(name, os.O_WRONLY, fileutil.PrivateFileMode)
		if errors.Is(err, fileutil.ErrLocked) {
			return nil
		} else if err != nil {
			return err
		}
		if err := errors.Join(file.Close(), os.Remove(name)); err != nil {
			return err
		}
	}
	return nil
}
