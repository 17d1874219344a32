//go:build slow

package embedetcd_test

import (
	"bytes"
	"path/filepath"
	"testing"

	"go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/server/v3/storage/mvcc"
	"go.etcd.io/etcd/server/v3/storage/schema"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/embedetcd"
	"github.com/cajun-go/cajun/metadata/metatest"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/etcdstate"
	"github.com/cajun-go/cajun/state/statetest"
)

func TestCountersOfMetadata(t *testing.T) {
	thorough.Only(t, "it starts eight servers")
	metatest.RunCounters(t, func(t testing.TB, revision int64) metadata.Store {
		dir := t.TempDir()
		return open(t, aged(t, start(t, dir), dir, revision))
	})
}

func TestCountersOfState(t *testing.T) {
	thorough.Only(t, "it starts eight servers")
	var dir string
	var server *embedetcd.Server
	openState := func(tb testing.TB) state.Store {
		s, err := etcdstate.New(client(t, server.Config()), "/cajun/")
		if err != nil {
			tb.Fatal(err)
		}
		return s
	}
	statetest.RunCounters(t, func(t testing.TB) state.Store {
		dir = t.TempDir()
		server = start(t, dir)
		return openState(t)
	}, func(t testing.TB, _ state.Store, version uint64) state.Store {
		server = aged(t, server, dir, int64(version))
		return openState(t)
	})
}

// aged restarts a server with n as its revision, and as the version of each key. No key may have been written twice.
func aged(t testing.TB, server *embedetcd.Server, dir string, n int64) *embedetcd.Server {
	t.Helper()
	if err := server.Close(); err != nil {
		t.Fatal(err)
	}
	db, err := bbolt.Open(filepath.Join(dir, "etcd", "member", "snap", "db"), 0, nil)
	if err != nil {
		t.Fatal(err)
	}
	err = db.Update(func(tx *bbolt.Tx) error {
		if err := setVersions(tx.Bucket(schema.Key.Name()), n); err != nil {
			return err
		}
		// The server continues at the revision of its latest compaction, if no key has a higher one.
		revision := mvcc.RevToBytes(mvcc.Revision{Main: n}, mvcc.NewRevBytes())
		return tx.Bucket(schema.Meta.Name()).Put(schema.FinishedCompactKeyName, revision)
	})
	if err != nil {
		t.Error(err)
	}
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	return start(t, dir)
}

func setVersions(keys *bbolt.Bucket, version int64) error {
	stored := make(map[string][]byte)
	cursor := keys.Cursor()
	for revision, value := cursor.First(); revision != nil; revision, value = cursor.Next() {
		stored[string(revision)] = bytes.Clone(value)
	}

	for revision, value := range stored {
		kv := new(mvccpb.KeyValue)
		if err := proto.Unmarshal(value, kv); err != nil {
			return err
		}
		kv.Version = version
		changed, err := proto.Marshal(kv)
		if err != nil {
			return err
		}
		if err := keys.Put([]byte(revision), changed); err != nil {
			return err
		}
	}
	return nil
}
