//go:build slow

package pgclient

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"os"
	"path"
	"strings"
	"testing"
)

// TestMigrationsNeverChange checks the bytes and the numbers of the migrations of all stores. A database only remembers how
// many files it has run. So it would miss a change of a file, and a file before the last one.
func TestMigrationsNeverChange(t *testing.T) {
	// Add a line for a new file. Never change the line of a released file.
	checksums := map[string]string{
		"metadata/pgmeta/migrations/additions/001_primary_key.sql":  "de21ad77022c75b3d1773d3c1399d4dc60bc1d67543ae4d8b9de81a35688e660",
		"metadata/pgmeta/migrations/additions/002_by_key.sql":       "749c7766b0f018a6c1866a7350239a9482c265dc5cc041b41034974b1771d9c7",
		"metadata/pgmeta/migrations/steps/001_metadata.sql":         "d5a97b712991c7190a0357af46fc1777a64b93f33731a98ae1ee83e2465aa701",
		"state/pgstate/migrations/additions/001_any_database.sql":   "e776a4c4e97639840c7119b288f9d7e56fc9bd15df24d072cfc0b38d3989f893",
		"state/pgstate/migrations/additions/002_one_plan.sql":       "d568fe318c881253d17b1d86539b49cbcf4b38d9889231115a2a8883b2eae5e7",
		"state/pgstate/migrations/additions/003_hidden_indexes.sql": "ee7a4a20608dcd710da5ce46894663eccfee1a50dc51e8f3f4e817f5ad70c119",
		"state/pgstate/migrations/additions/004_collections.sql":    "dc660db94c4a263d992bc23a320e76a3bf738210856e66353885c8b494b8b165",
		"state/pgstate/migrations/additions/005_homes.sql":          "61bca5122fedc3dbbf86b7ed21d04e4f77bb1ef713cf0be174581ea476ea33f6",
		"state/pgstate/migrations/additions/006_one_actor.sql":      "95bb3ec7c9e093f628e7c45f57792c6319945e22df133593fb794c53f24234d1",
		"state/pgstate/migrations/additions/007_right_rows.sql":     "905465689e39b262c1e0d44118022af1086676348e23f86b2995832ae5ea5475",
		"state/pgstate/migrations/additions/008_keys.sql":           "c1e711a5f23885ab5d6865893955b70a646ceca7417d2db9ce99c6851d066932",
		"state/pgstate/migrations/additions/009_one_search.sql":     "cfff0071f78ff5126176aca8ec6a3232a98f92cea98742c46fcde8190145833c",
		"state/pgstate/migrations/additions/010_session_lock.sql":   "4f397a01ceff096a37d4bcd2005092933f8b5c336603ea69c78f3d21931152ed",
		"state/pgstate/migrations/steps/001_actors.sql":             "e1dd8469f5aaf6d2718f9ab121c6ac7a50cfad2d4de07c80786bfdcf43bb5955",
		"state/pgstate/migrations/steps/002_agendas.sql":            "423e9eeb6b9cca581a7bc9ef625cd6ff82cff3d238bd27eb61c53b207d73065a",
		"state/pgstate/migrations/steps/003_checks.sql":             "977cf5e522032f9ac7f520c2743c671d4d7f6d14eb868e4d4949c7590b582f2a",
		"state/pgstate/migrations/steps/004_indexes.sql":            "63acc348efcc4dd6722292a27d899a7832c366b5f8bc65e8044c24a3b39146f4",
		"state/pgstate/migrations/steps/005_readable_views.sql":     "d1bd7d198e5137e0338feff70d5b1687e1d3437bd362abceff864e5f7e2ac7ae",
	}
	root := os.DirFS("../../..")
	names, err := fs.Glob(root, "*/*/migrations/*/*.sql")
	if err != nil {
		t.Fatal(err)
	}
	count := make(map[string]int)
	for _, name := range names {
		folder, file := path.Split(name)
		if kind := path.Base(folder); kind != "steps" && kind != "additions" {
			t.Errorf("%s would never run: move it to steps or additions", name)
		}
		count[folder]++
		if want := fmt.Sprintf("%03d_", count[folder]); !strings.HasPrefix(file, want) {
			t.Errorf("the name of %s must begin with %s", name, want)
		}
		sql, err := fs.ReadFile(root, name)
		if err != nil {
			t.Fatal(err)
		}
		got := fmt.Sprintf("%x", sha256.Sum256(sql))
		if want, known := checksums[name]; !known {
			t.Errorf("%s is new: add its checksum %s to this test", name, got)
		} else if got != want {
			t.Errorf("%s has changed: restore it, and put the change into a new file", name)
		}
		delete(checksums, name)
	}
	for name := range checksums {
		t.Errorf("%s is missing: restore it", name)
	}
}
