//go:build slow

package etcdtest

import (
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

func TestMain(m *testing.M) {
	thorough.SpareCollector()
	m.Run()
}
