//go:build slow

package redismeta

import (
	"fmt"
	"testing"

	"github.com/redis/go-redis/v9"

	"github.com/cajun-go/cajun/internal/testserver"
	"github.com/cajun-go/cajun/metadata/logmeta"
	"github.com/cajun-go/cajun/metadata/logmeta/logtest"
)

// TestCounters fails if a script converts a position to a number: at 10^8 with Redis 7.2.0 to 7.2.4, and at 2^53 with all versions.
func TestCounters(t *testing.T) {
	each(t, func(t *testing.T, start func(...string) *testserver.Server) {
		server := start()
		open := func(t testing.TB) logmeta.Log { return openLog(t, client(server)) }
		logtest.RunCounters(t, open, func(t testing.TB, position int64) {
			s := openLog(t, client(server))
			record := &redis.XAddArgs{Stream: s.key, ID: fmt.Sprintf("%d-1", position), Values: []string{"r", ""}}
			if err := s.client.XAdd(t.Context(), record).Err(); err != nil {
				t.Fatal(err)
			}
		})
	})
}
