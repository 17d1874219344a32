package nodes

import (
	"testing"

	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// TestConstants checks the constants that repeat a value, so that go doc shows it.
func TestConstants(t *testing.T) {
	for name, pair := range map[string][2]any{
		"cajunpg.MaxStatements":     {cajunpg.MaxStatements, actor.MaxStatements},
		"cajunpg.MaxStatementBytes": {cajunpg.MaxStatementBytes, actor.MaxStatementBytes},
		"gateway.PrincipalHeader":   {gateway.PrincipalHeader, rpc.PrincipalHeader},
		"link.MaxOpen":              {link.MaxOpen, guarantee.MaxOpen},
	} {
		if pair[0] != pair[1] {
			t.Errorf("%s is %v, but the engine uses %v", name, pair[0], pair[1])
		}
	}
}
