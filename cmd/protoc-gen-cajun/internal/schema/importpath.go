package schema

import (
	"go/token"
	"regexp"
	"slices"
	"strings"
)

// confined returns the path below which packages can import a path with the element internal. It
// returns false if the path has no such element.
func confined(importPath string) (root string, ok bool) {
	elements := strings.Split(importPath, "/")
	for i, element := range slices.Backward(elements) {
		if element == "internal" {
			return strings.Join(elements[:i], "/"), true
		}
	}
	return "", false
}

// reservedPackage returns the reason why a package cannot have a name that is a valid identifier,
// or "".
func reservedPackage(name string) string {
	switch {
	case name == "main":
		return "which is a program that nothing can import"
	case name == "documentation":
		return "and the go command ignores its files"
	case name == "_":
		return "which is not a valid name"
	case token.IsKeyword(name):
		return "which is a keyword of Go"
	}
	return ""
}

func isRelative(importPath string) bool {
	first, _, _ := strings.Cut(importPath, "/")
	return first == "." || first == ".."
}

// plainElement matches the elements of import paths that the go command accepts.
var plainElement = regexp.MustCompile(`^[A-Za-z0-9_~.+-]*[A-Za-z0-9_~+-]$`)

// reservedElement matches elements that the go command refuses nevertheless: the folder of vendored
// packages, and names of devices and short names on Windows.
var reservedElement = regexp.MustCompile(`^vendor$|^(?i:con|prn|aux|nul|com[1-9]|lpt[1-9]|[^.]*~[0-9]+)(\.|$)`)

// checkImportPath returns the first element that makes the go command refuse the import path.
func checkImportPath(importPath string) (fault string, ok bool) {
	for i, element := range strings.Split(importPath, "/") {
		if !plainElement.MatchString(element) || reservedElement.MatchString(element) || (i == 0 && element[0] == '-') {
			return element, false
		}
	}
	return "", true
}
