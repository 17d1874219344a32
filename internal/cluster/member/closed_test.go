package member_test

import (
	"fmt"
	"sync"
	"testing"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
)

// TestEndings: only a session that has vanished has crashed, also if many are closed at once. The list has a limit.
func TestEndings(t *testing.T) {
	store := memmeta.New()
	defer store.Close()
	space, err := metadata.NewSpace("endings")
	if err != nil {
		t.Fatal(err)
	}
	record := func(session string) {
		if err := member.RecordClose(t.Context(), store, space, session); err != nil {
			t.Error(err)
		}
	}
	want := map[string]bool{"vanished": true, "forgotten": true, "alive": false}
	if _, err := store.Commit(t.Context(), metadata.Txn{Then: []metadata.Op{metadata.Put(space.Member("alive"), []byte{1}, 0)}}); err != nil {
		t.Fatal(err)
	}
	record("forgotten")
	var closing sync.WaitGroup
	for i := range 256 {
		session := fmt.Sprint("closed", i)
		want[session] = false
		closing.Go(func() { record(session) })
	}
	closing.Wait()
	endings := member.NewEndings(store, space)
	for session, crashed := range want {
		if got, err := endings.HasCrashed(t.Context(), session); got != crashed || err != nil {
			t.Errorf("%s has crashed: %v, %v", session, got, err)
		}
	}
}
