package etcdembed

import (
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"go.etcd.io/bbolt"
	"go.etcd.io/etcd/server/v3/storage/schema"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.uber.org/zap"
)

// checkParts returns an error if the log or the database of a server is missing, or if the two do not belong together. etcd would
// wait forever, end the process, or skip new writes as if it had applied them.
func checkParts(data string) error {
	saved, last, err := readLog(logFolder(data))
	if err != nil {
		return fmt.Errorf("its log %s %w", logFolder(data), err)
	}
	applied, err := readDatabase(databaseFile(data))
	switch {
	case err != nil:
		return fmt.Errorf("its database %s %w", databaseFile(data), err)
	case applied > last:
		return fmt.Errorf("its log %s lacks its end: it has %d writes, and the database has %d", logFolder(data), last, applied)
	case applied < saved:
		return fmt.Errorf("its database %s is older than its log: it has %d writes, and must have %d", databaseFile(data), applied, saved)
	}
	return nil
}

// readLog returns the number of the entry up to which the database must be complete, and the number of the last entry.
func readLog(dir string) (saved, last uint64, err error) {
	files, err := filesIn(dir, func(name string) bool { return strings.HasSuffix(name, ".wal") })
	if len(files) == 0 && (err == nil || errors.Is(err, os.ErrNotExist)) {
		return 0, 0, errors.New("has no file *.wal")
	}
	marks, err := wal.ValidSnapshotEntries(zap.NewNop(), dir)
	if err != nil {
		return 0, 0, fmt.Errorf("lacks a file, or cannot be read: %w", err)
	} else if len(marks) == 0 {
		return 0, 0, errors.New("lacks its beginning")
	}
	mark := marks[len(marks)-1]
	log, err := wal.OpenForRead(zap.NewNop(), dir, mark)
	if err != nil {
		return 0, 0, fmt.Errorf("lacks a file: %w", err)
	}
	defer log.Close() // it has only read
	_, _, entries, err := log.ReadAll()
	if err != nil {
		return 0, 0, fmt.Errorf("cannot be read: %w", err)
	}
	return mark.GetIndex(), mark.GetIndex() + uint64(len(entries)), nil
}

// readDatabase returns the number of the last entry of the log that the database has.
func readDatabase(file string) (applied uint64, err error) {
	info, err := os.Stat(file)
	if errors.Is(err, os.ErrNotExist) || (err == nil && info.Size() == 0) {
		return 0, errors.New("is missing or empty")
	}
	db, err := bbolt.Open(file, 0, &bbolt.Options{ReadOnly: true, Timeout: time.Second})
	if err != nil {
		return 0, fmt.Errorf("cannot be read: %w", err)
	}
	defer db.Close() // it has only read
	err = db.View(func(tx *bbolt.Tx) error {
		if tx.Size() > info.Size() { // a read of a missing page would end the process
			return fmt.Errorf("lacks its end: it has %d of %d bytes", info.Size(), tx.Size())
		}
		if meta := tx.Bucket(schema.Meta.Name()); meta != nil {
			if value := meta.Get(schema.MetaConsistentIndexKeyName); len(value) == 8 {
				applied = binary.BigEndian.Uint64(value)
			}
		}
		return nil
	})
	return applied, err
}
