package released

import (
	"os"
	"path/filepath"
	"testing"
)

// Manual returns the folder with the README.md and the docs whose examples a test runs, four folders below the root. That is this
// checkout, or with CAJUN_MANUAL=released that of the newest release.
func Manual(t testing.TB) string {
	t.Helper()
	switch choice := os.Getenv("CAJUN_MANUAL"); choice {
	case "":
		return filepath.Join("..", "..", "..", "..")
	case "released":
		return Newest(t).Checkout(t)
	default:
		t.Fatalf(`CAJUN_MANUAL is %q: set it to "released", or leave it empty`, choice)
		return ""
	}
}
