//go:build slow

package storecopytest

import (
	"strings"
	"testing"

	"github.com/cajun-go/cajun/cmd/cajun/internal/storecopy"
)

// TestPasswordIsHidden checks addresses with a mistake, whose errors would show the password "geheim" or a part of it.
func TestPasswordIsHidden(t *testing.T) {
	for _, address := range []string{
		"cajun:geheim@db/app",
		"postgres//cajun:geheim@db/app",
		"mysql://cajun:geheim@db/app",
		"postgres://cajun:geheim%zz@db/app",
		"postgres://cajun:geheim/x@db/app",
		"postgres://cajun:12/geheim@db/app",
		"postgres://cajun:12?geheim@/app?host=" + t.TempDir(),
		"password=x geheim host=" + t.TempDir(),
		"postgres//cajun:geheim@db/app?sslmode=require",
		"etcd://root:geheim%zz@db:2379",
		"etcd://root:12?geheim@db:2379",
		"etcd://root:geheim?x@db:2379",
		"etcd://db:2379?x=geheim%zz",
	} {
		for _, existing := range []bool{true, false} {
			if s, err := storecopy.Open(t.Context(), address, "default", existing); err == nil {
				t.Errorf("%s: no error", address)
				s.Close()
			} else if strings.Contains(err.Error(), "geheim") {
				t.Errorf("%s: the error shows the password: %v", address, err)
			}
		}
	}
}
