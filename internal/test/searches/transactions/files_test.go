package transactions

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
)

// saveText writes a file with a new name into the folder, and returns its path. The name begins with the seed.
func saveText(folder string, s settings, text string) (path string, err error) {
	if err := os.MkdirAll(folder, 0o755); err != nil {
		return "", err
	}
	f, err := os.CreateTemp(folder, fmt.Sprintf("seed-%d-*.txt", s.Seed))
	if err != nil {
		return "", err
	}
	_, err = fmt.Fprintf(f, "Settings: %+v\nRows: %+v\n\n%s", s, s.Rows, text)
	return f.Name(), errors.Join(err, f.Close())
}

// save writes a history as text for people, and as JSON for load. It returns the path of the text. The JSON has the same name with
// another extension.
func save(folder string, h *history, findings []finding, hang string) (path string, err error) {
	var b strings.Builder
	b.WriteString("Findings:\n")
	for _, f := range findings {
		fmt.Fprintln(&b, f)
	}
	b.WriteString("\nFaults:\n")
	for _, f := range h.Faults {
		fmt.Fprintf(&b, "%v to %v: %s %s\n", f.Began, f.Ended, f.Kind, f.Detail)
	}
	b.WriteString("\nOperations:\n")
	for _, e := range h.Entries {
		fmt.Fprintln(&b, e)
	}
	b.WriteString("\nStored lists:\n")
	for _, key := range slices.Sorted(maps.Keys(h.Lists)) {
		fmt.Fprintln(&b, key, h.Lists[key])
	}
	if path, err = saveText(folder, h.Settings, b.String()+"\n"+hang); err != nil {
		return "", err
	}
	data, err := json.Marshal(h)
	if err != nil {
		return "", err
	}
	return path, os.WriteFile(jsonPath(path), data, 0o600)
}

// load reads a saved history. The path names either of its files.
func load(path string) (*history, error) {
	data, err := os.ReadFile(jsonPath(path))
	if err != nil {
		return nil, err
	}
	h := new(history)
	return h, json.Unmarshal(data, h)
}

func jsonPath(path string) string {
	if name, ok := strings.CutSuffix(path, ".txt"); ok {
		return name + ".json"
	}
	return path
}
