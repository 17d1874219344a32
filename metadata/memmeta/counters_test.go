package memmeta

import (
	"testing"

	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/metatest"
)

func TestCounters(t *testing.T) {
	metatest.RunCounters(t, func(t testing.TB, revision int64) metadata.Store {
		s := New()
		t.Cleanup(func() { s.Close() })
		s.mu.Lock()
		defer s.mu.Unlock()
		s.contents.Reset(revision, metadata.ErrCompacted)
		s.lastLease = metadata.LeaseID(revision)
		return s
	})
}
