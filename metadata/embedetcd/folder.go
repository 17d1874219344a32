package embedetcd

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"go.etcd.io/etcd/client/pkg/v3/fileutil"
	"go.etcd.io/etcd/server/v3/embed"
	"go.uber.org/zap"
)

// The names in the folder of a server.
const (
	lockFile    = "lock"
	dataFolder  = "etcd"
	draftFolder = "unfinished-first-start" // becomes dataFolder
)

// lock prevents that two servers use the same folder. etcd itself would wait for the other server without a limit.
func (s *Server) lock(dir string) error {
	if err := os.MkdirAll(dir, fileutil.PrivateDirMode); err != nil {
		return err
	}
	path := filepath.Join(dir, lockFile)
	file, err := fileutil.TryLockFile(path, os.O_WRONLY|os.O_CREATE, fileutil.PrivateFileMode)
	if errors.Is(err, fileutil.ErrLocked) {
		return fmt.Errorf("%w %s: close that one or choose another folder", ErrInUse, dir)
	}
	if err != nil {
		return fmt.Errorf("lock %s: %w", path, err)
	}
	s.unlock = file.Close
	return nil
}

// ensureData creates the data of an empty server in dir, unless dir has data.
//
// etcd creates its log before it writes itself into that log as a member. If it is stopped in between, each later start waits
// forever for a leader. So the data get their name only when they are complete.
func ensureData(ctx context.Context, dir string, o options) error {
	data, draft := filepath.Join(dir, dataFolder), filepath.Join(dir, draftFolder)
	if _, err := os.Lstat(data); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if member := filepath.Join(dir, "member"); fileutil.Exist(filepath.Join(member, "wal")) {
		return fmt.Errorf("%s has data of etcd, and the server would begin without them: move that folder to %s", member,
			filepath.Join(data, "member"))
	}
	if err := os.RemoveAll(draft); err != nil {
		return err
	}
	cfg, err := config(draft, o, zap.NewNop().WithOptions(endProcess(dir)...))
	if err != nil {
		return err
	}
	cfg.ListenClientUrls = nil // no client may write into a draft, because the next start removes it
	if err := runUntilReady(ctx, cfg); err != nil {
		return err
	}
	return os.Rename(draft, data)
}

// runUntilReady starts a server, and stops it when it is ready.
func runUntilReady(ctx context.Context, cfg *embed.Config) error {
	etcd, err := embed.StartEtcd(cfg)
	if err != nil {
		return err
	}
	defer etcd.Close()
	select {
	case <-etcd.Server.ReadyNotify():
		return nil
	case <-ctx.Done():
		return fmt.Errorf("etcd was not ready in time: %w", ctx.Err())
	}
}

// syncNames waits until the names in dir are on the disk. Otherwise the data could be a draft again after a loss of power.
func syncNames(dir string) error {
	folder, err := fileutil.OpenDir(dir)
	if err != nil {
		return err
	}
	return errors.Join(fileutil.Fsync(folder), folder.Close())
}
