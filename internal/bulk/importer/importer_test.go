//go:build slow

package importer

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/bulk/tablefile"
)

// An import that v0.5.0 has begun goes on only if the same flags have the same hash.
func TestFlagsKeepTheirHash(t *testing.T) {
	released := Options{Table: tablefile.Options{Null: "NULL"}}
	now := Options{Table: tablefile.Options{Nulls: []string{"NULL"}}}
	if released.hash() != now.hash() {
		t.Error("one --null has another hash than in v0.5.0")
	}
	if text, _ := json.Marshal(released.Table); !strings.HasSuffix(string(text), `"Null":"NULL","Exact":false,"Unescape":false}`) {
		t.Errorf("the hash covers fields that v0.5.0 lacks: %s", text)
	}
}
