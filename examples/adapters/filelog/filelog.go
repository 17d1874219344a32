// Package filelog stores the metadata of a cluster in a folder that all nodes share.
package filelog

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"time"

	"github.com/cajun-go/cajun/metadata/logmeta"
)

// Open returns a store for cajun.WithMetadata. The folder must exist.
func Open(ctx context.Context, folder string) (*logmeta.Store, error) {
	return logmeta.Open(ctx, Log{folder})
}

// Log is a list of records. Each record is a file, and its name is its position.
type Log struct{ folder string }

func (l Log) path(position int64) string {
	return filepath.Join(l.folder, fmt.Sprintf("%020d", position))
}

// lock keeps other processes from changing the log until the returned file is closed.
func (l Log) lock(ctx context.Context) (folder *os.File, err error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	folder, err = os.Open(l.folder)
	if err != nil {
		return nil, err
	}
	return folder, syscall.Flock(int(folder.Fd()), syscall.LOCK_EX)
}

// Append writes a temporary file, and then renames it. The record before it must still exist.
func (l Log) Append(ctx context.Context, position int64, record []byte) (bool, error) {
	folder, err := l.lock(ctx)
	if err != nil {
		return false, err
	}
	defer folder.Close()
	first, err := l.first()
	_, there := os.Stat(l.path(position))
	_, before := os.Stat(l.path(position - 1))
	if err != nil || there == nil || ((first > 0 || position > 1) && before != nil) {
		return false, err
	}
	f, err := os.Create(filepath.Join(l.folder, "new"))
	if err != nil {
		return false, err
	}
	_, err = f.Write(record)
	if err := errors.Join(err, f.Sync(), f.Close()); err != nil {
		return false, err
	}
	return true, errors.Join(os.Rename(f.Name(), l.path(position)), folder.Sync())
}

// Read returns the next records from a position on. If they were deleted, it starts with the first record. It also
// reports whether there may be more of them.
func (l Log) Read(ctx context.Context, from int64) (int64, [][]byte, bool, error) {
	var records [][]byte
	const most = 1000
	for len(records) < most && ctx.Err() == nil {
		record, err := os.ReadFile(l.path(from + int64(len(records))))
		if err == nil {
			records = append(records, record)
			continue
		}
		first, missing := l.first()
		if !errors.Is(err, fs.ErrNotExist) || missing != nil {
			return 0, nil, false, errors.Join(err, missing)
		}
		if next := from + int64(len(records)); len(records) > 0 || first <= next {
			return from, records, first > next, nil // a Trim may have overtaken this Read
		}
		from = first
	}
	return from, records, len(records) == most, ctx.Err()
}

// first returns the position of the first record, or 0 if there is none.
func (l Log) first() (position int64, err error) {
	files, err := os.ReadDir(l.folder) // sorted by name, so a temporary file is the last one
	if len(files) > 0 {
		_, _ = fmt.Sscanf(files[0].Name(), "%d", &position)
	}
	return position, err
}

// Wait lets the store look for new records 20 times per second.
func (l Log) Wait(ctx context.Context, _ int64) {
	select {
	case <-time.After(50 * time.Millisecond):
	case <-ctx.Done():
	}
}

// Trim deletes old records.
func (l Log) Trim(ctx context.Context, below int64) error {
	folder, err := l.lock(ctx)
	if err != nil {
		return err
	}
	defer folder.Close()
	for position, err := l.first(); position < below; position++ {
		if err := errors.Join(err, os.Remove(l.path(position))); err != nil {
			return err
		}
	}
	return nil
}

// Close does nothing, because no file stays open.
func (l Log) Close() error { return nil }
