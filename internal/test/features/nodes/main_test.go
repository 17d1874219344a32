package nodes

import (
	"os"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

func TestMain(m *testing.M) { os.Exit(thorough.Run(m)) }
