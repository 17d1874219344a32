package operate

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

// fullKind returns the full name of a kind in the running program. The text may be the end of the name, such as Account for
// bank.v1.Account, or an earlier name.
func fullKind(s *session, text string) (string, error) {
	cluster, err := s.cluster()
	if err != nil {
		return "", err
	}
	var all []string
	present := make(map[string]string)
	for _, kind := range cluster.GetKinds() {
		all, present[kind.GetName()] = append(all, kind.GetName()), kind.GetName()
		for _, name := range kind.GetNames() {
			present[name] = kind.GetName()
		}
	}
	if kind, ok := present[text]; ok {
		return kind, nil
	}
	kind, err := findKind(all, text)
	if earlier, failure := findKind(slices.Collect(maps.Keys(present)), text); err != nil && failure == nil {
		return present[earlier], nil
	}
	return kind, err
}

// kindNames returns the full names of all kinds.
func kindNames(s *session) (all []string, err error) {
	cluster, err := s.cluster()
	for _, kind := range cluster.GetKinds() {
		all = append(all, kind.GetName())
	}
	return all, err
}

// fullActor returns the full name of the kind, and the key, of KIND/KEY.
func fullActor(s *session, name string) (kind, key string, err error) {
	if kind, key, err = splitActor(name); err == nil {
		kind, err = fullKind(s, kind)
	}
	return kind, key, err
}

// kindOrActor is fullActor for KIND/KEY, KIND or nothing. Missing parts are empty.
func kindOrActor(s *session, name string) (kind, key string, err error) {
	if _, _, noKey := splitActor(name); noKey == nil {
		return fullActor(s, name)
	}
	if name != "" {
		kind, err = fullKind(s, name)
	}
	return kind, "", err
}

// findKind returns the only kind with this name, or else with this end of its name, or else without regard to case.
func findKind(all []string, text string) (string, error) {
	for _, fits := range []func(kind string) bool{
		func(kind string) bool { return kind == text },
		func(kind string) bool { return strings.HasSuffix(kind, "."+text) },
		func(kind string) bool { return strings.HasSuffix("."+strings.ToLower(kind), "."+strings.ToLower(text)) },
	} {
		found := slices.DeleteFunc(slices.Clone(all), func(kind string) bool { return !fits(kind) })
		switch {
		case len(found) == 1:
			return found[0], nil
		case len(found) > 1:
			return "", fmt.Errorf("several kinds are called %s: write one of %s", human.Clean(text), enumerate(found))
		}
	}
	if len(all) == 0 {
		return "", fmt.Errorf("the cluster has no kind %s, because no node has hosted actors yet", human.Clean(text))
	}
	return "", fmt.Errorf("the cluster has no kind %s: its kinds are %s", human.Clean(text), enumerate(all))
}

// enumerate returns the first names, because a cluster may have hundreds of kinds.
func enumerate(names []string) string {
	const most = 10
	if len(names) <= most {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s and %d more (cajun status)", strings.Join(names[:most], ", "), len(names)-most)
}

// shortNames returns the last part of each name. A part that several names share is replaced by the full names.
func shortNames(all []string) []string {
	short := make([]string, len(all))
	for i, kind := range all {
		last := kind[strings.LastIndex(kind, ".")+1:]
		if found, err := findKind(all, last); err == nil && found == kind {
			short[i] = last
		} else {
			short[i] = kind
		}
	}
	return short
}

// checkNode returns an error unless the name is empty, or that of a node or of its session.
func checkNode(s *session, node string) error {
	if node == "" {
		return nil
	}
	cluster, err := s.cluster()
	if err != nil || slices.ContainsFunc(cluster.GetMembers(), func(m *adminv1.Member) bool { return m.GetName() == node || m.GetSession() == node }) {
		return err
	}
	return fmt.Errorf("the cluster has no node %s: cajun status lists them", human.Clean(node))
}

// checkMethod returns an error if no kind has a method, which is probably mistyped then. The kind of a selection does not matter,
// because an actor also stores messages for other kinds. Call it only if nothing has matched, because stored messages can be for a
// method that was removed.
func checkMethod(s *session, method string) error {
	if method == "" {
		return nil
	}
	cluster, err := s.cluster()
	if err != nil {
		return err
	}
	advice := "cajun call KIND/KEY lists the methods of a kind"
	for _, kind := range cluster.GetKinds() {
		for _, name := range kind.GetMethods() {
			if name == method {
				return nil
			} else if strings.EqualFold(name, method) {
				advice = "write " + name
			}
		}
	}
	return fmt.Errorf("nothing matches, and no node hosts a kind with the method %q: %s", method, advice)
}

// warnOfMethod is checkMethod for an empty list. That does not fail, because it is the right answer for a method that was removed.
func warnOfMethod(s *session, method string) {
	if err := checkMethod(s, method); err != nil {
		s.warn("warning: %v", err)
	}
}
