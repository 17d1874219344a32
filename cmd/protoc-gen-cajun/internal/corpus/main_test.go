//go:build slow

package corpus_test

import (
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

func TestMain(m *testing.M) {
	thorough.SpareCollector()
	m.Run()
}
