//go:build slow

package pgmeta

import (
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/metatest"
)

func BenchmarkStore(b *testing.B) {
	pgtest.Fsync(b)
	metatest.Bench(b, func(b *testing.B) metadata.Store { return open(b, pgtest.Schema(b)) })
}

// BenchmarkCommitParallel writes from several stores, like the nodes of a cluster.
func BenchmarkCommitParallel(b *testing.B) {
	pgtest.Fsync(b)
	schema := pgtest.Schema(b)
	b.RunParallel(func(pb *testing.PB) {
		s := open(b, schema)
		for pb.Next() {
			commit(b, s, "k")
		}
	})
}

// BenchmarkWatch measures the time from the start of a commit until another store reports it.
func BenchmarkWatch(b *testing.B) {
	pgtest.Fsync(b)
	schema := pgtest.Schema(b)
	s := open(b, schema)
	other := open(b, schema)
	w := other.Watch(b.Context(), "k", 1)
	for b.Loop() {
		revision := commit(b, s, "k")
		for (<-w).Revision < revision {
		}
	}
}

func commit(b *testing.B, s *Store, key string) int64 {
	r, err := s.Commit(b.Context(), metadata.Txn{Then: []metadata.Op{metadata.Put(key, []byte("value"), 0)}})
	if err != nil {
		b.Fatal(err)
	}
	return r.Revision
}
