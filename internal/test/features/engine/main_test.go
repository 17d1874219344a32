package engine_test

import (
	"os"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

func TestMain(m *testing.M) {
	if bubble.RaceDetector { // the tests then compute more than they wait
		thorough.SpareCollector()
		os.Exit(m.Run())
	}
	os.Exit(thorough.Run(m))
}
