package docs

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// withoutLevel returns the number of actors in a proto text, and the options of those whose level depends on the calling node.
func withoutLevel(text string) (actors int, options []string) {
	text = regexp.MustCompile(`//.*`).ReplaceAllString(text, "")
	for _, option := range regexp.MustCompile(`(?s)option\s*\(cajun\.v1\.(durable_)?actor\)\s*=.*?\}\s*;`).FindAllString(text, -1) {
		actors++
		hasLevel := strings.Contains(option, "durable_actor") || strings.Contains(option, "state:") || strings.Contains(option, "delivery: DELIVERY_")
		if !hasLevel {
			options = append(options, option)
		}
	}
	return actors, options
}

// TestExamplesSetDelivery checks the actors that readers copy. Without a level, a copy would lose calls.
func TestExamplesSetDelivery(t *testing.T) {
	const wrong = `service A {
  option (cajun.v1.actor) = {idle_timeout: {seconds: 60}}; // delivery: DELIVERY_EXACTLY_ONCE
  rpc B(S) returns (S) { option (cajun.v1.method) = {delivery: DELIVERY_EXACTLY_ONCE}; }
}`
	if _, options := withoutLevel(wrong); len(options) != 1 {
		t.Fatalf("the check finds %q in a service without a level", options)
	}
	found := 0
	check := func(path, text string) {
		actors, options := withoutLevel(text)
		found += actors
		for _, option := range options {
			t.Errorf("%s: use durable_actor, or add a delivery level to\n%s", path, option)
		}
	}
	content := func(path string) string {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	for _, document := range documents(t) {
		for _, b := range blocks(t, content(document)) {
			check(document, b.text)
		}
	}
	for _, folder := range []string{"docs", "examples", "cmd/cajun/internal/scaffold/templates"} {
		err := filepath.WalkDir(filepath.Join("..", "..", "..", "..", folder), func(path string, _ fs.DirEntry, err error) error {
			if err == nil && filepath.Ext(strings.TrimSuffix(path, ".tmpl")) == ".proto" {
				check(path, content(path))
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	if found < 20 {
		t.Errorf("only %d actors found", found)
	}
}
