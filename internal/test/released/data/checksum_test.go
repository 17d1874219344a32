package data

import (
	"crypto/sha256"
	"fmt"
	"path/filepath"
	"testing"

	"github.com/cajun-go/cajun/internal/test/released"
)

// checksums has the checksum of the folder of each release. Never change one: users have the same data, so change Cajun if a test fails.
var checksums = map[string]string{
	"v0.1.0": "08c06c0bed775b15e86863b52a750682f7ca00890ad9eba83b5d7f212a4c83f4",
	"v0.2.0": "f441498bea0d43819956e31c36b7b4c1701008fdf80bbc5f94ca5252112c9e64",
	"v0.3.0": "a2aa24562d96c5850d8cee3a98fedbfc0204c7c8f1db87ba26de32561ba35ffc",
	"v0.4.0": "267acc470f28bf737a04d1fa61c306670d524805e9fa61b1541a13f174120071",
	"v0.5.0": "ed53035f33867fcbc0ff4f1ba5fd5e8afb0e98e79e17c58d5707cdc3c72b3db4",
	"v0.6.0": "cb4d550e764d24e037f22507b0052e9267c36b84441166ee8f4e17f4fb5890a7",
	"v0.7.0": "416f7717face23abcf6eddabed85812b64b8c4a40ccde678c6bb600d89e89567",
}

// TestDataIsUnchanged refuses each edit, removal and addition of files that a release has written.
func TestDataIsUnchanged(t *testing.T) {
	for _, r := range released.All(t) {
		checkFiles(t, r.Version+"/*", checksums[r.Version])
	}
	checkFiles(t, "../../../../state/pgstate/testdata/view_v0.3.0.sql", "16888d7b8b0255b29543c642b24003c1126cf769d994c691c68871451fe512d5")
}

// checkFiles compares the checksum of the names and the contents of the files that match a pattern.
func checkFiles(t *testing.T, pattern, want string) {
	t.Helper()
	paths, err := filepath.Glob(pattern)
	if err != nil {
		t.Fatal(err)
	}

	sum := sha256.New()
	for _, path := range paths {
		fmt.Fprintf(sum, "%x %s\n", sha256.Sum256(read(t, path)), filepath.Base(path))
	}
	got := fmt.Sprintf("%x", sum.Sum(nil))

	switch {
	case want == "":
		t.Errorf("add the checksum of %s to this test: %s", pattern, got)
	case got != want:
		t.Errorf("%s has changed since its release: restore it from git", pattern)
	}
}
