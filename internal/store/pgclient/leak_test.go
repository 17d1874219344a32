//go:build slow

package pgclient

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state"
)

// TestNoLeak writes random passwords into connection strings without any escape. Neither the error of Parse nor the error of
// a connection may contain a word of the password. No connection is opened.
func TestNoLeak(t *testing.T) {
	words := []string{"geheim", "Sesam", "4711", "Zauber"}
	special := strings.Split(` |  |@|@@|/|//|?|&|#|%|%zz|%40|:|::|;|,|=|'|''|"|\|\'|[|]|{|<|+|$|!|*|~|^|(|`+"`|\t|\n|\u00e9|.|-|://|=x|?a=|&a=|password=|host=| host=", "|")
	forms := []string{
		"postgres://cajun:%s@db/app", "postgres://cajun:%s@db:5432/app?sslmode=disable", "postgresql://cajun:%s@db-1:1,db-2:2/app",
		"postgres://db/app?user=cajun&password=%s", "postgres://db/app?password=%s&sslmode=disable", "postgres://:%s@db/app",
		"host=db user=cajun password=%s dbname=app", "host=db password='%s' user=cajun", "password=%s host=db", "host=db user=cajun password=%s",
		"cajun:%s@db/app", "jdbc:postgresql://db/app?user=cajun&password=%s", "host=db;password=%s;user=cajun", "host=db user= password=%s",
	}
	random := rand.New(rand.NewPCG(4+seed.First(t), 7))
	seen := map[string]bool{}
	for range thorough.Rounds(1500, 6000) {
		parts := []string{words[random.IntN(len(words))]}
		for range 1 + random.IntN(2) {
			parts = append(parts, special[random.IntN(len(special))], words[random.IntN(len(words))])
		}
		form := forms[random.IntN(len(forms))]
		conn := fmt.Sprintf(form, strings.Join(parts, ""))
		cfg, err := Parse(conn, 4)
		if err == nil {
			cfg.ConnConfig.LookupFunc = func(_ context.Context, host string) ([]string, error) { return []string{host}, nil }
			cfg.ConnConfig.DialFunc = func(_ context.Context, network, address string) (net.Conn, error) {
				return nil, fmt.Errorf("dial %s %s: refused", network, address)
			}
			_, err = Open(t.Context(), cfg, state.ErrClosed)
		}
		text := strings.ToLower(err.Error())
		for _, w := range words {
			if strings.Contains(text, strings.ToLower(w)) && !seen[form+parts[1]] {
				seen[form+parts[1]] = true
				t.Errorf("%q shows %s: %v", conn, w, err)
			}
		}
	}
}
