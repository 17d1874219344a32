//go:build slow

package doctor

import (
	"path/filepath"
	"strings"
	"testing"
)

func TestDelivery(t *testing.T) {
	noLevel := actorOption(`option (cajun.v1.actor) = {state: "greeter.v1.GreeterState" undo: UNDO_RENEW};`)
	greet := func(option string) edit {
		return replace(greeterProto, "(GreetResponse);", "(GreetResponse) { option "+option+"; }")
	}
	for name, tt := range map[string]struct {
		edits   []edit
		methods string // that the hint names
	}{
		"AT_MOST_ONCE on purpose": {nil, ""},
		"no level":                {[]edit{noLevel}, "Greet, Wave"},
		"a level of the method":   {[]edit{noLevel, greet("(cajun.v1.method).delivery = DELIVERY_AT_MOST_ONCE")}, "Wave"},
		"idempotent, but writes":  {[]edit{noLevel, greet("idempotency_level = IDEMPOTENT")}, "Greet, Wave"},
		"a process":               {[]edit{noLevel, replace(greeterProto, "one_way: true", "process: true version: 1")}, "Greet"},
		"a queue":                 {[]edit{noLevel, replace(greeterProto, "one_way: true", "queue: {}")}, "Greet"},
		"a stream":                {[]edit{noLevel, replace(greeterProto, "(GreetResponse);", "(stream GreetResponse);")}, "Wave"},
		"no state":                {[]edit{actorOption("option (cajun.v1.actor) = {};")}, ""},
		"a default of the node": {[]edit{noLevel,
			add("main.go", "package main\n\nimport \"github.com/cajun-go/cajun\"\n\nvar level = cajun.WithDelivery(3)\n")}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			files := healthy(t)
			dir := t.TempDir()
			for _, e := range tt.edits {
				e(t, files)
			}
			for name, content := range files {
				write(t, filepath.Join(dir, filepath.FromSlash(name)), content)
			}
			report, err := Check(t.Context(), dir)
			switch hints := report.Hints; {
			case err != nil || report.Unread > 0:
				t.Fatalf("%+v, %v", report, err)
			case tt.methods == "" && len(hints) == 0:
			case len(hints) != 1 || hints[0].Where != greeterProto+":11:1" || !strings.Contains(hints[0].Do, "DELIVERY_EXACTLY_ONCE") ||
				!strings.Contains(hints[0].Wrong, "Greeter has no delivery level for "+tt.methods+", which"):
				t.Errorf("the hints are %q, want the methods %q", hints, tt.methods)
			}
		})
	}
}
