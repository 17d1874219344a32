package member

import (
	"fmt"
	"testing"

	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
)

// BenchmarkViewChange measures the cost of one changed member for each node of a large cluster.
func BenchmarkViewChange(b *testing.B) {
	space, err := metadata.NewSpace("bench")
	if err != nil {
		b.Fatal(err)
	}
	store := memmeta.New()
	defer store.Close()
	v, err := NewView(b.Context(), store, space, nil)
	if err != nil {
		b.Fatal(err)
	}
	defer v.Close()
	value := func(i int) (string, []byte) {
		m := Member{Session: fmt.Sprintf("%026d", i), Name: fmt.Sprint("n", i), Address: "a", Kinds: map[string][]string{"k": {"A", "B"}}}
		encoded, err := m.Encode()
		if err != nil {
			b.Fatal(err)
		}
		return space.Member(m.Session), encoded
	}
	revision := int64(1)
	change := func(i int) {
		key, encoded := value(i)
		revision++
		v.apply(metadata.Batch{Revision: revision, Events: []metadata.Event{{Entry: metadata.Entry{Key: key, Value: encoded, Created: int64(i + 1), Modified: revision}}}})
	}
	for i := range 1000 {
		change(i)
	}
	b.ResetTimer()
	for i := range b.N {
		change(i % 1000)
	}
}
