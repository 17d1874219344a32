package doctor

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"
)

// This file has hints about the declarations of stored data.

var (
	// secretName matches the name of a secret. Most tokens are none, such as page_token, so it lists the others.
	secretName = regexp.MustCompile(`^token$|(^|_)(password|passphrase|secret|api_?key|(secret|private)_key|` +
		`(access|refresh|auth|oauth|api|bearer|session|reset|secret)_token)s?$`)
	// protectedName matches the name of a secret that cannot be read.
	protectedName = regexp.MustCompile(`(^|_)(hashed|encrypted|sealed|masked)_`)
)

// checkSecrets finds fields of states, rows and stored requests that look like secrets, and are not hidden.
func checkSecrets(kinds []projectKind) (hints []Finding) {
	seen := map[protoreflect.FullName]bool{}
	var visit func(k projectKind, m protoreflect.MessageDescriptor)
	visit = func(k projectKind, m protoreflect.MessageDescriptor) {
		if m == nil || seen[m.FullName()] || k.set.Position(m) == "" {
			return
		}
		seen[m.FullName()] = true
		for i := range m.Fields().Len() {
			f := m.Fields().Get(i)
			options, _ := f.Options().(*descriptorpb.FieldOptions)
			if !options.GetDebugRedact() {
				visit(k, f.Message())
			}
			if looksSecret(f) && (options == nil || options.DebugRedact == nil) {
				hints = append(hints, Finding{
					k.at(f),
					fmt.Sprintf("hint: stores %s.%s without debug_redact: the console, the command and exports show its value", m.Name(), f.Name()),
					"add [debug_redact = true] to the field, or [debug_redact = false] if it is no secret",
				})
			}
		}
	}
	for _, k := range kinds {
		visit(k, k.State)
		visit(k, k.RowsMessage())
		for _, m := range k.Methods {
			visit(k, m.Request)
		}
	}
	return hints
}

// looksSecret reports whether a field has the type and the name of a secret. The fields beside a token can show that it is a place in a
// list, a currency or a piece of a text.
func looksSecret(f protoreflect.FieldDescriptor) bool {
	name := strings.ToLower(string(f.Name()))
	isBeside := func(other protoreflect.Name) bool { return f.ContainingMessage().Fields().ByName(other) != nil }
	if name == "token" && (f.IsList() || slices.ContainsFunc([]protoreflect.Name{"limit", "page_size", "next_token", "amount", "index"}, isBeside)) {
		return false
	}
	return (f.Kind() == protoreflect.StringKind || f.Kind() == protoreflect.BytesKind) && secretName.MatchString(name) && !protectedName.MatchString(name)
}

// unitChange describes the effect if the names of a field have different units of the same quantity. Otherwise it returns "".
func unitChange(before, now string) string {
	for _, units := range [][]string{
		{"nanos nanoseconds ns", "micros microseconds", "millis milliseconds ms", "seconds secs sec", "minutes mins", "hours", "days"},
		{"micros", "cents", "euros dollars"},
		{"bytes", "kilobytes kb kib", "megabytes mb mib", "gigabytes gb gib"},
		{"millimeters mm", "centimeters cm", "meters metres", "kilometers km", "miles"},
		{"grams", "kilograms kg"},
	} {
		// The smallest unit counts, as in dollars_in_cents.
		unitOf := func(name string) (int, string) {
			for i, unit := range units {
				for word := range strings.SplitSeq(name, "_") {
					if slices.Contains(strings.Fields(unit), word) {
						return i, word
					}
				}
			}
			return -1, ""
		}
		a, old := unitOf(before)
		if b, unit := unitOf(now); a >= 0 && b >= 0 && a != b {
			return fmt.Sprintf("stored %s would be read as %s", old, unit)
		}
	}
	return ""
}
