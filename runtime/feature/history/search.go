package history

import (
	"slices"
	"strconv"
	"strings"

	"github.com/cajun-go/cajun/runtime/commit/difference"
)

// Concerns reports whether the change of a field may have changed the field that a person looks for. That is so if one is a part of the
// other. An entry has only the texts of keys, which do not tell their order. So a deleted range and a hidden key concern all rows of their
// collection.
func Concerns(changed, wanted string) bool {
	a := stepsOf(changed)
	b := stepsOf(wanted)
	for i := range min(len(a), len(b)) {
		if i > 0 && standsForAny(a[i]) {
			return true
		}
		if a[i] != b[i] {
			return false
		}
	}
	return true
}

// standsForAny reports whether a field of a key begins a range, or is unknown.
func standsForAny(step string) bool {
	word, _, isRange := strings.Cut(step, " ")
	return (isRange && slices.Contains([]string{"[from", "[after", "[up", "[before"}, word)) ||
		step == "[all" || step == "["+difference.Hidden || step == "["+erasedKey || strings.HasSuffix(step, "…")
}

// stepsOf divides a name such as usage["cpu", 7].text into .usage, [cpu, [7 and .text. A person may leave out the quotes and the spaces.
func stepsOf(name string) (steps []string) {
	for sort := "."; name != ""; {
		name = strings.TrimLeft(name, " ")
		text, err := strconv.QuotedPrefix(name)
		if err == nil {
			name = name[len(text):]
			text, _ = strconv.Unquote(text)
		} else {
			end := strings.IndexAny(name, map[string]string{".": ".[", "[": ",]"}[sort])
			if end < 0 {
				end = len(name)
			}
			text = strings.TrimSpace(name[:end])
			name = name[end:]
		}
		steps = append(steps, sort+text)
		name = strings.TrimLeft(name, "] ")
		if name != "" {
			sort = "["
			if name[0] == '.' {
				sort = "."
			}
			name = name[1:]
		}
	}
	return steps
}
