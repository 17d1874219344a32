//go:build slow

package etcdembed

import (
	"reflect"
	"testing"

	"go.uber.org/zap"
)

// TestEtcdRemovesNoFiles also fails if etcd renames a setting that leaveOldFiles finds by its name.
func TestEtcdRemovesNoFiles(t *testing.T) {
	cfg := reflect.ValueOf(Config{}.forEtcd(t.TempDir(), zap.NewNop())).Elem()
	for _, name := range []string{"MaxWalFiles", "MaxSnapFiles"} {
		if field := cfg.FieldByName(name); !field.IsValid() || !field.IsZero() {
			t.Errorf("%s is %v, want 0", name, field)
		}
	}
}
