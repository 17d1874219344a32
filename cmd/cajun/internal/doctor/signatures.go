package doctor

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/cmd/cajun/internal/generate"
	"github.com/cajun-go/cajun/cmd/cajun/internal/gocmd"
)

var (
	// queryType matches the type cajun.Query, with any name of the import.
	queryType = regexp.MustCompile(`\bQuery\[`)
	// queryFunction matches a generated function that returns a query. The groups are the declaration before the result, the
	// actor, the type of the values, and the function of package cajun that it calls.
	queryFunction = regexp.MustCompile(`(?m)^(func \w+\(.*\)) cajun\.(?:State)?Query\[(\w+)Pid, ([^,\n]+?)(?:, .+)?\] \{\s+` +
		`return cajun\.(\w+)\[.*\s+\}`)
	// compilerError matches the first line of an error of the compiler. The group is the position.
	compilerError = regexp.MustCompile(`(?m)^(?:\.[/\\])?(\S.*?\.go:\d+:\d+): `)
)

const (
	addSignatures = "add signatures=v0.2 to opt of " + generatorCajun + " in " + generate.GenFile
	allPackages   = "./..."
)

// checkSignatures finds a program that needs the option signatures=v0.2. Only the compiler can tell that, because a program can
// also name cajun.Query with the present signatures. So the check compiles the program with both, and reports it if the option
// mends an error and causes none. The result is a hint as long as the generated code has the earlier signatures.
func checkSignatures(ctx context.Context, p *project) (found, hints []Finding) {
	plugin := p.find(generatorCajun)
	if plugin == nil || len(p.queryUsers) == 0 {
		return nil, nil
	}
	if _, set := option(*plugin, "signatures"); set {
		return nil, nil
	}
	earlier := map[string]string{}
	present := map[string]string{}
	generatedAgain := false
	for _, g := range p.generated {
		covered := func(file generate.Proto) bool { return file.Covered && file.ImportPath == g.source }
		if g.generator == generatorCajun && slices.ContainsFunc(p.Protos, covered) && queryFunction.MatchString(g.text) {
			earlier[g.path], present[g.path] = withSignatures(g.text)
			if strings.Contains(g.text, "cajun.StateQuery[") {
				present[g.path], generatedAgain = g.text, true // the build cache may have this code already
			}
		}
	}
	if len(present) == 0 {
		return nil, nil
	}
	// If the go command fails, for example because a module is not in the cache, nothing is certain.
	if errs, err := compileErrors(ctx, p, present, p.queryUsers...); err != nil || len(errs) == 0 {
		return nil, nil
	}
	without, err := compileErrors(ctx, p, present, allPackages)
	if err != nil {
		return nil, nil
	}
	with, err := compileErrors(ctx, p, earlier, allPackages)
	if err != nil || slices.ContainsFunc(with, func(at string) bool { return !slices.Contains(without, at) }) {
		return nil, nil
	}
	mended := slices.IndexFunc(without, func(at string) bool { return !slices.Contains(with, at) })
	const reason = "needs a cajun.Query, but since v0.3 generated functions of indexes return a cajun.StateQuery"
	switch {
	case mended < 0:
		return nil, nil
	case generatedAgain:
		return []Finding{{without[mended], reason, addSignatures + ", and " + generateAgain}}, nil
	}
	return nil, []Finding{{without[mended], "hint: " + reason, addSignatures + " before you generate again"}}
}

// withSignatures returns generated code with the signatures of v0.2, and with the present ones. The results are only for the
// compiler, because their functions of indexes do nothing.
func withSignatures(code string) (earlier, present string) {
	earlier = queryFunction.ReplaceAllStringFunc(code, func(function string) string {
		if queryFunction.FindStringSubmatch(function)[4] == "NewKeyQuery" {
			return ""
		}
		return queryFunction.ReplaceAllString(function, "${1} cajun.Query[${2}Pid, ${3}] { panic(0) }")
	})
	present = queryFunction.ReplaceAllStringFunc(code, func(function string) string {
		parts := queryFunction.FindStringSubmatch(function)
		state := regexp.MustCompile(`(?m)^func Host` + parts[2] + `\[.*?func\(\*cajun\.Self, (\*[\w.]+)\)`).FindStringSubmatch(code)
		if state == nil {
			return function
		}
		return fmt.Sprintf("%s cajun.StateQuery[%sPid, %s, %s] { panic(0) }", parts[1], parts[2], parts[3], state[1])
	})
	return earlier, present
}

// compileErrors compiles packages and their tests with other contents of some files, and returns the positions of the errors.
func compileErrors(ctx context.Context, p *project, replaced map[string]string, packages ...string) ([]string, error) {
	dir, err := os.MkdirTemp("", "cajun-doctor")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	overlay, err := writeOverlay(dir, replaced)
	if err != nil {
		return nil, err
	}
	// With -export, the command compiles the packages, and runs nothing.
	args := []string{"list", gocmd.ReadOnly(p.root), "-overlay", overlay, "-e", "-export", "-test", "-f", "{{with .Error}}{{.Err}}{{end}}"}
	out, err := gocmd.RunOffline(ctx, p.root, append(args, packages...)...)
	positions := map[string]bool{}
	for _, match := range compilerError.FindAllStringSubmatch(string(out), -1) {
		positions[filepath.ToSlash(match[1])] = true
	}
	return slices.Sorted(maps.Keys(positions)), err
}

// writeOverlay writes contents of files to a folder, and returns the file for the flag -overlay of the go command.
func writeOverlay(dir string, contents map[string]string) (string, error) {
	paths := map[string]string{}
	for name, content := range contents {
		paths[name] = filepath.Join(dir, fmt.Sprint(len(paths), ".go"))
		if err := os.WriteFile(paths[name], []byte(content), 0o600); err != nil {
			return "", err
		}
	}
	encoded, err := json.Marshal(map[string]any{"Replace": paths})
	if err != nil {
		return "", err
	}
	overlay := filepath.Join(dir, "overlay.json")
	return overlay, os.WriteFile(overlay, encoded, 0o600)
}
