package etcdembed

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"go.etcd.io/etcd/client/pkg/v3/fileutil"
	"go.etcd.io/etcd/server/v3/embed"
	"go.uber.org/zap"

	"github.com/cajun-go/cajun/internal/sleep"
)

// The names in the folder of a server.
const (
	lockFile    = "lock"
	dataFolder  = "etcd"
	draftFolder = "unfinished-first-start" // becomes dataFolder
)

// ErrInUse is returned by Start if another server uses the folder.
var ErrInUse = errors.New("another server uses the folder")

func logFolder(data string) string    { return filepath.Join(data, "member", "wal") }
func databaseFile(data string) string { return filepath.Join(data, "member", "snap", "db") }

// HasData reports whether a server has ever run in the folder dir.
func HasData(dir string) bool { return fileutil.Exist(filepath.Join(dir, dataFolder, "member")) }

// HasOnlyLock reports whether the folder dir has the lock file of a server, and no data, not even unfinished ones.
func HasOnlyLock(dir string) bool {
	return fileutil.Exist(filepath.Join(dir, lockFile)) && !fileutil.Exist(filepath.Join(dir, draftFolder)) && !HasData(dir)
}

// filesIn returns the paths of the matching files of a folder, in the order of their names.
func filesIn(dir string, matches func(name string) bool) (paths []string, err error) {
	files, err := os.ReadDir(dir)
	for _, f := range files {
		if matches(f.Name()) {
			paths = append(paths, filepath.Join(dir, f.Name()))
		}
	}
	return paths, err
}

// lock prevents that two servers use the same folder. etcd itself would wait for the other server without a limit.
// A child process that is just starting has copies of all files, and so keeps the locks of a closed server for a moment.
func (s *Server) lock(ctx context.Context, dir string) error {
	const retries, pause = 20, 10 * time.Millisecond
	if err := os.MkdirAll(dir, fileutil.PrivateDirMode); err != nil {
		return err
	}
	path := filepath.Join(dir, lockFile)
	file, err := fileutil.TryLockFile(path, os.O_WRONLY|os.O_CREATE, fileutil.PrivateFileMode)
	for i := 0; i < retries && errors.Is(err, fileutil.ErrLocked) && sleep.For(ctx, pause); i++ {
		file, err = fileutil.TryLockFile(path, os.O_WRONLY|os.O_CREATE, fileutil.PrivateFileMode)
	}
	if errors.Is(err, fileutil.ErrLocked) {
		return fmt.Errorf("%w %s: close that one or choose another folder", ErrInUse, dir)
	}
	if err != nil {
		return fmt.Errorf("lock %s: %w", path, err)
	}
	s.unlock = file.Close
	return nil
}

// prepare gives the folder complete data, or returns the reason why a server cannot start on it.
func prepare(ctx context.Context, c Config) error {
	if !HasData(c.Dir) {
		if err := ensureData(ctx, c); err != nil {
			return err
		}
		return syncNames(c.Dir)
	}
	data := filepath.Join(c.Dir, dataFolder)
	if err := checkParts(data); err != nil {
		return fmt.Errorf("the folder %s is incomplete: %w. Restore the whole folder from a copy that was made while no program used it, "+
			"or move it away to begin without its data", c.Dir, err)
	}
	// A kill during a defragmentation leaves an unfinished copy of the database.
	copies, err := filesIn(filepath.Dir(databaseFile(data)), func(name string) bool { return strings.HasPrefix(name, "db.tmp.") })
	for _, name := range copies {
		err = errors.Join(err, os.Remove(name))
	}
	return errors.Join(err, syncNames(c.Dir))
}

// ensureData creates the data of an empty server in the folder. If its subfolder for the data exists, as a mount point does,
// ensureData leaves that to etcd.
//
// etcd creates its log before it writes itself into that log as a member. If it is stopped in between, each later start waits
// forever for a leader. So the data get their name only when they are complete.
func ensureData(ctx context.Context, c Config) error {
	dir := c.Dir
	data := filepath.Join(dir, dataFolder)
	draft := filepath.Join(dir, draftFolder)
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
	if err := runUntilReady(ctx, c.forEtcd(draft, zap.NewNop().WithOptions(endProcess(dir)...))); err != nil {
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
	return elect(ctx, etcd)
}

// syncNames waits until the names in dir are on the disk. Otherwise the data could be a draft again after a loss of power.
func syncNames(dir string) error {
	folder, err := fileutil.OpenDir(dir)
	if err != nil {
		return err
	}
	return errors.Join(fileutil.Fsync(folder), folder.Close())
}
