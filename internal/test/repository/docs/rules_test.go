package docs

import (
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var update = flag.Bool("update", false, "write the rules of docs/rules.md into AGENTS.md.tmpl")

// rulesOfPage returns the headings and the rules of rules.md as lines of AGENTS.md. It checks that each rule has a link, and that the
// last section explains what detects its violation.
func rulesOfPage(t *testing.T) (lines []string) {
	t.Helper()
	row := regexp.MustCompile(`(?m)^\| (.+) \| (.+) \|$`)
	link := regexp.MustCompile(`\[([^]]+)\]\(([^)#]+)[^)]*\)`)
	sections := strings.Split(read(t, "rules.md"), "\n## ")
	last := len(sections) - 1
	if row.MatchString(sections[0]) || !strings.HasPrefix(sections[last], "How violations are detected\n") {
		t.Fatal(`rules.md must have its rules below headings, and end with "How violations are detected"`)
	}
	finders := []string{"nothing"}
	for _, cells := range row.FindAllStringSubmatch(sections[last], -1)[2:] {
		finders = append(finders, strings.Split(cells[1], ", ")...)
	}
	for _, section := range sections[1:last] {
		title, _, _ := strings.Cut(section, "\n")
		lines = append(lines, "### "+title)
		for _, cells := range row.FindAllStringSubmatch(section, -1)[2:] {
			reason := link.FindStringSubmatch(cells[1])
			if reason == nil {
				t.Fatalf("this rule does not link to its reason: %s", cells[1])
			}
			for finder := range strings.SplitSeq(cells[2], ", ") {
				if !slices.Contains(finders, finder) {
					t.Errorf("rules.md does not explain %q, which finds: %s", finder, cells[1])
				}
			}
			lines = append(lines, "- "+link.ReplaceAllString(cells[1], "$1")+" (`docs/"+reason[2]+"`)")
		}
	}
	return lines
}

// TestAgentsFollowRules checks that the AGENTS.md of cajun init ends with exactly the rules of the manual. With -update, it writes them.
func TestAgentsFollowRules(t *testing.T) {
	want := rulesOfPage(t)
	if len(want) < 30 {
		t.Fatalf("only %d lines found", len(want))
	}
	const template = "../cmd/cajun/internal/scaffold/templates/AGENTS.md.tmpl" // from docs
	if *update {
		text, _, _ := strings.Cut(read(t, template), "\n### ")
		for _, line := range want {
			if strings.HasPrefix(line, "### ") {
				line = "\n" + line + "\n"
			}
			text += line + "\n"
		}
		if err := os.WriteFile(filepath.Join("..", "..", "..", "..", "docs", template), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	_, rules, _ := strings.Cut(read(t, template), "\n### ")
	got := slices.DeleteFunc(strings.Split("### "+rules, "\n"), func(line string) bool { return line == "" })
	if !slices.Equal(got, want) {
		t.Errorf("AGENTS.md.tmpl must end with these lines, which the flag -update writes:\n%s", strings.Join(want, "\n"))
	}
}
